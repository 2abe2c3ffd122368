using System.Text.Json;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Api.TestClusters;

/// <summary>Tests that each request to a test cluster takes a turn, or is reported as missing from the order.</summary>
public sealed class TestClusterOrderTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    private const string Line = """{"op":"put","key":"k","value":"v"}""" + "\n";

    private static readonly WorldCase Plain = new(TestClusterScenario.Parse(null), []) { AvoidsRaces = true };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_data_route_takes_a_turn_or_withholds_the_claim()
    {
        const string Root = "/api/v1/runs/{run}/";
        var document = await server.Client.GetFromJsonAsync<JsonElement>("/openapi/v1.json", Cancellation);
        var routes =
            from path in document.GetProperty("paths").EnumerateObject()
            where path.Name.StartsWith(Root, StringComparison.Ordinal)
            from method in path.Value.EnumerateObject()
            where method.Value.GetProperty("tags")[0].GetString() is "Data" or "Backup"
                || path.Name.Contains("{key}", StringComparison.Ordinal)
            let route = path.Name[Root.Length..].Replace("{key}", "k", StringComparison.Ordinal)
            select $"{method.Name.ToUpperInvariant()} {route}";
        var outcomes = new List<string>();
        foreach (var route in routes)
        {
            using var cluster = server.Runs.CreateTestCluster(Plain);
            await SendAsync(cluster, "ann", "PUT data/k");
            var body = route == "POST import" ? await SendAsync(cluster, "ann", "GET export") : Line;
            await SendAsync(cluster, null, "start_faults");
            await SendAsync(cluster, "ann", "GET data/k");

            await SendAsync(cluster, "bob", route, body);

            var result = GetResult(cluster);
            var turns = result.Steps.Count(step => step.User == "bob");
            outcomes.Add($"{route}: {string.Join(' ', result.Gaps.Select(gap => $"{gap.Kind}").Prepend($"{turns}"))}");
        }

        string[] expected =
        [
            "DELETE data/k: 1", "GET data/k: 1", "GET export: 1 OneTurn", "GET keys/k/preference-list: 0 NoTurn",
            "GET keys/k/replicas: 0 NoTurn", "GET keys: 1", "HEAD data/k: 1", "POST data:batch: 1",
            "POST import: 1 OneTurn", "PUT data/k: 1",
        ];
        Assert.Equal(expected, outcomes.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("- - ann bob - -", "")]
    [InlineData("ann - bob", "Unnamed")]
    [InlineData("ann bob - ann", "Unnamed")]
    [InlineData("ann - ann", "")]
    [InlineData("ann - start_faults - ann bob - settle ann - ann", "")]
    [InlineData("ann bob settle bob ann", "AfterFaults")]
    [InlineData("ann settle bob settle cy", "AfterFaults")]
    [InlineData("ann bob start_faults ann bob", "BeforeFaults")]
    public async Task Only_a_request_that_could_have_raced_is_a_gap(string senders, string expected)
    {
        using var cluster = server.Runs.CreateTestCluster(Plain);

        foreach (var word in senders.Split(' '))
        {
            await (word is "start_faults" or "settle"
                ? SendAsync(cluster, null, word)
                : SendAsync(cluster, word == "-" ? null : word, "PUT data/k"));
        }

        var gaps = GetResult(cluster).Gaps;
        Assert.Equal(expected, string.Concat(gaps.Select(gap => gap.Kind)));
        Assert.All(gaps, gap => Assert.Contains("'PUT k'", gap.Describe(), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(10, "")]
    [InlineData(11, "LargeBatch")]
    [InlineData(300, "LargeBatch")]
    [Limit("Lines of a batch that take turns in dynamokv test")]
    public async Task A_large_batch_is_a_gap(int lines, string expected)
    {
        using var cluster = server.Runs.CreateTestCluster(Plain);
        var batch = string.Concat(Enumerable.Repeat(Line, lines));
        await SendAsync(cluster, "ann", "GET data/k");

        var response = await SendAsync(cluster, "bob", "POST data:batch", batch);

        var result = GetResult(cluster);
        Assert.Equal((lines, 1 + UserTurns.MaxBatchLines), (response.Count('\n'), result.Steps.Length));
        Assert.Equal(expected, string.Concat(result.Gaps.Select(gap => gap.Kind)));
    }

    [Fact]
    public async Task Each_page_of_a_listing_waits_for_its_turn_and_is_in_the_story()
    {
        using var cluster = server.Runs.CreateTestCluster(Plain with { Order = ["ann", "ann", "bob", "bob"] });

        var first = SendAsync(cluster, "bob", "GET keys?prefix=k&limit=1");
        await SendAsync(cluster, "ann", "PUT data/k1");
        await SendAsync(cluster, "ann", "PUT data/k2");
        var cursor = JsonElement.Parse(await first).GetProperty("next_cursor").GetString()!;
        await SendAsync(cluster, "bob", $"GET keys?cursor={Uri.EscapeDataString(cursor)}");

        Assert.Null(GetResult(cluster).Divergence);
        Assert.Equal(
            [
                "bob lists the keys with the prefix 'k' and gets 'k1'.",
                "bob lists the keys with the prefix 'k' after 'k1' and gets 'k2'.",
            ],
            Tell(cluster)[2..]);
    }

    [Fact]
    public async Task A_delayed_response_arrives_after_a_later_write()
    {
        using var cluster = server.Runs.CreateTestCluster(Plain with
        {
            ClientFaults = [new("ann", 1, ClientFaultKind.DelayResponse)],
            Order = ["client", "ann", "bob", "ann"],
        });
        await SendAsync(cluster, null, "PUT data/k", "old");

        var read = SendAsync(cluster, "ann", "GET data/k?raw=true");
        await SendAsync(cluster, "bob", "PUT data/k", "new");

        Assert.Equal("old", await read);
        Assert.Equal((null, 0), (GetResult(cluster).Divergence, GetResult(cluster).ParallelUsers.Length));
        Assert.Equal("ann receives the response about 'k', which the network delayed.", Tell(cluster)[^1]);
    }

    private static WorldRunResult GetResult(SimulationSession cluster) => cluster.TestCluster!.GetResult(null);

    private static string[] Tell(SimulationSession cluster) =>
        [.. WorldStory.Tell(GetResult(cluster), maxLines: 20).Select(line => line.Text)];

    /// <param name="request">A method and a route, or an action.</param>
    private async Task<string> SendAsync(SimulationSession cluster, string? user, string request, string body = "v")
    {
        var (method, route, content) = request.Split(' ') switch
        {
            ["PUT", var path] => ("PUT", path, new StringContent(body)),
            ["POST", var path] => ("POST", path, ServerFixture.CreateTextContent(body, "application/x-ndjson")),
            [var other, var path] => (other, path, (HttpContent?)null),
            _ => ("POST", "control", JsonContent.Create(new { action = request })),
        };
        var address = $"/test/{cluster.Name}{(user is null ? "" : $"/as/{user}")}/api/v1/{route}";
        using var message = new HttpRequestMessage(new(method), address) { Content = content };
        using var response = await server.Client.SendAsync(message, Cancellation);
        return await response.Content.ReadAsStringAsync(Cancellation);
    }
}
