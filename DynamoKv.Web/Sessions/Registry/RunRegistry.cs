using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Opens, finds and closes a server's simulated runs: the shared main run and the runs that users create. The registry
/// periodically saves the open runs and closes the idle ones. Thread-safe.
/// </summary>
public sealed class RunRegistry : IRunRegistry, IRunLifecycleManager, IDisposable
{
    public const string MainName = "main";

    private readonly Lock _gate = new(); // Guards _userRuns and _reservations, so that lookups see both consistently.
    private readonly ArchiveOpenGate _openGate = new();
    private readonly UserRunTable _userRuns;
    private readonly RunReservations _reservations;
    private readonly SimulationSessionFactory _sessions;
    private readonly MainRunSupervisor _main;
    private readonly SimulationOptions _options;
    private readonly TimeProvider _time;
    private readonly ITimer _idleTimer;
    private readonly ITimer? _saveTimer;

    /// <summary>Starts or restores the main run, which does not advance until it has a viewer or a request.</summary>
    /// <param name="observer">Records metrics for the main run's client requests.</param>
    /// <param name="storedRuns">The archive, or null if runs are not saved.</param>
    public RunRegistry(
        SimulationOptions options, RunStorageManager stores, TimeProvider time, ILogger<RunRegistry> log,
        IOperationObserver? observer = null, RunArchiveService? storedRuns = null)
    {
        (_options, _time, StoredRuns) = (options, time, storedRuns);
        _userRuns = new UserRunTable(_gate, options, storedRuns?.Names ?? []);
        _reservations = new RunReservations(_gate);
        _sessions = new SimulationSessionFactory(options, stores, this, time, log);
        _main = new MainRunSupervisor(_sessions, options, storedRuns, stores.OwnsMainRun, observer, time, log);
        var (idlePeriod, savePeriod) = (options.RunIdleTime / 4, options.SaveInterval);
        _idleTimer = time.CreateTimer(_ => CloseIdleRuns(), null, idlePeriod, idlePeriod);
        _saveTimer = storedRuns is null ? null : time.CreateTimer(_ => SaveAll(), null, savePeriod, savePeriod);
    }

    public RunArchiveService? StoredRuns { get; }

    public IClusterSession Main => _main.Current;

    public IReadOnlyList<IClusterSession> All
    {
        get
        {
            lock (_gate)
            {
                return [.. GetOpenRuns().Select(_reservations.GetRestrictedView)];
            }
        }
    }

    public IClusterSession? Find(string name)
    {
        lock (_gate)
        {
            return (name == MainName ? Main : _userRuns.Find(name)) is { } run ? _reservations.GetRestrictedView(run) : null;
        }
    }

    public IDisposable Reserve(IClusterSession run, Func<SessionRestrictions> getRestrictions) =>
        _reservations.Reserve(run, getRestrictions);

    public IDisposable Protect(IClusterSession run, string reason) => _reservations.Protect(run.Name, reason);

    public IClusterSession Create(ulong? seed) =>
        Add(RunCreationOptionsFactory.ForDefaultRun(_options, seed ?? _options.Seed));

    /// <inheritdoc/>
    public IClusterSession CreateDemo(ulong? seed) =>
        Add(new RunCreationOptions(DemoFile.Create(seed ?? _options.Seed, _options.Quorum), seed ?? _options.Seed));

    public IClusterSession Create(ScenarioFile file, ulong? seed) => Add(Plan(file, seed));

    public IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor) =>
        Add(PlanReplay(file, eventCount, monitor));

    public IClusterSession Open(long archiveId, ReplayMonitor? monitor = null)
    {
        using var turn = _openGate.Enter(archiveId, monitor?.Cancellation ?? CancellationToken.None);
        var run = StoredRuns?.Find(archiveId)
            ?? throw new KeyNotFoundException($"Stored run {RunArchiveService.FormatRunName(archiveId)} was not found.");
        if (All.FirstOrDefault(session => session.ArchiveStatus.ArchiveId == archiveId) is { } open)
        {
            return open;
        }

        var parsed = ScenarioReader.ReadStored(StoredRuns.GetScenarioText(archiveId)!);
        var file = parsed.File ?? throw new RunReadOnlyException(
            $"This version of DynamoKv cannot read the run's scenario ({parsed.Problems[0]}). "
            + "You can only export or delete the run.");
        IClusterSession opened;
        try
        {
            var plan = RunCreationOptionsFactory.ForRestore(file, run, StoredRuns, monitor);
            opened = Add(plan with { Cancellation = monitor?.Cancellation ?? CancellationToken.None });
        }
        catch (RunReadOnlyException diverged)
        {
            opened = AddRecording(run, file, diverged.Message);
        }

        _reservations.FindPin(archiveId)?.OnOpened(opened);
        return Find(opened.Name) ?? opened;
    }

    public void Close(string name)
    {
        var session = Find(name);
        if (session is null || name == MainName)
        {
            throw new ArgumentException("The run 'main' is shared by all users and cannot be closed.");
        }

        _reservations.ThrowIfRestricted(name);
        (session as IDisposable)?.Dispose();
    }

    public bool DeleteStored(long archiveId)
    {
        var open = GetOpenRuns().FindAll(session => session.ArchiveStatus.ArchiveId == archiveId);
        open.ForEach(session => _reservations.ThrowIfRestricted(session.Name));
        if (_reservations.FindPin(archiveId) is { } pin)
        {
            throw new RunReservedException(pin.Reason);
        }

        var isDeleted = StoredRuns?.Delete(archiveId) == true;
        open.ForEach(session => (session as SimulationSession)?.Archiver.Reset());
        return isDeleted;
    }

    /// <summary>Saves and closes all runs.</summary>
    public void Dispose()
    {
        if (_main.TryShutDown())
        {
            _idleTimer.Dispose();
            _saveTimer?.Dispose();
            GetOpenRuns().ForEach(session => session.Dispose());
            _main.BackgroundWork.Wait();
            _sessions.Dispose();
        }
    }

    /// <summary>
    /// Restarts a run under its previous name, on a host that has no archive. The scenario includes the user's
    /// interventions, so the run produces the same events again.
    /// </summary>
    /// <exception cref="RunLimitException">The limit on open runs has been reached.</exception>
    internal IClusterSession RestartFromScenario(string name, ScenarioFile file)
    {
        var plan = new RunCreationOptions(file, file.Seed);
        return name == MainName ? _main.Restart(plan) : _userRuns.Add(name, free => _sessions.Create(free, plan));
    }

    /// <summary>Saves the runs that have changed, and deletes archived runs beyond the retention limits.</summary>
    internal void SaveAll()
    {
        if (StoredRuns is { } archive)
        {
            var open = GetOpenRuns();
            foreach (var session in open.OfType<SimulationSession>())
            {
                archive.Save(session.Archiver, isFinal: false);
            }

            var openIds = open.Select(session => session.ArchiveStatus.ArchiveId ?? 0);
            archive.ApplyRetention(openIds.Concat(_reservations.PinnedIds).ToHashSet());
        }
    }

    IDisposable IRunRegistry.PinStored(long archiveId, string reason, Action<IClusterSession> onOpened) =>
        _reservations.Pin(archiveId, reason, onOpened);

    SimulationSession IRunRegistry.CreateTestCluster(WorldCase worldCase, TestSuiteSession? suite)
    {
        ThrowIfTooLarge(worldCase.File);
        return (SimulationSession)Add(PlanTestCluster(worldCase, suite));
    }

    SimulationSession IRunRegistry.ReplaceTestCluster(string name, WorldCase worldCase, TestSuiteSession? suite)
    {
        _reservations.ThrowIfRestricted(name);
        var next = _sessions.Create(name, PlanTestCluster(worldCase, suite));
        if (_userRuns.Replace(next) is not { } previous)
        {
            next.Dispose();
            throw new RunStoppedException($"The test cluster '{name}' has been closed.");
        }

        previous.Dispose();
        return next;
    }

    IClusterSession IRunRegistry.OpenRecording(RunRecording recording)
    {
        ThrowIfTooLarge(recording.Scenario);
        return _userRuns.AddRealRun(name => new RecordedSession(name, recording, Remove, _time));
    }

    Task<IClusterSession> IRunLifecycleManager.AddAsync(RunCreationOptions options, Func<IStoreFactory, Task<SimulationRun>> replay) =>
        _userRuns.AddAsync(name => _sessions.ReplayAsync(name, options, replay));

    void IRunLifecycleManager.OnRunStopped(SimulationSession session) => _main.ReplaceStopped(session);

    void IRunLifecycleManager.SaveBeforeClose(SimulationSession session) => StoredRuns?.Save(session.Archiver, isFinal: true);

    void IRunLifecycleManager.Release(SimulationSession session)
    {
        lock (_gate)
        {
            // A test cluster's successor has the same name.
            if (_userRuns.Find(session.Name) == session)
            {
                Remove(session.Name);
            }
        }

        RunStorageManager.Delete(session.DataFolder);
    }

    private static RunCreationOptions PlanTestCluster(WorldCase worldCase, TestSuiteSession? suite) =>
        new(TestClusterScenario.ForRun(worldCase), worldCase.File.Seed)
        {
            TestCase = worldCase,
            TestSuite = suite,
            Privacy = RunPrivacy.Public,
        };

    private RunCreationOptions Plan(ScenarioFile file, ulong? seed)
    {
        ThrowIfTooLarge(file);
        return new RunCreationOptions(file, seed ?? file.Seed);
    }

    private RunCreationOptions PlanReplay(ScenarioFile file, long eventCount, ReplayMonitor monitor)
    {
        ThrowIfTooLarge(file);
        var events = Math.Min(eventCount, _options.MaxLogEntries - 1);
        return RunCreationOptionsFactory.ForReplayToEvent(file, events, monitor);
    }

    private List<IManagedRun> GetOpenRuns()
    {
        lock (_gate)
        {
            return [_main.Current, .. _userRuns.All];
        }
    }

    private IManagedRun Add(RunCreationOptions plan) => _userRuns.Add(
        plan.ArchivedRun?.Name, name => plan.Replay is null ? _sessions.Create(name, plan) : _sessions.Replay(name, plan));

    private IManagedRun AddRecording(StoredRun run, ScenarioFile file, string reason)
    {
        var events = new List<LogEntry>();
        try
        {
            foreach (var entry in StoredRuns!.ReadLog(run.Id))
            {
                events.Add(entry);
            }
        }
        catch (RunReadOnlyException unreadable)
        {
            reason = $"{unreadable.Message} The run is read-only.";
        }

        if (events.Count < run.Events)
        {
            reason += string.Create(
                CultureInfo.InvariantCulture,
                $" Only the first {events.Count:N0} of {run.Events:N0} events are available.");
        }

        return _userRuns.Add(run.Name, name => new RecordedSession(name, run, file, events, reason, Remove, _time));
    }

    private void Remove(string name)
    {
        lock (_gate)
        {
            if (_userRuns.Remove(name))
            {
                _reservations.Remove(name);
            }
        }
    }

    private void CloseIdleRuns()
    {
        List<IManagedRun> idle;
        lock (_gate)
        {
            idle = [.. _userRuns.All.Where(session => session.IdleTime >= _options.RunIdleTime)];
        }

        idle.ForEach(session => session.Dispose());
    }

    private void ThrowIfTooLarge(ScenarioFile file)
    {
        if (file.Cluster.Nodes.Length > _options.MaxNodes)
        {
            throw new RunLimitException(string.Create(
                CultureInfo.InvariantCulture,
                $"The scenario has {file.Cluster.Nodes.Length} nodes, but interactive runs are limited to "
                + $"{_options.MaxNodes}. Run it from the command line, or use fewer nodes."));
        }
    }
}
