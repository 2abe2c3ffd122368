namespace DynamoKv.Benchmarks.Serving.Cpu;

/// <summary>The rounds of one workload and load on one cluster.</summary>
/// <param name="Build">The name of the cluster's build.</param>
/// <param name="Nodes">The size of the cluster.</param>
/// <param name="Rounds">The rounds, each with its CPU time.</param>
/// <param name="Commits">The commits of all nodes during the rounds.</param>
/// <param name="Messages">The messages between the nodes during the rounds.</param>
public sealed record CpuSeries(
    string Build, int Nodes, IReadOnlyList<LoadRoundResult> Rounds, double Commits, double Messages)
{
    public const string TableHeader = """
        | Build | Nodes | Successful/s | CPU time, us | vs. first size | vs. this build | Commits | Messages | Failed |
        |---|---|---|---|---|---|---|---|---|
        """;

    private IEnumerable<double> Costs => Rounds.Select(round => 1e6 * round.CpuSeconds!.Value / round.Succeeded);

    /// <summary>
    /// Formats a row that compares the CPU time with the first series of the same build, and with the first series of
    /// the same size. Each ratio comes from rounds with the same index, which ran close together.
    /// </summary>
    /// <exception cref="InvalidOperationException">A round has no successful operation.</exception>
    public string FormatRow(IReadOnlyList<CpuSeries> all)
    {
        if (Rounds.Any(round => round.Succeeded == 0))
        {
            throw new InvalidOperationException(
                $"No request succeeded in a round on {Nodes} nodes of {Build}. Lower --per-node, or warm up longer.");
        }

        var total = LoadRoundResult.Sum(Rounds);
        return $"| {Build} | {Nodes} | {Summarize(Rounds.Select(round => round.Throughput), "N0")} "
            + $"| {Summarize(Costs, "0.0")} | {CompareWith(all.First(series => series.Build == Build))} "
            + $"| {CompareWith(all.First(series => series.Nodes == Nodes))} "
            + $"| {Commits / total.Succeeded:0.000} | {Messages / total.Succeeded:0.000} | {total.Failed:N0} |";
    }

    private string CompareWith(CpuSeries baseline) => ReferenceEquals(baseline, this)
        ? ""
        : Summarize(Costs.Zip(baseline.Costs, (cost, baselineCost) => cost / baselineCost), "0.00");

    private static string Summarize(IEnumerable<double> values, string format)
    {
        var sorted = values.Order().ToList();
        return $"{Format(PairedRounds.GetMedian(sorted))} ({Format(sorted[0])} to {Format(sorted[^1])})";

        string Format(double value) => value.ToString(format, CultureInfo.InvariantCulture);
    }
}
