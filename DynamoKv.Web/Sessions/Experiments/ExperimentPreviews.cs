using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>
/// Computes the experiments that pages show, for as long as they show them. Pages with the same file share their
/// results, and different files share the runs that they have in common. Thread-safe.
/// </summary>
/// <param name="refusal">The reason why this host computes nothing, or null.</param>
/// <param name="runner">Provides the runs, or null to simulate them on background threads.</param>
/// <param name="time">Paces the updates that pages receive, or null for the system clock.</param>
internal sealed class ExperimentPreviews(
    PreviewLimits limits, string? refusal = null, IPreviewRunner? runner = null, TimeProvider? time = null)
    : IDisposable
{
    public const string SavedRefusal =
        "This page cannot repeat such a large experiment without its faults. Use 'dynamokv run --baseline'.";

    public const string OtherVersionRefusal =
        "Another version of DynamoKv produced these results, so this version cannot measure their baselines. "
        + "Run the scenario as a new experiment.";

    private readonly Lock _gate = new();
    private readonly PreviewQueue _queue = new(limits.MaxCacheBytes);
    private readonly Dictionary<string, (PreviewJob Job, int Pages)> _jobsByText = new(StringComparer.Ordinal);
    private int _workers;
    private long _startedRuns;

    /// <summary>The number of seeds that this host computes in a reasonable time.</summary>
    public int DefaultSeeds => limits.DefaultSeeds;

    /// <summary>The number of runs that have been started, and whether any is still being simulated.</summary>
    public (long StartedRuns, bool IsBusy) Activity
    {
        get
        {
            lock (_gate)
            {
                return (_startedRuns, _workers > 0);
            }
        }
    }

    /// <summary>Starts or joins an experiment. The preview already has the cached results, or a refusal.</summary>
    /// <param name="changed">Called on any thread when the preview changes later. It must not throw.</param>
    public ExperimentPreview Open(ScenarioFile file, Action changed) =>
        Open(ScenarioWriter.Write(file), () => CreateJob(file), changed);

    /// <summary>Starts or joins the work that adds baselines to a finished saved experiment.</summary>
    public ExperimentPreview OpenSaved(StoredExperiment stored, SweepResults results, Action changed)
    {
        var problem = refusal ?? limits.CheckSweep(results.File) ?? CheckCells(results.Cells.Select(one => one.Cell));
        var omission = stored.HasPartsOfOtherVersion ? OtherVersionRefusal : problem is null ? null : SavedRefusal;
        var scenario = ScenarioWriter.Write(results.File);
        var text = string.Create(CultureInfo.InvariantCulture, $"saved {stored.Id}\n{scenario}");
        return Open(text, () => new PreviewJob(results, omission), changed);
    }

    /// <summary>Cancels all work.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            foreach (var (job, _) in _jobsByText.Values)
            {
                job.Close();
                _queue.Remove(job);
            }

            _jobsByText.Clear();
        }
    }

    /// <param name="text">Identifies the job, so that pages can share it.</param>
    private ExperimentPreview Open(string text, Func<PreviewJob> createJob, Action changed)
    {
        PreviewJob? job;
        lock (_gate)
        {
            job = Join(text, null);
        }

        if (job is null)
        {
            var created = createJob();
            if (created.Problem is not null)
            {
                return new ExperimentPreview(created, () => { });
            }

            lock (_gate)
            {
                job = Join(text, created)!;
            }

            _ = job == created ? job.PublishPeriodicallyAsync(time ?? TimeProvider.System, Schedule) : null;
        }

        job.Changed += changed;
        return new ExperimentPreview(job, () =>
        {
            job.Changed -= changed;
            Leave(text);
        });
    }

    private PreviewJob CreateJob(ScenarioFile file)
    {
        try
        {
            var problem = refusal ?? limits.CheckSweep(file);
            var cells = problem is null ? SweepCells.Of(file) : [];
            problem ??= CheckCells(cells);
            return new PreviewJob(file, problem is null ? cells : [], problem);
        }
        catch (FormatException invalidCell)
        {
            return new PreviewJob(file, [], invalidCell.Message);
        }
    }

    private string? CheckCells(IEnumerable<SweepCell> cells) =>
        cells.Select(cell => limits.CheckCell(cell.File)).FirstOrDefault(found => found is not null);

    /// <summary>Adds a page to the job for a file. If the file has none, starts the given one, if any.</summary>
    private PreviewJob? Join(string text, PreviewJob? created)
    {
        if (_jobsByText.TryGetValue(text, out var open))
        {
            _jobsByText[text] = (open.Job, open.Pages + 1);
            return open.Job;
        }

        if (created is not null)
        {
            _jobsByText[text] = (created, 1);
            Schedule(created);
        }

        return created;
    }

    private void Schedule(PreviewJob job)
    {
        lock (_gate)
        {
            if (!job.IsClosed && job.MissingRuns.Any())
            {
                _queue.Add(job);
                StartWorkers();
            }
        }
    }

    private void Leave(string text)
    {
        lock (_gate)
        {
            if (_jobsByText.Remove(text, out var open) && open.Pages == 1)
            {
                open.Job.Close();
                _queue.Remove(open.Job);
            }
            else if (open.Pages > 1)
            {
                _jobsByText[text] = (open.Job, open.Pages - 1);
            }
        }
    }

    private void StartWorkers()
    {
        for (; _workers < (runner?.Concurrency ?? limits.Threads); _workers++)
        {
            if (runner is not null)
            {
                _ = Task.Run(WorkAsync);
            }
            else
            {
                // Without a runner, the task completes on this thread.
                LowPriorityThread.Start("experiment preview", () => _ = WorkAsync());
            }
        }
    }

    private async Task WorkAsync()
    {
        while (TakeNextOrRetire() is { } run)
        {
            try
            {
                Record(run, runner is null ? Simulate(run) : await runner.RunAsync(run));
            }
            catch (Exception exception)
            {
                Record(run, PreviewRunResult.Failure($"The run with seed {run.Key.Seed} failed: {exception.Message} "
                    + "Change the experiment, or use 'dynamokv run' for details."));
            }
        }
    }

    private PreviewRun? TakeNextOrRetire()
    {
        lock (_gate)
        {
            var run = _queue.TakeNext();
            (_workers, _startedRuns) = run is null ? (_workers - 1, _startedRuns) : (_workers, _startedRuns + 1);
            return run;
        }
    }

    private PreviewRunResult? Simulate(PreviewRun run)
    {
        using var simulation = new PreviewSimulation(run.Cell, run.Key.Seed, limits);
        return simulation.RunUntil(() => run.IsCanceled);
    }

    private void Record(PreviewRun run, PreviewRunResult? result)
    {
        lock (_gate)
        {
            if (result?.Metrics is { } metrics)
            {
                _queue.Complete(run, metrics, result.Events);
            }
            else if (result?.Problem is { } problem)
            {
                _queue.Fail(run, problem);
            }
        }
    }
}
