using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Reproduces table 4 of the probabilistically bounded staleness (PBS) paper: read freshness and latency for four
/// latency models and six quorum configurations.
/// </summary>
/// <param name="trials">The number of writes per table cell. Each key is read four times, at different delays.</param>
internal sealed class BoundedStaleness(int trials) : PublishedExperiment
{
    private const int TrialsPerPart = 2000;
    private const int ModelTrialsPerMeasuredTrial = 10;
    private const int GridPoints = 40;

    // Cached because the calculation takes half a second and is needed for every progress report.
    private static readonly Lazy<Dictionary<PublishedCell, (double Reads, double Writes)>> ExactLatencies = new(() => PublishedTable.Cells.ToDictionary(
        cell => cell,
        cell => (ExactLatency.OfReads(cell.Set, 3, cell.R, TailLatencyComparison.TargetQuantile), ExactLatency.OfWrites(cell.Set, 3, cell.W, TailLatencyComparison.TargetQuantile))));

    /// <inheritdoc/>
    public override string Name => "pbs-table-4";

    /// <inheritdoc/>
    public override string Title => "Probabilistically bounded staleness (PBS)";

    /// <inheritdoc/>
    public override string Claim =>
        "With partial quorums, reads usually return the latest value soon after a write. For N = 3, this experiment measures "
        + "99.9th percentile read and write latency, and the fraction of fresh reads at fixed times after a write.";

    /// <inheritdoc/>
    public override string Source =>
        "Bailis et al., \"Probabilistically Bounded Staleness for Practical Partial Quorums\", VLDB 2012, table 4. "
        + "The reference fractions for R = W = 1 come from an independent simulation of 10 million trials";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        PublishedTable.Cells.SelectMany((cell, index) => Cut(FormatCaseName(cell), 1 + (1000 * (ulong)index), trials, TrialsPerPart));

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var cell = PublishedTable.Cells.Single(cell => FormatCaseName(cell) == part.Case);
        var times = FreshnessTimes.GetTimes(cell.Set);
        var result = StalenessExperiment.Measure(CreatePlan(cell, part, times), new MemoryStoreFactory(), stop);
        for (var point = 0; point < times.Length; point++)
        {
            figures.Count(GetMeasuredMetricName(cell, times[point]), result.Fresh[point]);
        }

        figures.Add($"{part.Case} read", Tail.Of(result.Reads.AsSpan(), GetTailSampleCount(trials * times.Length)));
        figures.Add($"{part.Case} write", Tail.Of(result.Writes.AsSpan(), GetTailSampleCount(trials)));
        MeasureModel(cell, part, figures);
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures)
    {
        foreach (var cell in PublishedTable.Cells)
        {
            foreach (var time in FreshnessTimes.GetTimes(cell.Set))
            {
                var (label, measured) = ($"{FormatCaseName(cell)}: fraction of fresh reads after {FormatDecimal(time, 4)} ms",
                    figures.Share(GetMeasuredMetricName(cell, time)));
                yield return FreshnessTimes.FindReferenceFraction(cell, time) is { } known
                    ? ResultRowBuilder.CompareProportion(label, null, known, measured)
                    : ResultRowBuilder.CompareProportion(label, figures.Share(GetModelMetricName(cell, time)), measured);
            }

            var (reads, writes) = ExactLatencies.Value[cell];
            yield return TailLatencyComparison.Compare($"{FormatCaseName(cell)}: p99.9 read latency (ms)", cell.Read, reads, figures.TailOf($"{FormatCaseName(cell)} read"));
            yield return TailLatencyComparison.Compare($"{FormatCaseName(cell)}: p99.9 write latency (ms)", cell.Write, writes, figures.TailOf($"{FormatCaseName(cell)} write"));
        }
    }

    /// <inheritdoc/>
    protected override string Summary(ImmutableArray<ResultRow> rows) =>
        TailLatencyComparison.Summarize([.. rows.Where(row => row.Published.Length > 0)]);

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures) => LatencySet.Published.Select(set => new Plot
    {
        Title = $"Predicted and measured fraction of fresh reads with {set.Name} latencies",
        XLabel = "Time since the write was acknowledged (ms)",
        YLabel = "Fraction of fresh reads",
        Lines = [.. PublishedTable.Cells.Where(cell => cell.Set == set && cell.R + cell.W <= 3).SelectMany(cell => BuildPlotLines(cell, figures))],
    });

    private static IEnumerable<PlotLine> BuildPlotLines(PublishedCell cell, ExperimentMetrics figures) => FreshnessPlotLines.Create(
        $"R={cell.R} W={cell.W}",
        GetPlotTimes(cell).Select(time => (time, figures.Share(GetModelMetricName(cell, time)))),
        FreshnessTimes.GetTimes(cell.Set).Select(time => (time, figures.Share(GetMeasuredMetricName(cell, time)))));

    private static void MeasureModel(PublishedCell cell, ExperimentPart part, ExperimentMetrics figures)
    {
        var random = new DeterministicRandom(part.Seed).Stream("model");
        var model = WarsModel.Simulate(cell.Set, 3, cell.R, cell.W, ModelTrialsPerMeasuredTrial * part.Trials, random);
        foreach (var time in GetPlotTimes(cell).Concat(FreshnessTimes.GetTimes(cell.Set)).Distinct())
        {
            figures.Count(GetModelMetricName(cell, time), model.FreshAfter(time));
        }
    }

    private static IEnumerable<double> GetPlotTimes(PublishedCell cell) =>
        Enumerable.Range(0, GridPoints + 1).Select(step => FreshnessTimes.GetTimes(cell.Set)[^1] * step / GridPoints);

    private static StalenessPlan CreatePlan(PublishedCell cell, ExperimentPart part, ImmutableArray<double> times)
    {
        var quorum = new Quorum(3, cell.R, cell.W);
        return new StalenessPlan
        {
            Scenario = cell.Set.Remote > 0
                ? StalenessPlan.ManySites(quorum, cell.Set, part.Seed)
                : StalenessPlan.ModelCluster(quorum, new NetworkOptions { Legs = cell.Set.ToLegs() }, part.Seed),
            DrawsSites = cell.Set.Remote > 0,
            Trials = part.Trials,
            ReadAfter = [.. times.Select(TimeSpan.FromMilliseconds)],
        };
    }

    private static int GetTailSampleCount(int count) => (int)Math.Ceiling(count * (1 - TailLatencyComparison.TargetQuantile) * 1.5) + 16;

    private static string FormatCaseName(PublishedCell cell) => $"{cell.Set.Name} R={cell.R} W={cell.W}";

    private static string GetMeasuredMetricName(PublishedCell cell, double time) =>
        $"{FormatCaseName(cell)} fresh {FormatDecimal(time, 4)}";

    private static string GetModelMetricName(PublishedCell cell, double time) =>
        $"{FormatCaseName(cell)} model {FormatDecimal(time, 4)}";
}
