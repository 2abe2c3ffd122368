using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Tests.Experiments.Timelines.ByNode;

/// <summary>Tests which nodes of a cluster get a lane. Node i holds i hints, and the first node has a fault.</summary>
public sealed class NodeLaneTests
{
    [Fact]
    public void Ten_nodes_keep_their_order() =>
        Assert.Equal(Enumerable.Range(0, 10), List(Create(10)).Select(lane => lane.Place));

    [Fact]
    public void A_large_cluster_shows_the_faults_then_the_highest_then_the_maximum_of_the_rest()
    {
        var lanes = List(Create(50));

        Assert.Equal([0, 49, 48, 47, 46, 45, 44, 43, 42], lanes.SkipLast(1).Select(lane => lane.Place));
        Assert.True(lanes[^1] is { Node: null, NodeCount: 41, Intervals: [41.0], Periods: [41.0] });
    }

    [Fact]
    public void A_very_large_run_stores_only_the_intervals_that_its_lanes_need()
    {
        var full = Create(200);

        var compact = NodeLane.Compact(full);

        Assert.Equal(NodeLane.MaxLanes - 1, compact.Tracks.Count(track => track.Intervals is not null));
        Assert.Equal(List(full).Select(Describe), List(compact).Select(Describe));

        static (string?, double?, double?) Describe(NodeLane lane) => (lane.Node, lane.Intervals[0], lane.Periods[0]);
    }

    private static List<NodeLane> List(NodeTimeline run) => NodeLane.List(run, NodeMetricCatalog.Hints);

    private static NodeTimeline Create(int nodes) => new(
        Seed: 1, [NodeMetricCatalog.Hints.Word], Length: 10, Width: 10, [new NodePeriod(RunPeriod.During, 0, 10)],
        [.. Enumerable.Range(0, nodes).Select(CreateTrack)]);

    private static NodeTrack CreateTrack(int place)
    {
        List<byte> packed = [];
        PackedNodeValues.Append(packed, NodeMetricCatalog.Hints, place);
        return new NodeTrack(FormattableString.Invariant($"n{place}"), [.. packed])
        {
            Intervals = [.. packed],
            Spans = place == 0 ? [new NodeSpan(NodeSpanKind.Fault, 0, 10)] : null,
        };
    }
}
