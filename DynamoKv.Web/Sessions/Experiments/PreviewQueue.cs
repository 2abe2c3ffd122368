// Decides which run of the open experiment pages to compute next.
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>A run that a worker is computing.</summary>
/// <param name="job">The job whose turn it is. Other jobs may need the same run.</param>
internal sealed class PreviewRun(PreviewRunKey key, ScenarioFile cell, PreviewJob job)
{
    private readonly TaskCompletionSource _canceled = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public PreviewRunKey Key => key;

    public ScenarioFile Cell => cell;

    public PreviewJob Job => job;

    /// <summary>Completes when no job needs the run anymore.</summary>
    public Task Canceled => _canceled.Task;

    public bool IsCanceled => Canceled.IsCompleted;

    public void Cancel() => _canceled.TrySetResult();
}

/// <summary>
/// Hands out each missing run once, however many jobs need it. The job that has simulated the fewest events has the
/// next turn, so long runs do not get a larger share than short ones. Not thread-safe.
/// </summary>
internal sealed class PreviewQueue(long maxCacheBytes)
{
    private readonly PreviewRunCache _cache = new(maxCacheBytes);
    private readonly Dictionary<PreviewJob, (long Events, long Turn)> _usage = [];
    private readonly Dictionary<PreviewRunKey, PreviewRun> _running = [];
    private long _turn;

    /// <summary>Adds a job and gives it the runs that are already known.</summary>
    public void Add(PreviewJob job)
    {
        foreach (var (key, _) in job.MissingRuns)
        {
            if (_cache.Find(key) is { } run)
            {
                job.Add(key, run);
            }
        }

        // A new job goes first, but gets no credit for the time before it was opened.
        var waiting = _usage.Where(other => other.Key.MissingRuns.Any());
        _usage[job] = (waiting.Select(other => other.Value.Events).DefaultIfEmpty().Min(), 0);
    }

    public void Remove(PreviewJob job)
    {
        _usage.Remove(job);
        CancelUnneededRuns();
    }

    /// <summary>Starts the next run. Returns null if every missing run is in progress.</summary>
    public PreviewRun? TakeNext()
    {
        foreach (var (job, usage) in _usage.OrderBy(one => one.Value))
        {
            if (job.MissingRuns.FirstOrDefault(run => !_running.ContainsKey(run.Key)) is (var key, { } cell))
            {
                _usage[job] = (usage.Events, ++_turn);
                return _running[key] = new PreviewRun(key, cell, job);
            }
        }

        return null;
    }

    public void Complete(PreviewRun run, SweepRun result, long events)
    {
        _cache.Add(run.Key, result);
        if (_usage.TryGetValue(run.Job, out var usage))
        {
            _usage[run.Job] = (usage.Events + events, usage.Turn);
        }

        foreach (var job in _usage.Keys)
        {
            job.Add(run.Key, result);
        }

        CancelUnneededRuns();
    }

    /// <summary>Fails every job that needs the run.</summary>
    public void Fail(PreviewRun run, string problem)
    {
        foreach (var job in _usage.Keys.Where(job => job.Needs(run.Key)))
        {
            job.Fail(problem);
        }

        CancelUnneededRuns();
    }

    private void CancelUnneededRuns()
    {
        foreach (var run in _running.Values.Where(run => !_usage.Keys.Any(job => job.Needs(run.Key))).ToArray())
        {
            run.Cancel();
            _running.Remove(run.Key);
        }
    }
}
