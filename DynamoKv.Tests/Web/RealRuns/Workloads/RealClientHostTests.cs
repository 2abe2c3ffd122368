using DynamoKv.Web.RealRuns.Workloads;
using static DynamoKv.Tests.RealRuns.Workloads.ClientHostHarness;

namespace DynamoKv.Tests.RealRuns.Workloads;

/// <summary>Tests that the clients of a real run behave like simulated clients.</summary>
public sealed class RealClientHostTests
{
    private const string OnePut = """
        workload:
          script:
            - { at: 1s, id: w1, client: ann, via: B, put: { key: k, value: milk } }

        """;

    [Theory]
    [InlineData("rate: { open: 50/s }")]
    [InlineData("rate: { open: 30/s, arrivals: uniform, changes: [{ at: 1s, to: 90/s, over: 1s }] }")]
    [InlineData("rate: { open: 50/s }, coordination: client_driven")]
    public void A_late_driver_draws_the_same_operations_as_the_simulator(string settings)
    {
        var file = Parse($$"""
            until: 3s
            workload: { clients: 4, {{settings}}, mix: { get: 0.4, put: 0.5, delete: 0.1 } }
            """);
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(5)));
        var events = run.Log.Select(entry => entry.What).ToList();
        var requests = events.OfType<TraceEvent.RequestEntered>().ToLookup(entered => entered.Request.Operation);
        var simulated = events.OfType<WorldEvent.ClientAsked>()
            .Select(asked => Describe(asked.Intent, asked.Intended, requests[asked.Operation].First().Request));
        var harness = new ClientHostHarness(file) { Lag = TimeSpan.FromMilliseconds(7) };

        var real = harness.Run().Select(one => Describe(one.Intent, one.Intended, one.Request)).ToList();

        Assert.InRange(real.Count, 100, 300);
        Assert.Equal(simulated.Order(StringComparer.Ordinal), real.Order(StringComparer.Ordinal));
        Assert.InRange(harness.Host.Lateness.P50.TotalMilliseconds, 6.5, 7.5);
    }

    [Fact]
    public void A_client_queues_operations_and_the_wait_is_not_lateness()
    {
        var file = Parse("until: 1s\nworkload: { clients: 1, rate: { open: 10/s, arrivals: uniform } }");
        var harness = new ClientHostHarness(file) { ResponseTime = TimeSpan.FromSeconds(1) };

        var attempts = harness.Run();

        Assert.Equal(Enumerable.Range(1, 9).Select(step => 100L * step), attempts.Select(one => Ms(one.Intended)));
        Assert.All(attempts.Zip(attempts.Skip(1)), pair => Assert.True(pair.First.Returned < pair.Second.Invoked));
        Assert.InRange(harness.Host.Lateness.P999.TotalMilliseconds, 0, 0.1);
    }

    [Fact]
    public void A_timed_out_write_is_retried_on_the_next_running_node_after_the_backoff()
    {
        var harness = new ClientHostHarness(Parse(OnePut + "  retry: { max: 1, timeout: 200ms, backoff: 50ms }"))
        {
            ResponseTime = TimeSpan.FromMilliseconds(300),
            Down = { "C" },
        };

        var attempts = harness.Run();

        Assert.Equal([("B", 1_000L), ("D", 1_250L)], attempts.Select(one => (one.Entry!.Value.Value, Ms(one.Invoked))));
        Assert.All(attempts, attempt =>
        {
            Assert.Equal((ClientOutcome.Unknown, ClientLoss.WaitedTooLong), (attempt.Outcome, attempt.Loss));
            Assert.Null(attempt.Returned);
            Assert.NotNull(attempt.Response);
        });
    }

    [Theory]
    [InlineData(true, ClientOutcome.Unknown, ClientLoss.ConnectionBroken)]
    [InlineData(false, ClientOutcome.NotDone, ClientLoss.NotTaken)]
    public void A_write_without_a_response_fails_only_if_it_cannot_have_arrived(
        bool mayHaveArrived, ClientOutcome outcome, ClientLoss loss)
    {
        var harness = new ClientHostHarness(Parse(OnePut)) { Respond = _ => new SendResult(null, mayHaveArrived) };

        var attempt = Assert.Single(harness.Run());

        Assert.Equal((outcome, loss, mayHaveArrived), (attempt.Outcome, attempt.Loss, attempt.MayHaveArrived));
    }

    [Fact]
    public void A_late_refusal_does_not_fail_the_retry()
    {
        var harness = new ClientHostHarness(Parse(OnePut + "  retry: { max: 1, timeout: 200ms }"))
        {
            ResponseTime = TimeSpan.FromMilliseconds(300),
            Respond = request => request.Operation.Number == 1 ? SendResult.NotAccepted : null,
        };

        Assert.Equal(ClientLoss.WaitedTooLong, harness.Run()[1].Loss);
    }

    [Fact]
    public void Nothing_is_sent_while_all_nodes_are_down()
    {
        var harness = new ClientHostHarness(Parse(OnePut)) { Down = { "A", "B", "C", "D", "E" } };

        var attempt = Assert.Single(harness.Run());

        Assert.Equal((ClientOutcome.NotDone, ClientLoss.NobodyUp), (attempt.Outcome, attempt.Loss));
        Assert.Null(attempt.Entry);
        Assert.Empty(harness.Sent);
    }

    [Fact]
    public void Client_latency_applies_in_both_directions()
    {
        var attempt = Assert.Single(new ClientHostHarness(Parse(OnePut + "network: { client: 20ms }")).Run());

        Assert.Equal((1_000, 1_041), (Ms(attempt.Invoked), Ms(attempt.Returned!.Value)));
    }

    [Theory]
    [InlineData("from: clients, to: B", 0)]
    [InlineData("from: B, to: clients", 1)]
    public void A_client_cut_drops_traffic_and_breaks_the_connection_when_it_ends(string direction, int sent)
    {
        var harness = new ClientHostHarness(Parse(OnePut + $$"""
            until: 4s
            faults:
              - { id: f1, at: 500ms, for: 2s, cut: { {{direction}} } }
            """));

        var attempt = Assert.Single(harness.Run());

        Assert.Equal((sent, sent == 1), (harness.Sent.Count, attempt.MayHaveArrived));
        Assert.Equal((ClientOutcome.Unknown, ClientLoss.ConnectionBroken), (attempt.Outcome, attempt.Loss));
        Assert.Equal(2_500, Ms(attempt.Abandoned!.Value));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_probe_decides_whether_the_node_returns_and_does_not_count_as_an_attempt(bool passes)
    {
        var file = Parse("""
            until: 8s
            cluster: { nodes: 3 }
            workload: { clients: 1, rate: { open: 10/s, arrivals: uniform }, retry: { policy: dotnet_client } }
            """);
        var node = new NodeId("B");
        var harness = new ClientHostHarness(file)
        {
            Respond = request => request.Operation.Entry != node || (passes && WarmUpKeys.Contains(request.Key))
                ? Success
                : SendResult.NotAccepted,
        };

        var attempts = harness.Run();

        Assert.Equal(node, Assert.Single(harness.Sent, request => WarmUpKeys.Contains(request.Key)).Operation.Entry);
        Assert.Equal(harness.Sent.Count - 1, attempts.Count);
        Assert.Equal(passes ? 2 : 1, attempts.Count(attempt => attempt.Entry == node));
    }

    [Fact]
    [Limit("Client requests per real run")]
    public void No_operation_starts_after_the_attempt_limit()
    {
        var harness = new ClientHostHarness(Parse("workload: { clients: 2, rate: { open: 100/s } }"), attemptLimit: 20);

        Assert.Equal(20, harness.Run().Count);
        Assert.True(harness.Host.IsLimitExceeded);
    }

    private static long Ms(Instant time) => time.Microseconds / 1_000;

    private static string Describe(string intent, Instant intended, ClientRequest request) =>
        $"{intent} {intended.Microseconds} {request.Operation.Entry} {request.Kind} {request.Key} "
        + Encoding.UTF8.GetString(((request as ClientRequest.Put)?.Content.Value ?? default).Span);
}
