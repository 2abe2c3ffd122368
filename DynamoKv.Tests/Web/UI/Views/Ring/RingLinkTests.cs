using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;
using static DynamoKv.Tests.UI.Views.Ring.PaintedShapes;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Checks the ring's links against the simulated network, for partitions that are not clean.</summary>
public sealed class RingLinkTests
{
    private static readonly Extent[] Sizes = [new(1180, 490), new(600, 516), new(350, 420)];

    [Theory]
    [InlineData(5)]
    [SlowData(12)]
    [SlowData(50)]
    public void A_one_way_partition_is_labeled_with_its_blocked_direction(int count) => Assert.All(
        PaintAndCheck(count, UncleanFaults.OneWay),
        picture => Assert.Equal("1 to 2 is blocked", Assert.Single(Find(picture, "side-link")).Children[^1].Content));

    [Theory]
    [InlineData(5)]
    [SlowData(12)]
    [SlowData(50)]
    public void An_overlapping_partition_names_only_the_sides_that_cannot_reach_each_other(int count) => Assert.All(
        PaintAndCheck(count, UncleanFaults.Overlapping),
        picture => Assert.Equal("1 and 3: partition", Assert.Single(Find(picture, "side-link")).Children[^1].Content));

    [Theory]
    [InlineData(5, 4)]
    [SlowData(13, 12)]
    [SlowData(14, 0)]
    [SlowData(50, 0)]
    public void With_more_than_four_sides_at_most_a_dozen_cuts_are_drawn(int count, int links) => Assert.All(
        PaintAndCheck(count, UncleanFaults.Chain),
        picture => Assert.Equal(links, Find(picture, "is-one-way").Count()));

    private static List<Drawing> PaintAndCheck(int count, Func<ImmutableArray<NodeId>, FaultAction[]> createFaults)
    {
        var scenario = DemoScenario.Create(1) with { Workload = null, Timeline = [] };
        var extra = Enumerable.Range(6, count - 5).Select(number => new RingMember(new NodeId($"n{number:00}"), 8));
        scenario = scenario with { Members = [.. scenario.Members, .. extra] };
        using var run = new SimulationRun(scenario, new MemoryStoreFactory());
        run.RunUntil(run.Now + TimeSpan.FromMilliseconds(100));
        foreach (var fault in createFaults([.. run.Nodes.Order()]))
        {
            run.Apply(fault);
        }

        run.RunUntil(run.Now + TimeSpan.FromMilliseconds(40));
        var snapshot = ClusterSnapshot.Before(run.Nodes).Apply([.. run.Log]);
        var placement = run.PlacementAt(snapshot.EventNumber);
        var scene = RingLayout.Create(placement, snapshot, Key.Of("cart"), 3);
        List<Drawing> pictures = [];
        foreach (var size in Sizes)
        {
            var frame = new RingPacker(scene, new RingInsets(scene, placement.Current, Selection.None)).Pack(size);
            var picture = new RingPainter(scene, placement.Current, frame, Selection.None).Paint();
            ProblemAssert.None(FindTextProblems(picture, frame.Size));
            PaintedNetwork.Check(run, scene, frame, picture, departed: []);
            pictures.Add(picture);
        }

        return pictures;
    }
}
