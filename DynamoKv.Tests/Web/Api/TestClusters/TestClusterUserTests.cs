using System.Net.Sockets;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Api.TestClusters;

/// <summary>Tests the requests and the connections of a test cluster's users.</summary>
public sealed class TestClusterUserTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    private static readonly WorldCase Plain = new(TestClusterScenario.Parse(null), []);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_fault_belongs_to_one_user()
    {
        using var cluster = server.Runs.CreateTestCluster(
            Plain with { ClientFaults = [new("Zoë/1", 1, ClientFaultKind.DropRequest)] });
        await LoseResponseAsync(cluster, "bob");

        await PutAsync(cluster, "ann");
        await Assert.ThrowsAsync<HttpRequestException>(() => PutAsync(cluster, "Zo%C3%AB%2F1"));
        await Assert.ThrowsAsync<HttpRequestException>(() => PutAsync(cluster, "bob"));

        Assert.Equal(["ann", "Zoë/1", "bob"], GetSenders(cluster));
    }

    [Fact]
    public async Task Each_line_of_a_batch_is_a_step_of_the_order_and_a_conditional_put_is_two()
    {
        string[] order = ["bob", "ann", "bob", "ann", "bob"];
        using var cluster = server.Runs.CreateTestCluster(Plain with { Order = [.. order] });
        using var batch = ServerFixture.CreateTextContent(
            string.Concat("aab".Select(key => $$"""{"op":"put","key":"{{key}}","value":"v"}""" + "\n")),
            "application/x-ndjson");

        await Task.WhenAll(
            SendAsync(cluster, "bob", "data:batch", batch), PutAsync(cluster, "ann", ifNoneMatch: "\"AA\""));

        var result = cluster.TestCluster!.GetResult(null);
        Assert.Equal(order, GetSenders(cluster));
        Assert.Equal("akakb", string.Concat(result.Attempts.Select(attempt => attempt.Key)));
        Assert.Equal((null, 0), (result.Divergence, result.ParallelUsers.Length));
    }

    [Fact]
    public async Task Steps_are_compared_by_method_and_key_but_not_by_value()
    {
        using var cluster = server.Runs.CreateTestCluster(Plain);
        using var batch = ServerFixture.CreateTextContent(
            """
            {"op":"put","key":"k","value":"12:00"}
            {"op":"put","key":"k","value":"12:01"}
            {"op":"put","key":"other","value":"12:00"}
            {"op":"get","key":"k"}
            """,
            "application/x-ndjson");

        await SendAsync(cluster, "ann", "data:batch", batch);

        var steps = cluster.TestCluster!.GetResult(null).Steps;
        Assert.Equal([2, 1, 1], steps.CountBy(step => step.Content).Select(pair => pair.Value));
    }

    [Fact]
    public async Task The_seed_decides_whether_a_lost_response_closes_or_resets_the_connection()
    {
        using var cluster = server.Runs.CreateTestCluster(Plain);
        var (endings, address) = (new ConnectionEndings(Plain.File.Seed), server.Client.BaseAddress!);
        var resets = new List<bool>();
        while (resets.Count < 8)
        {
            await LoseResponseAsync(cluster, "ann");
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(address.Host, address.Port, Cancellation);
            await socket.SendAsync(Encoding.ASCII.GetBytes($"PUT /test/{cluster.Name}/as/ann/api/v1/data/k HTTP/1.1\r\n"
                + $"Host: {address.Authority}\r\nContent-Length: 0\r\n\r\n"), Cancellation);

            var error = await Record.ExceptionAsync(
                async () => Assert.Equal(0, await socket.ReceiveAsync(new byte[1], Cancellation)));

            Assert.Equal(endings.TakeIsReset("ann") ? typeof(SocketException) : null, error?.GetType());
            resets.Add(error is not null);
        }

        Assert.Equal(2, resets.Distinct().Count());
    }

    [Theory]
    [InlineData("/kv/api/v1/data:batch", "256m")]
    [InlineData("/kv/test/run-2/api/v1/data:batch", "256m")]
    [InlineData("/kv/test/run-2/as/ann/api/v1/data:batch", "256m")]
    [InlineData("/kv/test/run-2/api/v1/import", "0")]
    [InlineData("/kv/test/run-2/as/ann/api/v1/import", "0")]
    [InlineData("/kv/test/run-2/as/ann/api/v1/data/api/v1/import", null)]
    public void The_nginx_example_gives_batches_and_imports_their_limits(string path, string? limit)
    {
        var locations = Regex.Matches(
            File.ReadAllText(Repository.GetPath("deploy/nginx.conf")),
            @"location ~ (\S+) \{\s+client_max_body_size (\w+);");

        Assert.Equal(limit, locations.FirstOrDefault(one => Regex.IsMatch(path, one.Groups[1].Value))?.Groups[2].Value);
    }

    private static IEnumerable<string> GetSenders(SimulationSession cluster) =>
        cluster.TestCluster!.GetResult(null).Attempts.Select(attempt => attempt.Client);

    private Task LoseResponseAsync(SimulationSession cluster, string user) =>
        SendAsync(cluster, user, "control", JsonContent.Create(new { action = "lose_write_response" }));

    private async Task SendAsync(SimulationSession cluster, string user, string route, HttpContent content)
    {
        using var response = await server.Client.PostAsync(
            $"/test/{cluster.Name}/as/{user}/api/v1/{route}", content, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private async Task PutAsync(SimulationSession cluster, string user, string? ifNoneMatch = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, $"/test/{cluster.Name}/as/{user}/api/v1/data/k");
        request.Content = new StringContent("v");
        if (ifNoneMatch is not null)
        {
            request.Headers.Add("If-None-Match", ifNoneMatch);
        }

        using var response = await server.Client.SendAsync(request, Cancellation);
        response.EnsureSuccessStatusCode();
    }
}
