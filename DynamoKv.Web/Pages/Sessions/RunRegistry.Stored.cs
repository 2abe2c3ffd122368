// The part of the registry that keeps runs and opens stored ones.
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Stored;

namespace DynamoKv.Web.Sessions;

public sealed partial class RunRegistry
{
    private readonly StoredRuns? _storedRuns;
    private readonly ITimer? _keeper;

    /// <inheritdoc/>
    public StoredRuns? StoredRuns => _storedRuns;

    /// <inheritdoc/>
    public IClusterSession Open(long stored, OpeningWatch? watch = null)
    {
        var run = _storedRuns?.Find(stored) ?? throw new KeyNotFoundException($"Stored run {StoredRuns.NameOf(stored)} was not found.");
        if (All.FirstOrDefault(session => session.Keeping.StoredAs == stored) is { } open)
        {
            return open;
        }

        var reading = ScenarioReader.Read(_storedRuns.TextOf(stored)!);
        var file = reading.File ?? throw new RunRecordedException(
            $"This version of DynamoKv cannot read the run's scenario ({reading.Problems[0]}). You can only export or delete the run.");
        try
        {
            return Add(PlanOf(file, run, watch) with { Stop = watch?.Stop ?? CancellationToken.None });
        }
        catch (RunRecordedException other)
        {
            return AddRecorded(run, file, other.Message);
        }
    }

    /// <inheritdoc/>
    public void Close(string name)
    {
        var session = Find(name);
        if (session is null || name == MainName)
        {
            throw new ArgumentException("The run 'main' is shared by all users and cannot be closed.");
        }

        RequireOthersMayEnd(name);
        (session as IDisposable)?.Dispose();
    }

    /// <inheritdoc/>
    public bool DeleteStored(long stored)
    {
        var open = EverythingNow().Where(session => session.Keeping.StoredAs == stored).ToArray();
        foreach (var session in open)
        {
            RequireOthersMayEnd(session.Name);
        }

        var isDeleted = _storedRuns?.Delete(stored) == true;
        foreach (var session in open)
        {
            (session as SimulationSession)?.Forget();
        }

        return isDeleted;
    }

    /// <summary>Keeps all that has changed since the last time. Called by a timer; a test may call it too.</summary>
    internal void KeepAll()
    {
        if (_storedRuns is null)
        {
            return;
        }

        var all = EverythingNow();
        foreach (var session in all.OfType<IKeptRun>())
        {
            _storedRuns.Keep(session, isLast: false);
        }

        _storedRuns.Tidy(all.Select(session => session.Keeping.StoredAs ?? 0).ToHashSet());
    }

    /// <inheritdoc/>
    void IRunFactory.Keep(SimulationSession session) => _storedRuns?.Keep(session, isLast: true);

    private static RunPlan PlanOf(ScenarioFile file, StoredRun stored, OpeningWatch? watch) =>
        new(file, stored.Seed) { Return = run => GoTo(run, stored, watch), Stored = stored };

    private static void GoTo(SimulationRun run, StoredRun stored, OpeningWatch? watch)
    {
        run.RunTo(stored.Steps, stored.Now, steps => watch?.Tell(steps, stored.Steps));
        if (run.LogHash() == stored.LogHash)
        {
            return;
        }

        throw new RunRecordedException(stored.Engine == StoredRuns.Engine
            ? "The replay differs from the original run because the engine or this server's limits have changed. "
                + "The run is available as a read-only recording."
            : $"This run was created by engine version {stored.Engine} and produces different events when replayed on this server's engine version, {StoredRuns.Engine}. "
                + "The run is available as a read-only recording.");
    }

    private RecordedSession AddRecorded(StoredRun run, ScenarioFile file, string why)
    {
        var log = _storedRuns!.LogOf(run.Id).ToArray();
        if (log.Length < run.Events)
        {
            why += string.Create(CultureInfo.InvariantCulture, $" Only the first {log.Length:N0} of {run.Events:N0} events were recorded.");
        }

        return AddOwn(run.Name, name => new RecordedSession(name, run, file, log, why, Release, _time));
    }
}
