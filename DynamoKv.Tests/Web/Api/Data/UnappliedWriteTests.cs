namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests that only a write that can never be applied reports "applied": "no".</summary>
public sealed class UnappliedWriteTests(ScriptedServer scripted, ServerFixture server)
    : IClassFixture<ScriptedServer>, IClassFixture<ServerFixture>
{
    private const string Field = "\"applied\":\"no\"";
    private const string PutLine = """{"op":"put","key":"k","value":"v"}""";

    [Theory]
    [InlineData("not sent", true)]
    [SlowData("overloaded", true)]
    [SlowData("no cluster", true)]
    [SlowData("partly stored", false)]
    [SlowData("ring mismatch", false)]
    [SlowData("timed out", false)]
    public async Task A_failed_write_reports_whether_it_is_certainly_unapplied(string failure, bool isUnapplied)
    {
        var node = new NodeId("A");
        var (id, replicas) = (new OperationId(node, 1), new Participation([node], [], [], [node], 1));
        scripted.Response = failure switch
        {
            "not sent" => new ClientResponse.QuorumMissed(id, node, replicas, OperationKind.Put, MayBeSeen: false),
            "partly stored" => new ClientResponse.QuorumMissed(id, node, replicas, OperationKind.Put, MayBeSeen: true),
            "overloaded" => new ClientResponse.Overloaded(id, node, replicas, 1),
            "no cluster" => RejectionText.NotInCluster(id, node, replicas),
            "ring mismatch" =>
                RejectionText.RingMismatch(id, node, node, replicas),
            _ => new ClientResponse.TimedOut(id, node, replicas, OperationKind.Put, TimeSpan.FromSeconds(1)),
        };

        var put = await scripted.PutAsync("/api/v1/data/k", new { value = "v" });
        var batch = await SendBatchAsync(scripted, "/api/v1/data:batch");

        Assert.Equal(isUnapplied, put.Text.Contains(Field, StringComparison.Ordinal));
        Assert.Equal(isUnapplied, batch.Text.Contains(Field, StringComparison.Ordinal));
        Assert.DoesNotContain(Field, (await scripted.GetAsync("/api/v1/data/k")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_write_to_a_node_that_is_down_is_unapplied()
    {
        var run = server.CreateIsolatedRun();
        await server.PostAsync($"{run}/faults", new { crash = new { node = "A" } });

        var put = await server.PutAsync($"{run}/data/k?via=A", new { value = "v" });
        var batch = await SendBatchAsync(server, $"{run}/data:batch?via=A");

        Assert.Contains(Field, put.AssertProblem(503).Text, StringComparison.Ordinal);
        Assert.Contains(Field, batch.Text, StringComparison.Ordinal);
    }

    private static Task<BufferedResponse> SendBatchAsync(ServerFixture target, string path) =>
        target.SendAsync(HttpMethod.Post, path, ServerFixture.CreateTextContent(PutLine, "application/x-ndjson"));
}
