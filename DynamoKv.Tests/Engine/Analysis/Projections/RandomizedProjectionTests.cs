// Checks snapshots built from the event log against the actual state of randomized runs.
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Protocol;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Projections;

public sealed class RandomizedProjectionTests
{
    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Projected_rows_match_the_stores_throughout_randomized_runs(bool isBuffered)
    {
        for (var seed = 1UL; seed <= 8; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(isBuffered ? WithBufferedWrites(SwarmScenario.Create(seed)) : SwarmScenario.Create(seed));
            var snapshot = ClusterSnapshot.Before(run.Ring.Members.Select(member => member.Id));
            var random = new DeterministicRandom(seed).Stream("cursors");
            while (run.Now < SwarmScenario.End)
            {
                run.RunUntil(run.Now + TimeSpan.FromMilliseconds(20 + random.NextInt32(200)));
                snapshot = run.Log.Skip((int)snapshot.EventNumber).Aggregate(snapshot, (before, entry) => before.Apply(entry));
                AssertSameRows(run, snapshot, seed);
            }
        }
    }

    [Fact]
    public void Narration_handles_every_event_of_randomized_runs()
    {
        for (var seed = 1UL; seed <= 5; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            run.RunUntil(SwarmScenario.End);
            var snapshot = ClusterSnapshot.Before(run.Ring.Members.Select(member => member.Id));
            var captions = 0;
            foreach (var entry in run.Log)
            {
                captions += Narration.Of(entry, snapshot) is null ? 0 : 1;
                snapshot = snapshot.Apply(entry);
            }

            Assert.NotEqual(0, captions);
        }
    }

    [Slow]
    [Fact]
    public void Snapshot_is_the_same_whether_events_are_applied_in_batches_or_one_at_a_time()
    {
        for (var seed = 1UL; seed <= 2; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(WithBufferedWrites(SwarmScenario.Create(seed)));
            run.RunUntil(SwarmScenario.End);
            var random = new DeterministicRandom(seed).Stream("stretches");
            var before = ClusterSnapshot.Before(run.Nodes);
            for (var (one, many) = (before, before); many.EventNumber < run.Log.Count;)
            {
                LogEntry[] entries = [.. run.Log.Skip((int)many.EventNumber).Take(1 + random.NextInt32(400))];
                (one, many) = (entries.Aggregate(one, (snapshot, entry) => snapshot.Apply(entry)), many.Apply(entries));
                Assert.Equal(ProtocolSamples.FormatDeep(one), ProtocolSamples.FormatDeep(many));
            }

            Assert.Same(before, before.Apply([]));
        }
    }

    // The short interval and small buffer cause both timed and full-buffer flushes. Crashes also lose buffered rows.
    private static Scenario WithBufferedWrites(Scenario scenario) => scenario with
    {
        Node = scenario.Node with { BufferedWrites = new BufferedWriteOptions { FlushEvery = TimeSpan.FromMilliseconds(150), MaxRows = 2 } },
    };

    private static void AssertSameRows(SimulationRun run, ClusterSnapshot snapshot, ulong seed)
    {
        foreach (var node in snapshot.Nodes.Values)
        {
            Assert.True(
                node.Condition != NodeCondition.Down || node.Buffered.IsEmpty,
                $"seed {seed}, event {snapshot.EventNumber}: {node.Id} is down but still has buffered rows.");
            Assert.True(
                node.Condition != NodeCondition.Up || run.Rows(node.Id).SequenceEqual(node.Rows),
                $"seed {seed}, event {snapshot.EventNumber}: the projection of {node.Id} does not match its disk.");
        }
    }
}
