using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Builds the report of a sweep from its completed runs, whichever command executed them.</summary>
internal static class SweepReportBuilder
{
    /// <param name="cells">The cells in sweep order, each with its completed runs in seed order.</param>
    /// <param name="seeds">The seeds that each cell is meant to run, in order. Must not be empty.</param>
    /// <param name="plottedMetrics">The identifiers of the metrics to plot.</param>
    /// <param name="getPool">Returns a cell's pool if the runs no longer have their histograms and timelines.</param>
    public static ExperimentReport Build(
        IReadOnlyList<(SweepCell Cell, (ulong Seed, SweepRun Run)[] Runs)> cells, IReadOnlyList<ulong> seeds,
        IEnumerable<string> plottedMetrics, Func<SweepCell, CellPool>? getPool = null)
    {
        ImmutableArray<SweepCellReport> reports =
            [.. cells.Select(one => BuildCell(one.Cell, one.Runs, getPool?.Invoke(one.Cell)))];
        var runs = cells.SelectMany(one => one.Runs.Select(run => (one.Cell.Label, run.Run))).ToArray();

        var charts = cells.SelectMany(one => one.Cell.File.Charts).Distinct().ToList();

        // A sweep can vary what an assertion measures.
        string? Describe(string metric) =>
            cells.Select(one => AssertionMetrics.Describe(one.Cell.File, metric)).Distinct().ToList() is [var only] ? only : null;

        return new ExperimentReport
        {
            Rows = [.. cells.Select(one => SweepVerdicts.CreateRow(one.Cell.Title, one.Runs, seeds.Count))],
            Plots =
            [
                .. SweepPlots.CreateAll(reports, runs),
                .. plottedMetrics.Union(charts).Select(metric => SweepFigurePlot.Of(reports, metric, Describe(metric))).OfType<Plot>(),
                .. TimelinePlots.CreateAll(reports, charts),
            ],
            Cells = reports,
            Seeds = seeds.Count == 1 ? $"{seeds[0]}" : $"{seeds[0]} to {seeds[^1]}",
            Done = runs.Length,
            Parts = cells.Count * seeds.Count,
        };
    }

    /// <param name="cell">The cell that was run, or null if its scenario file is missing.</param>
    public static SweepCellReport BuildCell(SweepCell? cell, (ulong Seed, SweepRun Run)[] runs, CellPool? pool = null)
    {
        pool ??= CellPool.Create(runs.Select(one => one.Run));
        var values = cell?.Values ?? [];
        return new(values, runs.Length, runs.Count(one => one.Run.AsExpected == true), SweepMetrics.Aggregate(runs, pool))
        {
            Timeline = pool.Timeline,
            Impact = cell is null ? null : new ImpactRow(cell, pool.EstimateImpact()),
            Warnings = ModelWarnings.Combine([.. runs.Select(one => one.Run)]),
            IsAsserted = SweepVerdicts.HasAssertions(runs.Select(one => one.Run)),
            TellingSeed = runs.Length == 0
                ? null
                : runs.MinBy(one => one.Run.AsExpected switch { false => 0, null => 1, true => 2 }).Seed,
            Verdicts = [.. runs.SelectMany(one => one.Run.Verdicts.Select(verdict => new CellVerdict(
                one.Seed, verdict.Id, verdict.Kind, verdict.Outcome == "fail", verdict.AsExpected == false, verdict.Metric)
            {
                IsMeasurement = verdict.IsMeasurement,
            }))],
        };
    }
}
