using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Groups the runs of a results folder by scenario and sweep cell, in sweep order.</summary>
internal sealed class RunSweeps
{
    private readonly Dictionary<(string Scenario, string Cell), (SweptColumns Columns, ImmutableArray<(string Path, string Value)> Values)> _parametersByCell = [];
    private readonly Dictionary<(string Scenario, string Cell), int> _cellOrder = [];
    private readonly Dictionary<(string Scenario, string Cell), SweepCellReport> _reportsByCell = [];
    private readonly PooledRuns _pooled;

    /// <summary>The scenarios that have runs, sorted by name. Each report covers the cells that have runs.</summary>
    public ImmutableArray<(ScenarioFile File, ExperimentReport Report)> Reports { get; }

    /// <summary>The name and cells of each scenario in <see cref="Reports"/>.</summary>
    public ImmutableArray<(string Scenario, ImmutableArray<SweepCellReport> Cells)> Sweeps =>
        [.. Reports.Select(one => (one.File.Name, one.Report.Cells))];

    /// <summary>The rows of the impact tables. A cell with real runs has two: its simulation and its runs.</summary>
    public ImmutableArray<(string Scenario, ImmutableArray<SweepCellReport> Cells)> ImpactRows =>
        IsReal ? [.. Reports.Select(one => (one.File.Name, PairCells(one.File, one.Report)))] : Sweeps;

    public bool IsReal => Records.FirstOrDefault()?.Real is not null;

    /// <summary>The impact table and conclusion of each scenario that has a workload.</summary>
    public ImmutableArray<(string Scenario, Conclusion Conclusion)> Conclude() =>
    [
        .. from one in Reports
           let conclusion = Conclude(one.File, one.Report)
           where conclusion is not null
           select (one.File.Name, conclusion),
    ];

    /// <summary>Names the clients and the protocol that a scenario's runs used.</summary>
    public string DescribeAssumptions(string scenario) =>
        string.Join(' ', RunAssumptions.Describe(Reports.First(one => one.File.Name == scenario).Report, IsReal));

    /// <summary>The column names for the swept parameters of all scenarios.</summary>
    public ImmutableArray<string> Columns { get; }

    public IReadOnlyCollection<RunRecord> Records => _pooled.Records;

    /// <param name="baselines">The runs without faults, or null if none were requested.</param>
    public RunSweeps(
        IEnumerable<ScenarioFile> scenarios, PooledRuns pooled, BaselineStore? baselines = null,
        params string[] plottedMetrics)
    {
        _pooled = pooled;
        var runs = Records.OrderBy(record => record.Seed)
            .ToLookup(record => (record.Scenario, record.Cell), record => (record.Seed, Run: record.ToSweepRun()));
        var reports = ImmutableArray.CreateBuilder<(ScenarioFile, ExperimentReport)>();
        foreach (var file in scenarios.OrderBy(file => file.Name, StringComparer.Ordinal))
        {
            var cells = SweepCells.Of(file);
            var columns = SweptColumns.Of([.. cells.Select(cell => cell.Values)]);
            foreach (var cell in cells)
            {
                _parametersByCell[(file.Name, cell.Title)] = (columns, cell.Values);
                _cellOrder[(file.Name, cell.Title)] = _cellOrder.Count;
            }

            var completed = cells.Select(cell => (Cell: cell, Runs: runs[(file.Name, cell.Title)].ToArray()))
                .Where(one => one.Runs.Length > 0).ToArray();
            if (completed.Length == 0)
            {
                continue;
            }

            ulong[] seeds = [.. completed.SelectMany(one => one.Runs).Select(run => run.Seed).Distinct().Order()];
            var report = SweepReportBuilder.Build(
                completed, seeds, plottedMetrics, cell => pooled.GetPool(file.Name, cell.Title));
            if (baselines is not null)
            {
                var faults = FaultPeriod.Plan(cells);
                var pools = completed.Select(
                    one => baselines.Pool(one.Cell.File, one.Runs.Select(run => run.Seed), faults));
                report = report with { Cells = [.. pools.Zip(report.Cells, (baseline, cell) => baseline.AddTo(cell))] };
            }

            reports.Add((file, report));
            foreach (var (one, cell) in completed.Zip(report.Cells))
            {
                _reportsByCell[(file.Name, one.Cell.Title)] = cell;
            }
        }

        Reports = reports.ToImmutable();
        Columns = [.. _parametersByCell.Values.SelectMany(one => one.Columns.Names).Distinct().Order(StringComparer.Ordinal)];
    }

    public static RunSweeps FromFolder(string folder, PooledRuns runs, params string[] plottedMetrics) => new(
        ScenarioSource.ReadAll(folder).Select(source => source.File), runs, BaselineStore.Read(folder),
        plottedMetrics);

    /// <summary>Returns the aggregated results of a cell's runs, even if their scenario file is missing.</summary>
    public SweepCellReport GetCell(IGrouping<(string Scenario, string Cell), RunRecord> runs) =>
        _reportsByCell.GetValueOrDefault(runs.Key)
        ?? SweepReportBuilder.BuildCell(
            cell: null, [.. runs.Select(run => (run.Seed, run.ToSweepRun()))], _pooled.GetPool(runs.Key.Scenario, runs.Key.Cell));

    /// <summary>Returns the display name of a run's cell, or an empty string if nothing is swept.</summary>
    public string GetLabel(RunRecord record) =>
        _reportsByCell.GetValueOrDefault((record.Scenario, record.Cell))?.Label ?? record.Cell;

    /// <summary>Sorts runs by scenario, cell and seed. Cells keep their sweep order, so 2 s precedes 10 s.</summary>
    public IOrderedEnumerable<RunRecord> Sort(IEnumerable<RunRecord> records) => records
        .OrderBy(record => record.Scenario, StringComparer.Ordinal)
        .ThenBy(record => _cellOrder.GetValueOrDefault((record.Scenario, record.Cell), int.MaxValue))
        .ThenBy(record => record.Cell, StringComparer.Ordinal)
        .ThenBy(record => record.Seed);

    /// <summary>Returns a run's value for each column, or "" if its scenario does not vary that parameter.</summary>
    public IEnumerable<string> GetColumnValues(RunRecord record)
    {
        var (columns, values) = _parametersByCell.GetValueOrDefault((record.Scenario, record.Cell));
        var texts = columns?.TextsOf(values) ?? [];
        return Columns.Select(name => columns?.Names.IndexOf(name) is { } column and >= 0 ? texts[column] : "");
    }

    private Conclusion? Conclude(ScenarioFile file, ExperimentReport report)
    {
        var hasAllCells = report.Cells.Length == file.Sweep.Aggregate(1, (count, axis) => count * axis.Values.Length);
        return IsReal
            ? PairedConclusion.Create(PairCells(file, report), hasAllCells && report.Done >= report.Parts)
            : Conclusion.Create(report, hasAllCells);
    }

    private ImmutableArray<SweepCellReport> PairCells(ScenarioFile file, ExperimentReport report) =>
        [.. report.Cells.SelectMany(cell => _pooled.GetPairedPool(file.Name, cell.Title).Estimate(cell.Impact!.Cell))];
}
