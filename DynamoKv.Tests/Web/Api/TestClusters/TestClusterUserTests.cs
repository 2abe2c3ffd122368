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
    public async Task A_batch_is_one_step_of_the_order_and_a_conditional_put_is_two()
    {
        using var cluster = server.Runs.CreateTestCluster(Plain with { Order = ["ann", "bob", "ann"] });
        using var batch = ServerFixture.CreateTextContent(
            string.Concat("aba".Select(key => $$"""{"op":"put","key":"{{key}}","value":"v"}""" + "\n")),
            "application/x-ndjson");

        await Task.WhenAll(
            SendAsync(cluster, "bob", "data:batch", batch), PutAsync(cluster, "ann", ifNoneMatch: "\"AA\""));

        Assert.Equal(["ann", "bob", "bob", "bob", "ann"], GetSenders(cluster));
        Assert.Null(cluster.TestCluster!.GetResult(null).Divergence);
    }

    [Fact]
    public async Task A_step_has_the_content_of_every_line_of_its_batch()
    {
        using var cluster = server.Runs.CreateTestCluster(Plain);

        foreach (var values in "xy xy zy xz".Split(' '))
        {
            using var batch = ServerFixture.CreateTextContent(
                string.Concat(values.Select(value => $$"""{"op":"put","key":"k","value":"{{value}}"}""" + "\n")),
                "application/x-ndjson");
            await SendAsync(cluster, "ann", "data:batch", batch);
        }

        var result = cluster.TestCluster!.GetResult(null);
        Assert.Equal([2, 1, 1], result.Steps.CountBy(step => step.Content).Select(pair => pair.Value));
        Assert.Empty(result.ParallelUsers);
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
