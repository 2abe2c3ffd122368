// Tests batches on a real cluster node, which handles most lines on a fast path.
using System.IO.Pipelines;
using System.Text.Json;
using CsCheck;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting.Networking;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Api.Batch;

public sealed class LiveBatchTests(LiveServerFixture server) : IClassFixture<LiveServerFixture>
{
    [Slow]
    [Fact]
    public async Task Batch_lines_for_the_same_key_stay_in_order_across_fast_and_slow_paths()
    {
        var text = new StringBuilder();
        for (var number = 0; number < 300; number++)
        {
            text.Append(CultureInfo.InvariantCulture, $$"""
                {"op":"put","key":"same","value":"{{number}}"}
                {"op":"put","key":"other-{{number}}","value":"x"}
                {"op":"get","key":"same"}
                {"op":"delete","key":"same","if_match":"*"}
                {"op":"put","key":"same","value":"again","if_none_match":"*"}

                """);
        }

        var lines = await SendBatchAsync(text.ToString());

        Assert.Equal(1_500, lines.Length);
        Assert.All(lines, line => Assert.Equal(200, line.GetProperty("status").GetInt32()));
        Assert.Equal(Enumerable.Range(0, 300).Select(number => $"{number}"), lines.Where((_, index) => index % 5 == 2).Select(line => line.GetProperty("value").GetString()));
    }

    [Slow]
    [Fact]
    public async Task A_batch_larger_than_the_in_flight_limit_returns_all_results_in_order()
    {
        var keys = Enumerable.Range(0, 5_000).Select(number => $"k{number % 1_500}").ToArray();

        var lines = await SendBatchAsync(string.Concat(keys.Select(key => $"{{\"op\":\"put\",\"key\":\"{key}\",\"value\":\"v\"}}\n")));

        Assert.Equal(keys, lines.Select(line => line.GetProperty("key").GetString()));
        Assert.All(lines, line => Assert.Equal(200, line.GetProperty("status").GetInt32()));
    }

    [Fact]
    public void The_fast_path_serializes_a_result_exactly_like_the_slow_path()
    {
        var written = new ClientResponse.Written(default, new NodeId("n1"), Participation.None, SiblingSet.Empty, default);
        Gen.OneOf(Gen.String[1, 40], Gen.Char.AlphaNumeric.Array[1, 40].Select(letters => new string(letters))).Where(text => Key.TryCreate(text, out _, out _)).ForAll(text =>
        {
            var step = new PendingBatchOperation(1, new BatchLine(OperationKind.Put, Key.Of(text), WriteContent.None, null));
            step.Answer(written);
            return SerializeResult(step) == SerializeResult(new PendingBatchOperation(1, new BatchAnswer("put", text, 200) { Context = written.Context.Encode() }));
        }, iter: 5_000);
    }

    [Slow]
    [Fact]
    [Limit("DynamoKv:Limits:MaxOpenBatchLines")]
    public async Task Batches_wait_for_node_capacity_while_single_requests_proceed()
    {
        var limiter = server.Cluster[LiveClusterHarness.N2].LocalNode.Limiter;
        limiter.AcquireImmediately(WorkLane.Stream, 2_048);
        var batches = Task.WhenAll(Enumerable.Range(0, 3).Select(number => SendBatchAsync($$"""{"op":"put","key":"turn-{{number}}","value":"v"}""")));
        var import = server.SendAsync(HttpMethod.Post, "/api/v1/import", ServerFixture.CreateTextContent("""{"key":"turn-3","value":"v"}""", "application/x-ndjson"));
        try
        {
            await TransportTestNode.WaitUntilAsync(() => limiter.Status.WaitingStreams == 4, "the batches and the import wait");
            Assert.Equal(404, (await server.SendAsync(HttpMethod.Get, "/api/v1/data/turn-0")).Status);
        }
        finally
        {
            limiter.Release(WorkLane.Stream, 2_048);
        }

        Assert.Contains("\"imported\":1", (await import).Text, StringComparison.Ordinal);
        Assert.All(await batches, lines => Assert.Equal(200, Assert.Single(lines).GetProperty("status").GetInt32()));
        await TransportTestNode.WaitUntilAsync(() => limiter.Status.InFlight == 0, "all capacity is released");
    }

    [Fact]
    public async Task An_import_of_mostly_new_keys_keeps_later_values_and_deletes()
    {
        await SendBatchAsync("""
            {"op":"put","key":"mixed-20","value":"later"}
            {"op":"put","key":"mixed-70","value":"later"}
            {"op":"delete","key":"mixed-70"}
            """);
        var lines = Enumerable.Range(0, 100)
            .Select(number => $$"""{"key":"mixed-{{number}}","value":"v","timestamp":1}""");
        var body = ServerFixture.CreateTextContent(string.Join('\n', lines), "application/x-ndjson");

        var summary = JsonElement.Parse((await server.SendAsync(HttpMethod.Post, "/api/v1/import", body)).Text);

        Assert.Equal(
            """98 {"same":0,"newer":1,"deleted":1,"unknown":0}""",
            $"{summary.GetProperty("imported")} {summary.GetProperty("skipped")}");
        Assert.Equal(404, (await server.SendAsync(HttpMethod.Get, "/api/v1/data/mixed-70")).Status);
    }

    [Fact]
    public async Task A_failed_import_line_releases_its_capacity()
    {
        var limiter = server.Cluster[LiveClusterHarness.N2].LocalNode.Limiter;
        var host = server.Cluster.GetHost(LiveClusterHarness.N2);
        var line = ServerFixture.CreateTextContent("""{"key":"failed","value":"v"}""", "application/x-ndjson");
        host.NextRequestFailure = new NodeStoppedException("The node stopped.");

        var reply = await server.SendAsync(HttpMethod.Post, "/api/v1/import", line);

        Assert.Equal(504, reply.Status);
        Assert.Equal(0, limiter.Status.InFlight);
    }

    private static string SerializeResult(PendingBatchOperation step)
    {
        var pipe = new Pipe();
        using var writer = new BatchResponseWriter(pipe.Writer, new ReadSizeEstimator());
        writer.Write(step);
        Assert.True(writer.FlushAsync(CancellationToken.None).AsTask().IsCompletedSuccessfully);
        pipe.Writer.Complete();
        Assert.True(pipe.Reader.TryRead(out var read));
        return Encoding.UTF8.GetString(read.Buffer);
    }

    private async Task<JsonElement[]> SendBatchAsync(string lines)
    {
        var reply = await server.SendAsync(HttpMethod.Post, "/api/v1/data:batch", ServerFixture.CreateTextContent(lines, "application/x-ndjson"));
        Assert.Equal(200, reply.Status);
        return reply.JsonLines;
    }
}
