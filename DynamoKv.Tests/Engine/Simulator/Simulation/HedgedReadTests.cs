using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests reads that ask only R replicas. Every message takes 1 ms.</summary>
public sealed class HedgedReadTests
{
    private const string Strict = "quorum: { sloppy: false }";

    [Theory]
    [InlineData("never", 1)]
    [InlineData("20ms", 1)]
    [InlineData("1ms", 2)]
    [InlineData("0ms", 2)]
    public void Coordinator_asks_itself_and_then_the_others_in_preference_order(string delay, int peers)
    {
        using var run = Start(delay);
        var replicas = run.GetCartReplicas();

        Assert.IsType<ClientResponse.Read>(run.ReadCart(replicas[2]).Response);
        Assert.Equal(replicas.Take(peers), GetReceivers<Message.ReplicaGet>(run));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(25)]
    public void Silent_replica_delays_a_read_by_the_hedge_delay(int milliseconds)
    {
        using var run = Start($"{milliseconds}ms");
        run.Apply(new PauseAction(run.GetCartReplicas()[1]));

        var (response, latency) = run.ReadCart(run.GetCartReplicas()[0]);

        Assert.IsType<ClientResponse.Read>(response);
        Assert.Equal(Ms(milliseconds + 2), latency);
    }

    [Fact]
    public void Timeout_blames_only_the_replica_that_was_asked()
    {
        using var run = Start("never");
        var replicas = run.GetCartReplicas();
        run.Apply(new PauseAction(replicas[1]));

        var timedOut = Assert.IsType<ClientResponse.TimedOut>(run.ReadCart(replicas[0]).Response);

        Assert.Equal(replicas[1], Assert.Single(timedOut.Replicas.Silent));
        Assert.Equal(replicas[1], Assert.Single(run.GetEvents<TraceEvent.PeerSuspected>()).Peer);
    }

    [Fact]
    public void Connection_that_closes_during_a_read_is_replaced_without_hedging()
    {
        using var run = Start("never");
        var replicas = run.GetCartReplicas();
        run.Apply(new PauseAction(replicas[1]));
        run.GetCart(replicas[0]);
        run.RunFor(35);

        run.Apply(new CrashAction(replicas[1], CrashLoss.Memory));
        run.RunFor(12);

        Assert.IsType<ClientResponse.Read>(Assert.Single(run.GetEvents<TraceEvent.ClientAnswered>()).Response);
    }

    [Fact]
    public void Response_that_does_not_count_is_replaced_at_once()
    {
        using var run = Start("never");
        var replicas = run.GetCartReplicas();
        WriteWithout(run, replicas[1]);

        var (response, latency) = run.ReadCart(replicas[0], RequestOptions.None with { NotFoundCounts = false });

        Assert.Equal([replicas[0], replicas[2]], response.Replicas.Succeeded.ToArray());
        Assert.Equal(Ms(4), latency);
    }

    [Theory]
    [InlineData("async", 1, true)]
    [InlineData("async", 2, false)]
    [InlineData("sync", 1, true)]
    [InlineData("sync", 2, false)]
    public void Only_a_replica_that_was_asked_is_repaired(string mode, int stale, bool isRepaired)
    {
        using var run = Start("never", $"{Strict}, read_repair: {mode}");
        var replicas = run.GetCartReplicas();
        WriteWithout(run, replicas[stale]);

        Assert.IsType<ClientResponse.Read>(run.ReadCart(replicas[0]).Response);

        Assert.Equal(isRepaired, run.GetCartValues(replicas[stale]) is ["milk"]);
    }

    [Fact]
    public void Synchronous_repair_waits_for_W_replicas_even_if_R_is_smaller()
    {
        using var run = Start("never", "quorum: { r: 1, w: 3, sloppy: false }, read_repair: sync");
        var replicas = run.GetCartReplicas();
        WriteWithout(run, replicas[2]);

        var (response, latency) = run.ReadCart(replicas[0]);

        Assert.IsType<ClientResponse.Read>(response);
        Assert.Equal(Ms(2), latency);
        Assert.All(replicas, replica => Assert.Equal(["milk"], run.GetCartValues(replica)));
    }

    [Fact]
    public void Read_with_a_fallback_node_asks_everyone()
    {
        using var run = Start("never", "nodes: 5");
        var replicas = run.GetCartReplicas();
        run.Apply(new PauseAction(replicas[1]));
        run.ReadCart(replicas[0]);

        var response = Assert.IsType<ClientResponse.Read>(run.ReadCart(replicas[0]).Response);

        Assert.Equal(response.Replicas.Asked.Skip(1), GetReceivers<Message.ReplicaGet>(run).Skip(1));
    }

    // The first timeout makes the coordinator suspect the peer, so the stall lasts as long as the timeout.
    [Theory]
    [InlineData(200)]
    [InlineData(1000)]
    public void Stall_without_hedging_fails_the_reads_of_one_timeout(int timeout)
    {
        const int Interval = 30;
        using var run = Start("never", $"{Strict}, timeout: {timeout}ms");
        var replicas = run.GetCartReplicas();
        run.Apply(new PauseAction(replicas[1]));
        while (run.Now < AtMs(10_000))
        {
            run.GetCart(replicas[0]);
            run.RunFor(Interval);
        }

        var failed = run.GetEvents<TraceEvent.ClientAnswered>().Count(one => one.Response is not ClientResponse.Read);
        Assert.Equal((timeout / Interval) + 1, failed);
    }

    // Each replica that is asked spends 1 ms on a read, so three nodes finish 300 reads in 100 ms per replica.
    [Theory]
    [InlineData("0ms", 3)]
    [InlineData("never", 2)]
    public void Capacity_is_inversely_proportional_to_the_replicas_asked(string delay, int asked)
    {
        using var run = Start(delay, "nodes: 3, service: { time: 1ms, queue: 1000 }");
        var start = run.Now;
        foreach (var (via, peer) in run.Nodes.Zip(run.Nodes.Skip(1).Append(run.Nodes[0])))
        {
            var key = Enumerable.Range(0, 100).Select(number => Key.Of($"key-{number}"))
                .First(one => run.Ring.PreferenceListOf(one, 3)[0] == peer);
            for (var read = 0; read < 100; read++)
            {
                var get = new ClientRequest.Get(run.NextOperation(via), key, RequestOptions.None);
                run.Apply(new RequestAction(via, get));
            }
        }

        run.RunFor(1000);

        var last = run.Log.Last(entry => entry.What is WorldEvent.MessageSent { Message: Message.ReplicaGetAnswered });
        Assert.Equal(Ms(100 * asked), last.At - start);
    }

    private static SimulationRun Start(string delay, string settings = Strict)
    {
        var run = StartRun(ScenarioReader.Require($$"""
            dynamokv: 1
            name: hedging
            until: 100s
            network: { latency: 1ms }
            cluster: { hedge_after: {{delay}}, gossip: off, anti_entropy: off, disk: { latency: 0ms }, {{settings}} }
            """).ToScenario());
        run.RunFor(10);
        return run;
    }

    private static void WriteWithout(SimulationRun run, NodeId absent)
    {
        run.Apply(new CrashAction(absent, CrashLoss.Memory));
        run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(10);
        run.Apply(new RestartAction(absent));
        run.RunFor(5000);
    }

    private static IEnumerable<NodeId> GetReceivers<TMessage>(SimulationRun run) =>
        run.GetEvents<WorldEvent.MessageSent>().Where(sent => sent.Message is TMessage).Select(sent => sent.Receiver);
}
