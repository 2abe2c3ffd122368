using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>The baselines that a page adds to finished results. Only rows with a cell that needs one get one.</summary>
internal sealed class PreviewBaselines
{
    private readonly SweepResults _results;
    private readonly ImmutableArray<BaselinePlan> _plans;

    // The rows that have a scenario to run, in the order of the cells of Runs.
    private readonly ImmutableArray<int> _simulatedRows;

    /// <param name="refusal">The reason why no baseline may be simulated, or null.</param>
    public PreviewBaselines(SweepResults results, string? refusal = null)
    {
        _results = results;
        _plans =
        [
            .. results.Cells.Select(Plan)
                .Select(plan => plan.File is null || refusal is null ? plan : new BaselinePlan(File: null, refusal)),
        ];
        _simulatedRows = [.. Enumerable.Range(0, _plans.Length).Where(row => _plans[row].File is not null)];
        Runs = new PreviewRunSet(results.File, [.. _plans.Select(plan => plan.File).OfType<ScenarioFile>()]);
    }

    public PreviewRunSet Runs { get; }

    public static BaselinePlan Plan(CellResults cell) =>
        cell.Report.Impact!.Values.Any(value => value.NeedsBaseline)
            ? BaselinePlan.Create(cell.Cell.File)
            : BaselinePlan.None;

    /// <summary>Returns the results with their baselines, or null while runs are missing.</summary>
    public SweepResults? TryComplete() => Runs.MissingRuns.Any() ? null : _results with
    {
        Cells = [.. _results.Cells.Select((cell, row) => cell with { Report = Pool(row).AddTo(cell.Report) })],
    };

    private CellBaseline Pool(int row)
    {
        if (_plans[row].File is null)
        {
            return CellBaseline.Omit(_plans[row].Omission);
        }

        if (Runs.Failure is { } failure)
        {
            return CellBaseline.Omit($"The runs without faults did not finish. {failure}");
        }

        var runs = Runs.GetRuns(_simulatedRows.IndexOf(row), _results.File.Repeat);
        return CellBaseline.Pool(runs.Select(one => (one.Run.Impact!, one.Run.Timeline!)));
    }
}
