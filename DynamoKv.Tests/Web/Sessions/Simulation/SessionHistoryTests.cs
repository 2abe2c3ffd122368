// Tests reading past events of a session, subscribing to new events, and forking.
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Simulation;

public sealed class SessionHistoryTests
{
    [Fact]
    public void Snapshot_at_an_event_equals_a_replay_of_the_log_up_to_that_event()
    {
        using var bench = CreateAdvancedSession(seconds: 60);
        var last = bench.Main.Current.Playback.LastEvent;
        Assert.True(last > ClusterEventLog.CheckpointInterval, "the run is too short to cross a checkpoint");
        var replayed = ClusterSnapshot.Before(bench.Main.Ring.Members.Select(member => member.Id));
        foreach (var entry in bench.Main.ReadLog(1, (int)last))
        {
            replayed = replayed.Apply(entry);
            if (entry.Number % 97 == 0 || entry.Number is 1_000 or 1_001 or 999)
            {
                AssertSnapshotsEqual(replayed, bench.Main.SnapshotAt(entry.Number));
            }
        }

        AssertSnapshotsEqual(replayed, bench.Main.Current.Head);
    }

    [Fact]
    public void Placement_is_available_for_every_event_after_a_fast_forward()
    {
        using var bench = CreateAdvancedSession(seconds: 1);
        bench.Controls.Apply(new JoinAction(new NodeId("F"), 8));
        bench.Controls.AdvanceTo(bench.Main.Now + TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);

        var log = bench.Main.ReadLog(1, int.MaxValue);
        var changeStart = log.First(entry => entry.What is TraceEvent.PlacementChanged);
        var ended = log.First(entry => entry.What is TraceEvent.PlacementChanged { Next.IsEmpty: true });

        Assert.True(ended.Number < bench.Main.LastEvent);
        Assert.Null(bench.Main.PlacementAt(changeStart.Number - 1).Next);
        Assert.NotNull(bench.Main.PlacementAt(changeStart.Number).Next);
        Assert.Equal(5, bench.Main.PlacementAt(ended.Number - 1).Current.Members.Length);
        Assert.Equal(6, bench.Main.PlacementAt(ended.Number).Current.Members.Length);
    }

    [Fact]
    public void EventAt_returns_the_last_event_at_or_before_the_given_time()
    {
        using var bench = CreateAdvancedSession(seconds: 5);
        var log = bench.Main.ReadLog(1, int.MaxValue);
        foreach (var entry in log)
        {
            var found = bench.Main.EventAt(entry.At);
            Assert.Equal(entry.At, log[(int)found - 1].At);
            Assert.True(found == log.Count || log[(int)found].At > entry.At);
        }

        Assert.Equal(0, bench.Main.EventAt(new Instant(-1)));
    }

    [Theory]
    [InlineData(-5, 10, 4)]
    [InlineData(1, 0, 0)]
    [InlineData(3, 2, 2)]
    [InlineData(1_000_000, 5, 0)]
    public void ReadLog_clamps_the_range_to_existing_entries(long first, int count, int expected)
    {
        using var bench = CreateAdvancedSession(seconds: 5);

        Assert.Equal(expected, bench.Main.ReadLog(first, count).Count);
    }

    [Fact]
    public void StepForward_appends_at_least_one_event()
    {
        using var bench = new SessionTestHarness();
        bench.Controls.Pause();
        var before = bench.Main.Current.Playback.LastEvent;

        bench.Controls.StepForward();

        Assert.True(bench.Main.Current.Playback.LastEvent > before);
    }

    [Fact]
    public async Task Two_subscribers_receive_the_same_events_in_order_without_gaps()
    {
        using var bench = new SessionTestHarness();
        using var hold = bench.Controls.KeepAwake();
        using var end = new CancellationTokenSource(Eventually.Timeout);

        var both = Task.WhenAll(CollectEventNumbersAsync(bench.Main, 50, end.Token), CollectEventNumbersAsync(bench.Main, 50, end.Token));
        while (bench.Main.LastEvent < TickBroadcaster.MaxNewEntries / 2)
        {
            bench.Time.Advance(TimeSpan.FromMilliseconds(100));
        }

        bench.Controls.Pause(); // Pause the run so that a slow subscriber can catch up in one tick.
        var seen = await bench.Time.AdvanceUntilCompletedAsync(both);

        Assert.Equal(seen[0].Take(50), seen[1].Take(50));
        Assert.Equal(Enumerable.Range((int)seen[0][0], seen[0].Count).Select(number => (long)number), seen[0]);
    }

    [Fact]
    public async Task Fork_shares_earlier_events_and_then_runs_independently()
    {
        using var bench = CreateAdvancedSession(seconds: 10);
        var half = bench.Main.Current.Playback.LastEvent / 2;

        var fork = bench.Controls.Fork(half);
        fork.Controls!.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory));
        await bench.Time.AdvanceUntilCompletedAsync(fork.SubmitAsync(null, SessionTestHarness.CreateGet("k"), CancellationToken.None));

        Assert.Equal(bench.Main.ReadLog(1, (int)half).Select(entry => (entry.Number, entry.At)), fork.ReadLog(1, (int)half).Select(entry => (entry.Number, entry.At)));
        Assert.Equal(NodeCondition.Down, fork.Current.Head.Nodes[SessionTestHarness.NodeA].Condition);
        Assert.Equal(NodeCondition.Up, bench.Main.Current.Head.Nodes[SessionTestHarness.NodeA].Condition);
    }

    private static async Task<List<long>> CollectEventNumbersAsync(IClusterSession session, int atLeast, CancellationToken end)
    {
        var numbers = new List<long>();
        await foreach (var tick in session.WatchAsync(end))
        {
            numbers.AddRange(tick.NewEntries.Select(entry => entry.Number));
            if (numbers.Count >= atLeast)
            {
                break;
            }
        }

        return numbers;
    }

    private static void AssertSnapshotsEqual(ClusterSnapshot expected, ClusterSnapshot actual)
    {
        Assert.Equal(expected.EventNumber, actual.EventNumber);
        Assert.Equal(expected.Now, actual.Now);
        Assert.Equal(expected.InFlight.Keys, actual.InFlight.Keys);
        Assert.Equal(expected.Operations.Select(operation => (operation.Id, operation.State)), actual.Operations.Select(operation => (operation.Id, operation.State)));
        Assert.Equal(
            expected.Nodes.Values.Select(node => (node.Id, node.Condition, node.Rows.Count)),
            actual.Nodes.Values.Select(node => (node.Id, node.Condition, node.Rows.Count)));
    }

    private static SessionTestHarness CreateAdvancedSession(int seconds)
    {
        var bench = new SessionTestHarness();
        using var hold = bench.Controls.KeepAwake();
        bench.Time.Advance(TimeSpan.FromSeconds(seconds));
        return bench;
    }
}
