using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.UI.Experiments.Page.Results;

namespace DynamoKv.Web.UI.Experiments.Page;

/// <summary>
/// Follows the results of a page's scenario, which are either computed for the page or read from a saved experiment.
/// The previous results remain until new ones arrive. Not thread-safe.
/// </summary>
/// <param name="onChanged">Called on any thread when <see cref="Update"/> may find new results.</param>
internal sealed class ExperimentResultSource(ExperimentPreviews previews, ExperimentScheduler? scheduler, Action onChanged)
    : IDisposable
{
    private ExperimentPreview? _preview;
    private long? _storedId;
    private SweepResults? _current; // The latest results of the current scenario.

    public ExperimentOutcome? Outcome { get; private set; }

    /// <summary>True if <see cref="Outcome"/> belongs to an earlier version of the scenario.</summary>
    public bool IsOutdated => Outcome is null || !ReferenceEquals(Outcome.Results, _current);

    /// <summary>The rows that the user has selected to draw. Empty for the suggested ones.</summary>
    public ImmutableArray<int> SelectedRows { get; private set; } = [];

    /// <summary>The saved experiment that is shown, or null if the results are computed for the page.</summary>
    public StoredExperiment? Stored { get; private set; }

    public string? Problem => _preview?.Problem ?? Stored?.Message;

    public bool IsRunning => _preview is { IsComplete: false, Problem: null } || Stored is { IsOver: false };

    public void Compute(ScenarioFile file)
    {
        var next = previews.Open(file, onChanged); // Open first, so that the runs that both need continue.
        Dispose();
        _preview = next;
        Update();
    }

    /// <summary>Shows the results of a saved experiment, or computes the file's results if the ID is null.</summary>
    public void Show(ScenarioFile file, long? storedId)
    {
        if (storedId is not { } id)
        {
            Compute(file);
            return;
        }

        Dispose();
        _storedId = id;
        scheduler!.Changed += onChanged;
        Update();
    }

    public void SelectRows(ImmutableArray<int> rows)
    {
        SelectedRows = rows;
        Outcome = Outcome is null ? null : new ExperimentOutcome(Outcome.Results, rows);
    }

    public void Update()
    {
        if (_storedId is not { } id)
        {
            Show(_preview?.Results);
            return;
        }

        var before = Stored;
        Stored = scheduler!.Find(id);
        if (Stored is not null && Stored.Done != before?.Done)
        {
            Show(scheduler.GetResults(Stored));
        }

        if (Stored is { State: ExperimentState.Done } && _current is { } finished)
        {
            _preview ??= previews.OpenSaved(Stored, finished, onChanged);
            Show(_preview.Results);
        }
    }

    public void Dispose()
    {
        _preview?.Dispose();
        if (_storedId is not null)
        {
            scheduler!.Changed -= onChanged;
        }

        (_preview, _storedId, Stored, _current) = (null, null, null, null);
    }

    private void Show(SweepResults? results)
    {
        _current = results;
        if (IsOutdated && results is not null && results.Cells.Any(cell => cell.Runs.Length > 0))
        {
            Outcome = new ExperimentOutcome(results, SelectedRows);
        }
    }
}
