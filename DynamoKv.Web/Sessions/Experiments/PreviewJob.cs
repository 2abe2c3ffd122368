using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>
/// Collects the runs of one scenario file and then their baselines, and pools them for all pages that show the file.
/// Thread-safe.
/// </summary>
internal sealed class PreviewJob
{
    private static readonly TimeSpan PublishInterval = TimeSpan.FromMilliseconds(250);

    private readonly ScenarioFile _file;
    private readonly ImmutableArray<SweepCell> _cells;
    private readonly PreviewRunSet _mainRuns;

    private volatile PreviewBaselines? _baselines;
    private volatile bool _isClosed;
    private volatile bool _isComplete;
    private volatile string? _problem;
    private volatile SweepResults? _results;

    /// <param name="problem">The reason why the file is refused, in which case it has no cells.</param>
    public PreviewJob(ScenarioFile file, ImmutableArray<SweepCell> cells, string? problem = null)
    {
        (_file, _cells, _problem) = (file, cells, problem);
        _mainRuns = new PreviewRunSet(file, [.. cells.Select(cell => cell.File)]);
    }

    /// <summary>Creates a job that only adds the baselines to finished results.</summary>
    /// <param name="refusal">The reason why no baseline may be simulated, or null.</param>
    public PreviewJob(SweepResults results, string? refusal)
        : this(results.File, cells: []) =>
        (_results, _baselines) = (results, new PreviewBaselines(results, refusal));

    /// <summary>Raised on any thread after the results or the problem have changed.</summary>
    public event Action? Changed;

    public SweepResults? Results => _results;

    public string? Problem => _problem;

    /// <summary>True if the results have every seed and their baselines.</summary>
    public bool IsComplete => _isComplete;

    public bool IsClosed => _isClosed;

    /// <summary>The runs that the job still needs, in the order in which to compute them.</summary>
    public IEnumerable<(PreviewRunKey Key, ScenarioFile Cell)> MissingRuns => CurrentRuns.MissingRuns;

    private PreviewRunSet CurrentRuns => _baselines?.Runs ?? _mainRuns;

    public bool Needs(PreviewRunKey key) => MissingRuns.Any(run => run.Key == key);

    public void Add(PreviewRunKey key, SweepRun run) => CurrentRuns.Add(key, run);

    /// <summary>Ends the job. It keeps the seeds that every cell has finished.</summary>
    public void Fail(string problem) => CurrentRuns.Fail(problem);

    /// <summary>Stops publishing, because no page shows the job anymore.</summary>
    public void Close() => _isClosed = true;

    /// <summary>
    /// Publishes now, and then until the job ends. It polls, so that the low-priority threads neither render pages nor
    /// start pool threads, which would inherit their priority.
    /// </summary>
    /// <param name="schedule">Called when the job needs more runs than it did at first.</param>
    public async Task PublishPeriodicallyAsync(TimeProvider time, Action<PreviewJob> schedule)
    {
        while (!_isClosed && !IsComplete && Problem is null)
        {
            var start = time.GetTimestamp();
            var hasChanged = _baselines is null && PublishMainRuns();
            if (_baselines is null && _results is { } results && results.Seeds == _file.Repeat)
            {
                _baselines = new PreviewBaselines(results);
                schedule(this);
            }

            if (_baselines?.TryComplete() is { } complete)
            {
                _results = complete;
                _isComplete = true;
            }

            if (hasChanged || IsComplete)
            {
                Changed?.Invoke();
            }

            // Leave most of the time to the runs.
            await Task.Delay(PublishInterval + (2 * time.GetElapsedTime(start)), time).ConfigureAwait(false);
        }
    }

    /// <summary>Pools the seeds that every cell has finished. Returns true if anything changed.</summary>
    private bool PublishMainRuns()
    {
        var (before, failure) = ((Seeds: _results?.Seeds ?? 0, _problem), _mainRuns.Failure);
        var seeds = _mainRuns.Seeds;
        if (seeds > before.Seeds)
        {
            _results = new SweepResults(
                _file, [.. _cells.Select((cell, index) => new CellResults(cell, _mainRuns.GetRuns(index, seeds)))]);
        }

        _problem = failure;
        return before != (seeds, failure);
    }
}
