using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests the queues of a network with bandwidth, in which 8Mbit/s carry 1,000 bytes per millisecond.</summary>
public sealed class BandwidthTests
{
    private const string Slow = "network: { bandwidth: 8Mbit/s }";

    private static readonly NodeId A = new("A"), B = new("B");

    [Theory]
    [InlineData(Slow, "AB AB", 100, 200)]
    [InlineData(Slow, "AB AC", 200, 200)]
    [InlineData(Slow, "AB CB", 200, 200)]
    [InlineData(Slow, "AB BA", 100, 100)]
    [InlineData("faults: [{ id: f, at: 0s, link: { bandwidth: 1MB/s } }]", "AB BC", 100, 100)]
    [InlineData("faults: [{ id: f, at: 0s, link: { to: B, bandwidth: 1MB/s } }]", "AB CB", 200, 200)]
    [InlineData("faults: [{ id: f, at: 0s, link: { from: A, bandwidth: 1MB/s } }]", "AB BA", 100, 0)]
    [InlineData("faults: [{ id: f, at: 0s, link: { from: A, to: [B, C], bandwidth: 1MB/s } }]", "AB AC", 100, 100)]
    [InlineData("faults: [{ id: f, at: 0s, for: 30ms, link: { bandwidth: 1MB/s } }]", "AB AB", 30, 30)]
    [InlineData(Slow + "\nfaults: [{ id: f, at: 0s, link: { from: A, to: B, bandwidth: 250kB/s } }]", "AB AC", 400, 133)]
    public void Links_share_the_rates_that_apply_to_them(string settings, string links, double first, double second)
    {
        using var run = Start(settings);
        Array.ForEach(links.Split(' '), link => Send(run, link, 100_000));
        run.RunFor(1000);

        Assert.Equal(first, GetArrival(run, 1), tolerance: 5);
        Assert.Equal(second, GetArrival(run, 2), tolerance: 5);
    }

    [Fact]
    public void A_small_message_waits_only_behind_its_own_link()
    {
        using var run = Start(Slow);
        Send(run, "AB", 500_000);
        run.RunFor(10);
        Send(run, "AB", 10);
        Send(run, "AC", 10);
        run.RunFor(1000);

        Assert.InRange(GetArrival(run, 2), GetArrival(run, 1), 505);
        Assert.InRange(GetArrival(run, 3), 11, 14);
    }

    [Fact]
    public void The_log_states_each_arrival_before_it_happens()
    {
        using var run = Start("network: { bandwidth: 8Mbit/s, latency: { dist: exponential, mean: 5ms } }");
        Array.ForEach(["AB", "AC", "AB"], link => Send(run, link, 50_000));
        run.RunFor(1000);

        var stated = run.GetEvents<WorldEvent.MessageSent>().ToDictionary(sent => sent.Number, sent => sent.ArrivesAt);
        run.GetEvents<WorldEvent.MessageDelayed>().ToList().ForEach(late => stated[late.Number] = late.ArrivesAt);
        Assert.Equal(3, stated.Count);
        Assert.All(stated, one => Assert.Equal(GetArrival(run, one.Key), one.Value!.Value.SinceStart.TotalMilliseconds));
    }

    [Fact]
    public void The_delay_is_the_age_of_the_oldest_queued_message()
    {
        using var run = Start(Slow);
        Send(run, "AB", 100_000);
        run.RunFor(50);
        Send(run, "AB", 100_000);

        var delays = Enumerable.Range(0, 3).Select(_ =>
        {
            run.RunFor(40);
            return run.World.Links!.GetDelay(0, B);
        });

        Assert.Equal([Ms(90), Ms(80), Ms(120)], delays);
        run.RunFor(40);
        Assert.Equal(TimeSpan.Zero, run.World.Links!.GetDelay(0, B));
    }

    [Theory]
    [InlineData(100, false)]
    [InlineData(1_000, true)] // It fits into one slice.
    [InlineData(10_000, true)]
    public void A_message_that_waits_noticeably_gets_a_caption(int bytes, bool hasCaption)
    {
        using var run = Start("network: { bandwidth: 100kB/s }");

        Send(run, "AB", bytes);
        run.RunFor(500);

        var captions = run.Log.Select(entry => entry.What).OfType<WorldEvent.MessageDelayed>()
            .Select(delayed => WorldNarration.DescribeEvent(delayed, ClusterSnapshot.Before([A]))?.Text);
        Assert.Equal(hasCaption, captions.Any(text => text?.EndsWith("must wait for bandwidth.", StringComparison.Ordinal) == true));
    }

    [Fact]
    public void A_run_without_a_bandwidth_has_no_queues()
    {
        using var run = Start("network: { bandwidth: unlimited }\nfaults: [{ id: f, at: 0s, link: { delay: 5ms } }]");

        Assert.Null(run.World.Links);
    }

    [Theory]
    [InlineData("for: 1ms, crash: { node: A }", DropReason.Loss)]
    [InlineData("for: 1ms, crash: { node: B }", DropReason.ReceiverDown)]
    [InlineData("for: 9s, cut: { from: A, to: B }", DropReason.Partition)]
    [InlineData("for: 9s, pause: { node: B }", DropReason.Loss)]
    [InlineData("for: 2s, cut: { from: A, to: B }", null)]
    [InlineData("for: 2s, pause: { node: A }", null)]
    public void A_backlog_survives_only_a_short_interruption(string fault, DropReason? reason)
    {
        using var run = Start($"{Slow}\nfaults: [{{ id: f, at: 50ms, {fault} }}]");
        Send(run, "AB", 100_000);
        run.RunFor(10_000);

        Assert.Equal(reason, run.GetEvents<WorldEvent.MessageDropped>().SingleOrDefault()?.Reason);
        Assert.Equal(reason is null, run.GetEvents<WorldEvent.MessageDelivered>().Any());
        Assert.True(reason is not null || GetArrival(run, 1) > 2_100);
    }

    [Fact]
    public void A_full_queue_drops_further_messages()
    {
        using var run = Start(Slow);
        Send(run, "AB", 100_000);
        for (var count = 0; count < SendQueueLimits.MaxMessages; count++)
        {
            run.World.Send(0, 1, new Message.Pong(), 0);
        }

        Assert.Equal(SendQueueLimits.MaxMessages + 1, Assert.Single(run.GetEvents<WorldEvent.MessageDropped>()).Number);
    }

    [Fact]
    public void A_queued_message_can_be_dropped_by_hand()
    {
        using var run = Start(Slow);
        Send(run, "AB", 900_000);
        Send(run, "AB", 100_000);
        run.Apply(new DropMessageAction(1));
        run.RunFor(2000);

        Assert.Equal(DropReason.ByHand, Assert.Single(run.GetEvents<WorldEvent.MessageDropped>()).Reason);
        Assert.Equal(100, GetArrival(run, 2), tolerance: 5);
    }

    [Fact]
    public void Rates_are_written_back_and_described()
    {
        var file = ScenarioReader.Require(Text("profile: production, recovery_rate: 1MiB/s", $$"""
            {{Slow}}
            faults: [{ id: f, at: 1s, link: { to: B, bandwidth: 2MB/s } }]
            by_hand: [{ at: 1s, id: m, link: { from: A, bandwidth: 2MB/s } }]
            """));
        var copy = ScenarioReader.Require(ScenarioWriter.Write(file));

        Assert.Equal((1 << 20, 1_000_000), (copy.Cluster.Node.RecoveryBytesPerSecond, copy.Network.Options.Bandwidth));
        Assert.Equal(file.Faults[0].What, copy.Faults[0].What);
        Assert.Equal(
            "a degraded link from A to any node (bandwidth of 16Mbit/s)",
            ((FaultAction)copy.ManualActions[0].Action).Description);
    }

    [Theory]
    [InlineData("profile: plain, recovery_rate: 2MB/s", "", "Set 'profile: production'")]
    [InlineData("profile: production, recovery_rate: 100", "", "such as 16Mbit/s or 2MB/s")]
    [InlineData("hints: off", "network: { bandwidth: 16Mb/s }", "'16Mb/s' is not a valid data rate")]
    public void An_invalid_rate_is_refused_with_advice(string cluster, string rest, string advice) => Assert.Contains(
        advice, Assert.Single(ScenarioReader.Read(Text(cluster, rest)).Problems).ToString(), StringComparison.Ordinal);

    private static SimulationRun Start(string settings)
    {
        var run = StartRun(ScenarioReader.Require(Text("hints: off, gossip: off, anti_entropy: off", settings)).ToScenario());
        run.RunFor(0);
        return run;
    }

    // A node ignores a response to an operation that it does not know.
    private static void Send(SimulationRun run, string link, int bytes)
    {
        var value = new Sibling(new Dot(new VersionActor(A, 1), 1), VectorClock.Empty, new byte[bytes], "", default, false);
        var message = new Message.ReplicaGetAnswered(new OperationId(A, 1), SiblingSet.Of([value]));
        run.World.Send(link[0] - 'A', link[1] - 'A', message, 0);
    }

    private static double GetArrival(SimulationRun run, long message) => run.Log
        .Single(entry => (entry.What as WorldEvent.MessageDelivered)?.Number == message).At.SinceStart.TotalMilliseconds;

    private static string Text(string cluster, string rest) => $$"""
        dynamokv: 2
        name: bandwidth
        until: 20s
        cluster: { nodes: [A, B, C], {{cluster}} }
        {{rest}}
        """;
}
