using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using MudBlazor;

namespace DynamoKv.Web.UI.Experiments;

/// <summary>Shows the cells of a parameter sweep as a heat map and compares two cells seed by seed.</summary>
public sealed partial class SweepPage
{
    private ImmutableArray<SweepCellReport> _cells = [];
    private ImmutableArray<string> _metricNames = [];
    private SweepGrid? _grid;
    private string _selectedMetric = "";
    private string _experimentName = "";
    private int _firstCellIndex;
    private int _secondCellIndex;

    [Inject]
    private AuthorizedRunRegistry Registry { get; set; } = null!;

    [Inject]
    private PageRunTracker Runs { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private ISnackbar Snackbar { get; set; } = null!;

    [Parameter]
    public long Id { get; set; }

    /// <inheritdoc/>
    protected override void Load()
    {
        var stored = Scheduler?.Find(Id);
        _experimentName = stored?.Name ?? "";
        _cells = stored is null ? [] : Scheduler!.BuildReport(stored)?.Cells ?? [];
        _metricNames = [.. _cells.SelectMany(cell => cell.Figures.Select(metric => metric.Name)).Distinct()];
        _selectedMetric = _metricNames.Contains(_selectedMetric) ? _selectedMetric : _metricNames.FirstOrDefault("");
        _secondCellIndex = _secondCellIndex == 0 && _cells.Length > 1 ? 1 : _secondCellIndex;
        _grid = _metricNames.IsEmpty ? null : SweepGrid.Create(_cells, _selectedMetric);
    }

    /// <summary>Opens a new run for a sweep cell, using its most informative seed.</summary>
    private void OpenCellRun(SweepCellReport cell)
    {
        var file = ((SweepExperiment)Scheduler!.GetExperiment(Scheduler.Find(Id)!)!).SweptCells[_cells.IndexOf(cell)].File;
        if (UserFacingErrors.Capture(() => Navigation.NavigateTo(TextTemplate.Format("lab/{0}", Runs.Open(() => Registry.Create(file, cell.TellingSeed)).Name))) is { } problem)
        {
            Snackbar.Add(problem, Severity.Warning);
        }
    }

    private void SelectMetric(string name)
    {
        _selectedMetric = name;
        _grid = SweepGrid.Create(_cells, _selectedMetric);
    }

    private static string FormatTitle(SweepCellReport cell) => cell.Title.Length == 0 ? "–" : cell.Title;

    private static string FormatSignificance(PairedComparison pair) =>
        pair.IsApart switch { true => ExperimentText.SignificantYes, false => ExperimentText.SignificantNo, null => ExperimentText.SignificantUnknown };
}
