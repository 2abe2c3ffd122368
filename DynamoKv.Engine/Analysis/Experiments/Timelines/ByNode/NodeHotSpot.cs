namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>How far the highest nodes stood out from the median node, in every run of a cell.</summary>
/// <remarks>
/// A node stands out if it has at least 1.5 times the median, and no other node comes within 20% of it.
/// </remarks>
/// <param name="Nodes">
/// The nodes that stood out in every run, in name order. Empty if another node was ever about as high as one of them.
/// </param>
/// <param name="Moves">True if no node stood out in every run.</param>
/// <param name="IsRatio">False if a median was negligible, in which case the range is that of the values.</param>
internal sealed record NodeHotSpot(ImmutableArray<string> Nodes, bool Moves, bool IsRatio, double Low, double High)
{
    /// <summary>With fewer runs, a node often stands out by chance.</summary>
    public const int MinRuns = 3;

    private const double MinRatio = 1.5;
    private const double MinLead = 1.2;
    private const double MaxRatio = 100;
    private const double Tolerance = 1e-9;

    /// <summary>Compares the nodes in each run's <see cref="NodeTimeline.GetComparedPeriod"/>.</summary>
    public static NodeHotSpot? Find(IEnumerable<NodeTimeline> runs, MetricDefinition metric) =>
        Find(runs.Select(run => run.Tracks.Select(
            track => (track.Node, run.ReadPeriods(track, metric)[run.GetComparedPeriod()]))));

    /// <summary>Returns null unless a node stands out in every run. Nodes without a value are ignored.</summary>
    public static NodeHotSpot? Find(IEnumerable<IEnumerable<(string Node, double? Value)>> runs)
    {
        var all = runs.Select(run => new Run(
            run.Where(one => one.Value is not null).ToDictionary(one => one.Node, one => one.Value.GetValueOrDefault()))).ToList();
        if (all.Count == 0 || !all.TrueForAll(run => run.Values.Keys.Any(run.StandsOut)))
        {
            return null;
        }

        var constant = all[0].Values.Keys.Where(node => all.TrueForAll(run => run.StandsOut(node))).ToList();
        var named = constant.OrderBy(node => all.Sum(run => run.Values[node])).ToList();
        while (named.Count > 0 && !all.TrueForAll(run => run.Leads(named)))
        {
            named.RemoveAt(0);
        }

        var peaks = all.SelectMany(
            run => named.Count == 0 ? [run.Values.Values.Max()] : named.Select(node => run.Values[node]),
            (run, value) => (Value: value, run.Median)).ToList();
        var isRatio = peaks.TrueForAll(peak => peak.Value <= MaxRatio * peak.Median);
        var amounts = peaks.ConvertAll(peak => isRatio ? peak.Value / peak.Median : peak.Value);
        return new NodeHotSpot(
            [.. named.Order(StringComparer.Ordinal)], constant.Count == 0, isRatio, amounts.Min(), amounts.Max());
    }

    private sealed record Run(Dictionary<string, double> Values)
    {
        public double Median { get; } = Values.Values.Order().ToList() is [_, ..] sorted
            ? (sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2
            : 0;

        public bool StandsOut(string node) =>
            Values.GetValueOrDefault(node) is > 0 and var value && value + Tolerance >= MinRatio * Median;

        public bool Leads(List<string> nodes) => nodes.Min(node => Values[node])
            >= MinLead * Values.ExceptBy(nodes, one => one.Key).Select(one => one.Value).DefaultIfEmpty().Max();
    }
}
