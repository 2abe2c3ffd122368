// Tests the latency benefit and durability risk of buffered writes (Dynamo paper, section 6.1).
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class BufferedWriteSimulationTests
{
    private static readonly NodeOptions BufferedNodeOptions = new() { BufferedWrites = new BufferedWriteOptions { FlushEvery = Ms(1000) } };

    [Fact]
    public void Buffered_writes_are_acknowledged_without_waiting_for_the_disk()
    {
        var slow = FiveNodeScenario with
        {
            Disk = new DiskOptions { CommitLatency = Latency.Exponential(Ms(20)) },
            Workload = new WorkloadOptions { Clients = 5, OperationsPerSecond = 20, Keys = [CartKey], GetShare = 0.2, Stop = AtMs(120_000) },
        };
        var (without, with) = (MeasurePutLatency(slow), MeasurePutLatency(slow with { Node = BufferedNodeOptions }));

        GoldenFile.AssertMatches("buffered-writes-do-not-wait-for-the-disk",
        [
            "-- A commit takes 20 ms on average. Each put waits for two of three replicas. "
            + "The workload is 20 operations per second for two minutes.",
            $"unbuffered (3 durable writes): {FormatLatency(without)}",
            $"buffered (1 durable write):    {FormatLatency(with)}",
        ]);
        Assert.Equal(without.Count, with.Count);
        Assert.True(with.Mean * 3 < without.Mean, $"Mean latency: {with.Mean} buffered, {without.Mean} unbuffered.");
        Assert.True(with.P999 < without.P999, $"p99.9 latency: {with.P999} buffered, {without.P999} unbuffered.");
    }

    [Fact]
    public void Crash_loses_only_unflushed_writes()
    {
        using var story = new TranscriptRecorder(SlowCommitScenario with { Node = BufferedNodeOptions });
        var (first, second, third) = story.CartReplicas;
        story.AddRemark("A client writes milk. The replicas flush it to disk within a second.");
        story.Put(first, "milk", waitMs: 1300);
        story.RecordCartState(first, second, third);
        story.AddRemark(
            $"The client writes bread. {third} must write it to disk immediately; "
            + $"{first} and {second} acknowledge it from memory.");
        var bread = (ClientResponse.Written)story.Put(first, "bread");
        story.RecordCartState(first, second, third);
        story.AddRemark($"{first} crashes before its next flush.");
        story.Apply(new CrashAction(first, CrashLoss.Memory));
        story.RunFor(100);
        story.RecordCartState(first, second, third);
        Assert.Equal(["milk"], story.Run.GetCartValues(first));
        Assert.Equal(["milk"], story.Run.GetCartValues(second));
        Assert.Equal(["bread"], story.Run.GetCartValues(third));

        story.AddRemark(
            $"{first} restarts with only milk. A read finds bread on the other replicas, "
            + $"and read repair updates {first}.");
        story.Apply(new RestartAction(first));
        story.RunFor(100);
        var read = (ClientResponse.Read)story.Get(first);
        Assert.Equal(bread.Versions, read.Versions);
        story.RecordCartState(first, second, third);
        Assert.Equal(["bread"], story.Run.GetCartValues(first));
        story.AssertMatchesGoldenFile("buffered-crash");
    }

    [Fact]
    public void Restarted_node_does_not_reuse_the_dot_of_a_lost_write()
    {
        using var story = new TranscriptRecorder(SlowCommitScenario with { Node = BufferedNodeOptions });
        var (first, second, third) = story.CartReplicas;
        story.Put(first, "milk", waitMs: 1300);
        var bread = (ClientResponse.Written)story.Put(first, "bread");
        story.AddRemark(
            $"{first} crashes and loses bread, its own write {bread.Dot}. "
            + "It then writes cheese before it can recover bread from another replica.");
        story.Apply(new CrashAction(first, CrashLoss.Memory));
        story.Apply(new RestartAction(first));
        story.RunFor(50);
        var cheese = (ClientResponse.Written)story.Put(first, "cheese");
        story.RecordCartState(first, second, third);

        Assert.True(cheese.Dot.Actor.Incarnation > bread.Dot.Actor.Incarnation);
        Assert.False(cheese.NewVersion!.Clock.Covers(bread.Dot));
        story.AddRemark("The two writes are concurrent, so a read returns both as siblings.");
        var read = (ClientResponse.Read)story.Get(third);
        Assert.Equal(["bread", "cheese"], read.Versions.Siblings.Select(one => one.ValueAsText()).Order());
        story.AssertMatchesGoldenFile("buffered-crash-and-a-new-life");
    }

    [Fact]
    public void Write_is_rejected_when_the_disk_and_the_write_buffer_are_both_full()
    {
        using var run = StartRun(FiveNodeScenario with { Node = new NodeOptions { BufferedWrites = new BufferedWriteOptions { FlushEvery = Ms(1000), MaxRows = 1 } } });
        run.RunFor(10);
        var first = run.GetCartReplicas()[0];
        run.Apply(new FullDiskAction("full", first));
        run.PutCart(first);
        run.RunFor(20);
        Assert.IsType<ClientResponse.Written>(run.TakeResponses().Single());
        run.RunFor(3000);
        Assert.Equal(1, run.Inspect(first)!.BufferedRows);
        Assert.All(run.GetEvents<TraceEvent.RowsFlushed>().Where(one => one.Keys.IsEmpty), one => Assert.Equal(1, one.Waiting));

        var other = Enumerable.Range(0, 100).Select(i => Key.Of($"k{i}"))
            .First(key => run.Ring.PreferenceListOf(key, 3)[0] == first);
        var id = run.NextOperation(first);
        run.Apply(new RequestAction(first, new ClientRequest.Put(id, other, RequestOptions.None, WriteContent.Text("tea"), null, false)));
        run.RunFor(20);
        Assert.IsType<ClientResponse.QuorumMissed>(run.TakeResponses().Single());

        run.Apply(new HealAction("full"));
        run.RunFor(1100);
        Assert.Equal(0, run.Inspect(first)!.BufferedRows);
        Assert.Equal(["milk"], run.GetCartValues(first));
    }

    [Fact]
    public void No_writes_are_buffered_when_buffering_is_disabled()
    {
        using var story = new TranscriptRecorder(SlowCommitScenario);
        story.Put(story.CartReplicas.First, "milk");

        Assert.DoesNotContain(story.Run.GetEvents<TraceEvent.VersionsStored>(), stored => stored.IsBuffered);
        Assert.Empty(story.Run.GetEvents<TraceEvent.RowsFlushed>());
    }

    private static LatencySummary MeasurePutLatency(Scenario scenario)
    {
        using var run = StartRun(scenario, new RunOptions { IsTracing = false });
        run.RunUntil(AtMs(125_000));
        Assert.Equal(run.Workload.Asked, run.Workload.Reads + run.Workload.Writes);
        return run.Latencies.Puts;
    }

    internal static string FormatLatency(LatencySummary summary) => FormattableString.Invariant(
        $"mean {summary.Mean.TotalMilliseconds:0.0} ms, p50 {summary.P50.TotalMilliseconds:0.0} ms, p99 {summary.P99.TotalMilliseconds:0.0} ms, p99.9 {summary.P999.TotalMilliseconds:0.0} ms");
}
