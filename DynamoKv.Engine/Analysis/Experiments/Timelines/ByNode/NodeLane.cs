namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>One metric of one node, or the highest values among several nodes.</summary>
/// <param name="Node">The node's name, or null for the lane of all other nodes.</param>
/// <param name="Place">The node's position in the cluster.</param>
internal sealed record NodeLane(string? Node, int Place, double?[] Intervals, double?[] Periods)
{
    public const int MaxLanes = 10;

    /// <summary>A run with more nodes keeps the intervals of only those that have a lane for some metric.</summary>
    public const int MaxDetailedNodes = 60;

    public int NodeCount { get; init; } = 1;

    public IReadOnlyList<NodeSpan> Spans { get; init; } = [];

    /// <summary>
    /// Returns a lane for each node. A large cluster has lanes for the nodes with faults, then for the highest, and
    /// then one for the rest.
    /// </summary>
    public static List<NodeLane> List(NodeTimeline run, MetricDefinition metric)
    {
        var places = Choose(run, metric);
        var lanes = places.ConvertAll(place => new NodeLane(
            run.Tracks[place].Node, place, run.ReadIntervals(run.Tracks[place].Intervals, metric),
            run.ReadPeriods(run.Tracks[place], metric))
        {
            Spans = run.Tracks[place].Spans ?? [],
        });
        var rest = run.Tracks.Where((_, place) => !places.Contains(place)).ToList();
        if (rest.Count > 0)
        {
            var intervals = rest.Select(track => track.Intervals).Append(run.OtherIntervals)
                .Select(packed => run.ReadIntervals(packed, metric));
            var periods = rest.Select(track => run.ReadPeriods(track, metric));
            lanes.Add(new NodeLane(null, -1, GetHighest(intervals), GetHighest(periods)) { NodeCount = rest.Count });
        }

        return lanes;
    }

    /// <summary>Limits the size of a large run without changing any of its lanes.</summary>
    public static NodeTimeline Compact(NodeTimeline run)
    {
        if (run.Tracks.Length <= MaxDetailedNodes)
        {
            return run;
        }

        var metrics = NodeMetricCatalog.All.RemoveAll(metric => !run.Has(metric));
        var kept = metrics.SelectMany(metric => Choose(run, metric)).ToHashSet();
        var dropped = run.Tracks.Where((_, place) => !kept.Contains(place)).ToList();
        var highest = metrics
            .Select(metric => GetHighest(dropped.Select(track => run.ReadIntervals(track.Intervals, metric)))).ToList();
        List<byte> packed = [];
        for (var interval = 0; interval < run.GetGrid().Count; interval++)
        {
            for (var column = 0; column < metrics.Length; column++)
            {
                PackedNodeValues.Append(packed, metrics[column], highest[column][interval]);
            }
        }

        var tracks = run.Tracks.Select(
            (track, place) => kept.Contains(place) ? track : new NodeTrack(track.Node, track.Periods));
        return run with { Tracks = [.. tracks], OtherIntervals = [.. packed] };
    }

    private static List<int> Choose(NodeTimeline run, MetricDefinition metric)
    {
        var places = Enumerable.Range(0, run.Tracks.Length);
        if (run.Tracks.Length > MaxLanes)
        {
            places = places.OrderBy(place => run.Tracks[place].Spans is null)
                .ThenByDescending(place => run.ReadPeriods(run.Tracks[place], metric).Max()).Take(MaxLanes - 1);
        }

        return [.. places];
    }

    private static double?[] GetHighest(IEnumerable<double?[]> series) => series.Aggregate((highest, values) =>
    {
        for (var index = 0; index < highest.Length; index++)
        {
            highest[index] = highest[index] is null || values[index] > highest[index] ? values[index] : highest[index];
        }

        return highest;
    });
}
