using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;

namespace DynamoKv.Tests.Projections.Series;

/// <summary>Tests that replicas are not reported as divergent when only some of their rows are known.</summary>
public sealed class PartialSnapshotDivergenceTests
{
    private static readonly NodeId A = new("a");
    private static readonly NodeId B = new("b");

    public static TheoryData<string, int> Cases => new()
    {
        { "b has shown all, and lacks them", 3 }, { "b has more than it has shown", 0 }, { "events of b were missed", 0 }, { "b has shown nothing yet", 0 },
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public void Missing_row_counts_as_divergent_only_when_all_rows_of_the_member_are_known(string known, int differing)
    {
        WorldEvent[] ofB = known switch
        {
            "b has shown all, and lacks them" => [new WorldEvent.RowsShown(B, [])],
            "b has more than it has shown" => [new WorldEvent.RowsShown(B, []) { HasMore = true }],
            "events of b were missed" => [new WorldEvent.RowsShown(B, []), new WorldEvent.TraceMissing(B, 3, "too fast.")],
            _ => [new WorldEvent.MemberFound(B, "")],
        };

        Assert.Equal(differing, CountDivergentKeys(bound: 10, [new WorldEvent.RowsShown(A, CreateRows(3)), .. ofB]));
    }

    [Fact]
    public void Rows_evicted_from_the_snapshot_do_not_count_as_divergent() =>
        Assert.Equal(0, CountDivergentKeys(bound: 2, [new WorldEvent.RowsShown(A, CreateRows(4)), new WorldEvent.RowsShown(B, CreateRows(5))]));

    private static ImmutableArray<ShownRow> CreateRows(int count) => [.. Enumerable.Range(1, count).Select(number => new ShownRow(
        Key.Of($"key-{number}"),
        VersionRules.For(VersionMode.Dotted).Put(SiblingSet.Empty, null, WriteContent.Text("milk"), false, new Dot(new VersionActor(A, 1), number), Instant.Zero)))];

    private static int CountDivergentKeys(int bound, WorldEvent[] events)
    {
        var entries = events.Select((what, index) => new LogEntry(index + 1, Instant.Zero, ((WorldEvent.OfLive)what).Node, 0, what));
        var snapshot = (ClusterSnapshot.Before([]) with { RowBound = bound }).Apply([.. entries]);
        var ring = HashRing.Build([new RingMember(A), new RingMember(B)], new RingOptions());
        return ClusterGauges.Of(snapshot, new Placement(ring, null, 0), 2).Divergent;
    }
}
