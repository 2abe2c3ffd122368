namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>How far the highest node stood out from the median node, in every run of a cell.</summary>
/// <param name="Node">The node, or null unless one and the same node was the highest in every run.</param>
/// <param name="Moves">True if no node had the highest value in every run, even in a tie.</param>
/// <param name="IsRatio">False if a median was negligible, in which case the range is that of the values.</param>
internal sealed record NodeHotSpot(string? Node, bool Moves, bool IsRatio, double Low, double High)
{
    /// <summary>With fewer runs, a node often stands out by chance.</summary>
    public const int MinRuns = 3;

    private const double MinRatio = 1.5;
    private const double MaxRatio = 100;
    private const double Tolerance = 1e-9;

    /// <summary>Compares the nodes in each run's <see cref="NodeTimeline.GetComparedPeriod"/>.</summary>
    public static NodeHotSpot? Find(IEnumerable<NodeTimeline> runs, MetricDefinition metric) =>
        Find(runs.Select(run => run.Tracks.Select(
            track => (track.Node, run.ReadPeriods(track, metric)[run.GetComparedPeriod()]))));

    /// <summary>Returns null unless a node stands out in every run. Nodes without a value are ignored.</summary>
    public static NodeHotSpot? Find(IEnumerable<IEnumerable<(string Node, double? Value)>> runs)
    {
        List<(double Highest, double Median, List<string> Leaders)> peaks = [];
        foreach (var run in runs)
        {
            var nodes = run.Where(one => one.Value is not null)
                .Select(one => (one.Node, Value: one.Value.GetValueOrDefault())).OrderBy(one => one.Value).ToList();
            if (nodes is not [.., { Value: > 0 and var highest }])
            {
                return null;
            }

            var median = (nodes[(nodes.Count - 1) / 2].Value + nodes[nodes.Count / 2].Value) / 2;
            if (highest + Tolerance < MinRatio * median)
            {
                return null;
            }

            peaks.Add((highest, median, nodes.FindAll(one => one.Value >= highest).ConvertAll(one => one.Node)));
        }

        if (peaks.Count == 0)
        {
            return null;
        }

        var constant = peaks[0].Leaders.FindAll(node => peaks.TrueForAll(peak => peak.Leaders.Contains(node)));
        var isNamed = constant.Count == 1 && peaks.TrueForAll(peak => peak.Leaders.Count == 1);
        var isRatio = peaks.TrueForAll(peak => peak.Highest <= MaxRatio * peak.Median);
        var amounts = peaks.ConvertAll(peak => isRatio ? peak.Highest / peak.Median : peak.Highest);
        return new NodeHotSpot(
            isNamed ? constant[0] : null, constant.Count == 0, isRatio, amounts.Min(), amounts.Max());
    }
}
