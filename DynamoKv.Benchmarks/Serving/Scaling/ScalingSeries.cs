namespace DynamoKv.Benchmarks.Serving.Scaling;

/// <summary>The rounds of one workload on one build and layout.</summary>
/// <param name="Build">The name of the build.</param>
/// <param name="Layout">The clusters, whose rates are added up.</param>
/// <param name="Rounds">The rounds, in the order in which they ran.</param>
/// <param name="Commits">The commits of all nodes during the rounds.</param>
/// <param name="Messages">The messages between the nodes during the rounds.</param>
public sealed record ScalingSeries(
    string Build, ScalingLayout Layout, IReadOnlyList<LoadRoundResult> Rounds, double Commits, double Messages)
{
    public const string TableHeader = """
        | Build | Nodes | Successful/s | Speedup | vs. split | p50, ms | p99, ms | Commits | Messages | Failed |
        |---|---|---|---|---|---|---|---|---|---|
        """;

    private IEnumerable<double> Rates => Rounds.Select(round => round.Throughput);

    /// <summary>
    /// Formats a row with two ratios of rates: the first build relative to this series, and this series relative to
    /// as many nodes of its build in separate clusters. Each ratio comes from rounds that ran close together.
    /// </summary>
    /// <exception cref="InvalidOperationException">A round has no successful operation.</exception>
    public string FormatRow(IReadOnlyList<ScalingSeries> all)
    {
        if (Rounds.Any(round => round.Succeeded == 0))
        {
            throw new InvalidOperationException(
                $"No request succeeded in a round on {Layout} nodes of {Build}. Lower --per-node, or warm up longer.");
        }

        var total = LoadRoundResult.Sum(Rounds);
        var first = all.First(series => series.Layout == Layout);
        var split = all.FirstOrDefault(
            series => series.Build == Build && series.Layout.IsSplit && series.Layout.Nodes == Layout.Nodes);
        return $"| {Build} | {Layout} | {Summarize(Rates, "N0")} | {first.CompareWith(this)} | {CompareWith(split)} "
            + $"| {total.GetLatencyMilliseconds(0.5):0.00} | {total.GetLatencyMilliseconds(0.99):0.00} "
            + $"| {Commits / total.Succeeded:0.000} | {Messages / total.Succeeded:0.000} | {total.Failed:N0} |";
    }

    private string CompareWith(ScalingSeries? baseline) => baseline is null || ReferenceEquals(baseline, this)
        ? ""
        : Summarize(Rates.Zip(baseline.Rates, (rate, baselineRate) => rate / baselineRate), "0.00");

    private static string Summarize(IEnumerable<double> values, string format)
    {
        var sorted = values.Order().ToList();
        return $"{Format(PairedRounds.GetMedian(sorted))} ({Format(sorted[0])} to {Format(sorted[^1])})";

        string Format(double value) => value.ToString(format, CultureInfo.InvariantCulture);
    }
}
