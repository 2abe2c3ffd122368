// Tests anomalies caused by clock skew, plain vector clocks and vector clock truncation.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class VersioningAnomalyTests
{
    [Fact]
    public void Last_write_wins_loses_a_later_write_from_a_node_with_a_slow_clock()
    {
        using var story = new TranscriptRecorder(FiveNodeScenario with { Node = new NodeOptions { VersionMode = VersionMode.LastWriteWins } });
        var (first, second, third) = story.CartReplicas;
        story.AddRemark($"The clock on {second} is set back by five seconds.");
        story.Apply(new ClockAction("lag", second, TimeSpan.FromSeconds(-5)));
        story.RunFor(900);
        story.Put(first, "milk");
        story.RunFor(1000);
        story.AddRemark(
            $"More than a second after milk was written, a client writes bread through {second}. "
            + "The write is acknowledged.");
        Assert.IsType<ClientResponse.Written>(story.Put(second, "bread"));
        story.AddRemark("No read will ever return bread, because its timestamp is older than that of milk.");
        var read = (ClientResponse.Read)story.Get(third);
        story.RecordCartState(first, second, third);

        Assert.Equal("milk", Assert.Single(read.Versions.Siblings).ValueAsText());
        story.AssertMatchesGoldenFile("last-write-wins-and-a-clock-that-lags");
    }

    [Fact]
    public void Dotted_version_vectors_are_unaffected_by_clock_skew()
    {
        using var story = new TranscriptRecorder(FiveNodeScenario);
        var (first, second, third) = story.CartReplicas;
        story.Apply(new ClockAction("lag", second, TimeSpan.FromSeconds(-5)));
        story.RunFor(900);
        story.Put(first, "milk");
        story.RunFor(1000);
        story.Put(second, "bread");

        Assert.Equal("bread", Assert.Single(((ClientResponse.Read)story.Get(third)).Versions.Siblings).ValueAsText());
    }

    [Fact]
    public void Vector_clock_truncation_creates_false_siblings()
    {
        using var story = new TranscriptRecorder(FiveNodeScenario with { Node = new NodeOptions { VersionMode = VersionMode.VectorClock, ReadRepair = ReadRepairMode.Off } });
        var (first, second, third) = story.CartReplicas;
        CausalContext? context = null;
        story.AddRemark(
            "One client writes the cart nine times, each time with the context of the previous write. "
            + $"{first} restarts after each write.");
        for (var write = 1; write <= 9; write++)
        {
            context = ((ClientResponse.Written)story.Put(first, $"v{write}", context)).Context;
            story.Apply(new CrashAction(first, CrashLoss.Memory));
            story.Apply(new RestartAction(first));
            story.RunFor(20);
        }

        story.RecordCartState(third);
        story.AddRemark(
            $"{third} misses the tenth write, which supersedes the ninth. "
            + "The new vector clock has ten entries, so the oldest entry is dropped.");
        story.Apply(new PartitionAction("apart", [[first, second], [third]]));
        story.Put(first, "v10", context);
        story.Apply(new HealAction("apart"));
        story.RunFor(3000);
        story.RecordCartState(first, third);
        story.AddRemark(
            "After truncation, the two versions appear concurrent. "
            + "The client gets two siblings even though there was no conflict.");
        var read = (ClientResponse.Read)story.Get(third, new RequestOptions(Read: 3));

        Assert.Equal(["v10", "v9"], read.Versions.Siblings.Select(one => one.ValueAsText()).Order(StringComparer.Ordinal));
        story.AssertMatchesGoldenFile("truncation-makes-false-siblings");
    }

    [Fact]
    public void Plain_vector_clocks_cause_sibling_explosion_but_dotted_versions_do_not()
    {
        var (plain, dotted) = (CountSiblingsWithTwoWriters(VersionMode.VectorClock), CountSiblingsWithTwoWriters(VersionMode.Dotted));

        GoldenFile.AssertMatches("sibling-explosion",
        [
            "-- Two clients take turns writing the cart through one coordinator. "
            + "Each client reads after its own write and uses that context for its next write.",
            "-- Each client has seen every write except the other's latest, so the correct number of siblings is two.",
            .. plain.Zip(dotted, (a, b) => (a, b)).Select((row, at) => $"siblings after write {at + 1,2}: {row.a,2} with plain vector clocks, {row.b} with dotted version vectors"),
        ]);
        Assert.All(dotted, count => Assert.InRange(count, 1, 2));
        Assert.True(plain[^1] >= 10, $"{plain[^1]} siblings");
    }

    [Fact]
    public void Node_does_not_reuse_dots_after_losing_its_disk()
    {
        using var story = new TranscriptRecorder(FiveNodeScenario);
        var (first, second, third) = story.CartReplicas;
        story.AddRemark($"{first} coordinates two writes, milk and then bread, which use its first two dots.");
        var milk = (ClientResponse.Written)story.Put(first, "milk");
        var bread = (ClientResponse.Written)story.Put(first, "bread", milk.Context);
        story.AddRemark($"{first} loses its disk, including all records of its earlier writes.");
        story.Apply(new CrashAction(first, CrashLoss.Disk));
        story.RunFor(100);
        story.Apply(new RestartAction(first));
        story.RunFor(100);
        story.AddRemark(
            $"{first} writes cheese without a context. Without a new incarnation, it would reuse its first dot, "
            + "and cheese would be lost because bread already supersedes that dot.");
        var cheese = (ClientResponse.Written)story.Put(first, "cheese");
        story.RecordCartState(first, second, third);
        var read = (ClientResponse.Read)story.Get(third);

        Assert.Equal((1L, 1L), (milk.Dot.Counter, cheese.Dot.Counter));
        Assert.True(cheese.Dot.Actor.Incarnation > milk.Dot.Actor.Incarnation);
        Assert.False(bread.NewVersion!.Clock.Covers(cheese.Dot));
        Assert.Equal(["bread", "cheese"], read.Versions.Siblings.Select(one => one.ValueAsText()).Order());
        story.AssertMatchesGoldenFile("lost-disk-and-causal-history");
    }

    private static int[] CountSiblingsWithTwoWriters(VersionMode mode)
    {
        using var story = new TranscriptRecorder(FiveNodeScenario with { Node = new NodeOptions { VersionMode = mode } });
        var contexts = new CausalContext?[2];
        var counts = new int[12];
        for (var save = 0; save < counts.Length; save++)
        {
            var context = contexts[save % 2] ?? new CausalContext(VectorClock.Empty, null);
            var written = (ClientResponse.Written)story.Put(story.CartReplicas.First, $"v{save + 1}", context);
            contexts[save % 2] = ((ClientResponse.Read)story.Get(story.CartReplicas.First)).Context;
            counts[save] = written.Versions.LiveCount;
        }

        return counts;
    }
}
