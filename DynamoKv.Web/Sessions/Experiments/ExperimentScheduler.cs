// Queues, runs, cancels and stores a server's experiments.
using System.Collections.Concurrent;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Thrown when an experiment cannot be started. The message is suitable for the user.</summary>
public sealed class ExperimentRefusedException(string message) : Exception(message)
{
    /// <summary>True if the queue is full, so a later attempt may succeed.</summary>
    public bool IsRetryable { get; init; }
}

/// <summary>
/// Queues experiments and executes them one at a time. Each run's result is stored, so an experiment survives a closed
/// browser and resumes after a restart. Thread-safe.
/// </summary>
public sealed class ExperimentScheduler(ExperimentStore store, TimeProvider time, ExperimentLimits? limits = null) : IDisposable
{
    internal const string OtherVersionRefusal =
        "The experiment cannot continue, because another version of DynamoKv began it, and this version can give "
        + "different results. Its results so far are kept. Start it again as a new experiment.";

    private readonly ConcurrentDictionary<long, RunningExperiment> _running = [];
    private readonly ConcurrentDictionary<long, IExperiment> _experimentCache = [];
    private readonly Lock _gate = new();
    private readonly SemaphoreSlim _workAvailable = new(0);
    private volatile bool _isRunByAnotherServer;

    /// <summary>Raised on any thread when an experiment starts, makes progress or ends.</summary>
    public event Action? Changed;

    public ExperimentLimits Limits { get; } = limits ?? new ExperimentLimits();

    /// <summary>
    /// True if another server on the same data folder executes the experiments. This server can still queue, show and
    /// cancel them.
    /// </summary>
    public bool IsRunByAnotherServer
    {
        get => _isRunByAnotherServer;
        internal set
        {
            if (_isRunByAnotherServer != value)
            {
                _isRunByAnotherServer = value;
                NotifyChanged();
            }
        }
    }

    /// <summary>Returns all stored experiments, newest first.</summary>
    public IReadOnlyList<StoredExperiment> GetAll() => store.All();

    public StoredExperiment? Find(long id) => store.Find(id);

    /// <summary>Returns an experiment's progress, or null if the experiment is not running.</summary>
    public ExperimentRunProgress? GetProgress(long id) =>
        _running.TryGetValue(id, out var running) ? running.GetProgress(time) : null;

    /// <summary>Returns the experiment for a stored definition, or null if this version does not support it.</summary>
    public IExperiment? GetExperiment(StoredExperiment stored)
    {
        if (!_experimentCache.TryGetValue(stored.Id, out var experiment) && ExperimentFactory.TryCreate(stored.Name, stored.Kind, stored.Definition, int.MaxValue, out _) is { } fresh)
        {
            experiment = _experimentCache[stored.Id] = fresh;
        }

        return experiment;
    }

    /// <summary>Reports the results so far. Null if this version does not support the experiment.</summary>
    public ExperimentReport? BuildReport(StoredExperiment stored) => GetExperiment(stored)?.Conclude(store.Parts(stored.Id));

    /// <summary>Queues an experiment and returns its ID.</summary>
    /// <exception cref="ExperimentRefusedException">The definition is invalid or the queue is full.</exception>
    public long Enqueue(string name, ExperimentKind kind, string definition)
    {
        lock (_gate)
        {
            if (store.All().Count(one => one.State == ExperimentState.Waiting) >= Limits.MaxWaiting)
            {
                throw new ExperimentRefusedException($"The queue is full ({Limits.MaxWaiting} experiments). Wait for an experiment to finish, or cancel one.") { IsRetryable = true };
            }

            var experiment = ExperimentFactory.TryCreate(name, kind, definition, Limits.MaxParts, out var problem) ?? throw new ExperimentRefusedException(problem);
            var id = store.Add(experiment.Name, kind, definition, experiment.Parts.Length, GetUnixMilliseconds());
            foreach (var old in store.All().Where(one => one.IsOver).Skip(Limits.MaxKept))
            {
                store.Remove(old.Id);
            }

            _workAvailable.Release();
            NotifyChanged();
            return id;
        }
    }

    /// <summary>Cancels an experiment but keeps its results so far. Does nothing if it has already ended.</summary>
    public void Cancel(long id)
    {
        lock (_gate)
        {
            if (store.Find(id) is { IsOver: false })
            {
                store.Mark(id, ExperimentState.Cancelled, GetUnixMilliseconds());
            }
        }

        if (_running.TryGetValue(id, out var running))
        {
            running.Cancel();
        }

        NotifyChanged();
    }

    /// <summary>Requeues a canceled or failed experiment.</summary>
    public void Resume(long id)
    {
        lock (_gate)
        {
            if (store.Find(id) is not { State: ExperimentState.Cancelled or ExperimentState.Failed })
            {
                return;
            }

            store.Mark(id, ExperimentState.Waiting);
            _workAvailable.Release();
        }

        NotifyChanged();
    }

    /// <summary>Cancels an experiment and deletes it with its results.</summary>
    public void Remove(long id)
    {
        Cancel(id);
        store.Remove(id);
        _experimentCache.TryRemove(id, out _);
        NotifyChanged();
    }

    /// <inheritdoc/>
    public void Dispose() => _workAvailable.Dispose();

    /// <summary>Returns the runs so far, or null if the experiment is not a scenario that this version reads.</summary>
    internal SweepResults? GetResults(StoredExperiment stored) =>
        (GetExperiment(stored) as SweepExperiment)?.ReadResults(store.Parts(stored.Id));

    /// <summary>The wait has a timeout because another server on the same folder may queue an experiment.</summary>
    internal Task WaitForWorkAsync(TimeSpan timeout, CancellationToken cancellation) => _workAvailable.WaitAsync(timeout, cancellation);

    /// <summary>Takes the oldest unfinished experiment, including one that a stopped process left incomplete.</summary>
    internal StoredExperiment? TakeNext()
    {
        lock (_gate)
        {
            var next = store.All().Where(one => !one.IsOver && !_running.ContainsKey(one.Id)).MinBy(one => one.Id);
            if (next is not null)
            {
                store.Mark(next.Id, ExperimentState.Running);
            }

            return next;
        }
    }

    internal async Task RunAsync(StoredExperiment stored, int parallelism, CancellationToken cancellation)
    {
        if (GetExperiment(stored) is not { } experiment)
        {
            MarkEnded(stored.Id, ExperimentState.Failed, "This version of DynamoKv does not support this experiment.");
            return;
        }

        if (stored.HasPartsOfOtherVersion && stored.Done < experiment.Parts.Length)
        {
            MarkEnded(stored.Id, ExperimentState.Failed, OtherVersionRefusal);
            NotifyChanged();
            return;
        }

        using var running = new RunningExperiment(stored, time, cancellation);
        _running[stored.Id] = running;
        try
        {
            var completed = store.Parts(stored.Id);
            ExperimentPart[] missing = [.. experiment.Parts.Where(part => !completed.ContainsKey(part.Number))];
            await ExperimentPartRunner.RunAsync(experiment, missing, parallelism, (part, result) => SavePartResult(running, part, result), running.Cancellation);
            MarkEnded(stored.Id, ExperimentState.Done, null);
        }
        catch (OperationCanceledException)
        {
            // A cancellation by the user is already saved. On shutdown, keep the state so the experiment resumes at
            // startup.
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            MarkEnded(stored.Id, ExperimentState.Failed, exception.Message);
        }
        finally
        {
            _running.TryRemove(stored.Id, out _);
            NotifyChanged();
        }
    }

    private void SavePartResult(RunningExperiment running, ExperimentPart part, string result)
    {
        store.AddPart(running.Id, part.Number, result);
        if (!running.RecordPartCompleted(time))
        {
            return;
        }

        if (store.Find(running.Id) is not { IsOver: false })
        {
            running.Cancel(); // Another server canceled the experiment.
        }

        NotifyChanged();
    }

    private void MarkEnded(long id, ExperimentState state, string? message)
    {
        lock (_gate)
        {
            if (store.Find(id) is { IsOver: false })
            {
                store.Mark(id, state, GetUnixMilliseconds(), message);
            }
        }
    }

    private void NotifyChanged() => Changed?.Invoke();

    private long GetUnixMilliseconds() => time.GetUtcNow().ToUnixTimeMilliseconds();
}
