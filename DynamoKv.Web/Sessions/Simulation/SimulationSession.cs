using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Testing;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// A thread-safe facade that exposes a simulated run to pages and endpoints. Its components share one
/// <see cref="SimulationState"/> and one lock.
/// </summary>
public sealed class SimulationSession : IManagedRun
{
    private readonly SimulationState _state;
    private readonly RunEvaluator _evaluator;
    private readonly SimulationRequestDispatcher _requests;
    private readonly SimulationDriver _driver;
    private readonly IRunLifecycleManager _lifecycleManager;

    /// <summary>Takes ownership of a run, which may already have been partly replayed.</summary>
    internal SimulationSession(
        string name, RunCreationOptions plan, SimulationRun run, string? folder, SimulationOptions options, IRunLifecycleManager runs,
        TimeProvider time, ILogger logger, IOperationObserver? watch = null)
    {
        (_lifecycleManager, DataFolder, ReplacementReason, OperationObserver) = (runs, folder, plan.ReplacementReason, watch);
        _state = new SimulationState(name, plan, run);
        run.TakeResponses(); // No caller is waiting for the responses to replayed requests.
        run.TakeCommandAnswers();
        _evaluator = new RunEvaluator(_state, plan.ArchivedRun);

        // A test suite creates so many clusters that they would push the users' own runs out of the archive.
        Archiver = new RunArchiver(_state, _evaluator, plan, plan.TestCase is null ? runs.StoredRuns : null, time);
        Archiver.PrecomputeLogHash();
        _requests = new SimulationRequestDispatcher(_state, Archiver, watch);
        var clock = new RealTimeClock(_state, options, time, plan.ArchivedRun?.KeptAt);
        _driver = new SimulationDriver(
            _state, _requests, _evaluator, clock, options, time, logger, () => runs.OnRunStopped(this));
        Controls = new SimulationControls(_state, _driver, _requests, Archiver, runs, options, time);
        TestCluster = plan.TestCase is { } worldCase ? new TestClusterSession(_state, _driver, worldCase, time) : null;
        (TestCase, TestSuite) = (plan.TestCase, plan.TestSuite);
    }

    public string Name => _state.Name;

    /// <summary>True if a page rebuilds this run when it opens, so the static site does not restore it.</summary>
    internal bool IsTemporary { get; set; }

    public SessionMode Mode => SessionMode.Simulation;

    public string Title => _state.Run.Scenario.Name;

    public ulong? Seed => _state.Run.Scenario.Seed;

    public ScenarioFile Scenario => _state.Scenario;

    public Instant? EndTime => _state.Runner.End;

    public string? DataFolder { get; }

    public string? ReplacementReason { get; }

    public IOperationObserver? OperationObserver { get; }

    public IRunControls? Controls { get; }

    public SessionRestrictions Restrictions => SessionRestrictions.None;

    public NodeOptions Options => _state.NodeOptions;

    public HashRing Ring => PlacementAt(long.MaxValue).Current;

    public SessionTick Current => _driver.Ticks.Current;

    public long FirstEvent => 1;

    public IClusterRowReader Rows => new SnapshotRowReader(Current.Head, Options.VersionMode);

    public long KeyCount => Current.Head.Nodes.Values.SelectMany(node => node.Rows.Keys).Distinct().LongCount();

    public TimeSpan IdleTime => _driver.IdleTime;

    public ArchiveStatus ArchiveStatus => _state.ReadUnderLock(() => Archiver.StatusHolder.Status);

    public ImmutableArray<AssertionVerdict> Verdicts => _state.ReadUnderLock(() => _evaluator.FinalVerdicts);

    public RunMetrics? Metrics => _state.ReadUnderLock(() => _evaluator.Metrics);

    public ImmutableArray<FaultWindow> FaultWindows => _state.ReadUnderLock(() => _state.Faults.Windows(_state.Run.Now));

    public ImmutableArray<ActivePlannedFault> ActivePlannedFaults => _state.ReadUnderLock(() => _state.Run.ActivePlannedFaults);

    public ImmutableArray<ActivePlannedFault> ActiveScenarioFaultParts =>
        _state.ReadUnderLock(() => _state.Run.ActiveScenarioFaultParts);

    public RunPrivacy Privacy => _state.Privacy;

    public bool IsTestCluster => TestCluster is not null;

    internal TestClusterSession? TestCluster { get; }

    /// <inheritdoc cref="RunCreationOptions.TestCase"/>
    internal WorldCase? TestCase { get; }

    /// <inheritdoc cref="RunCreationOptions.TestSuite"/>
    internal TestSuiteSession? TestSuite { get; }

    internal RunArchiver Archiver { get; }

    internal int InterventionCount => _state.ReadUnderLock(() => _state.Run.Interventions.Count);

    public IAsyncEnumerable<SessionTick> WatchAsync(CancellationToken cancellation) =>
        _driver.Ticks.WatchAsync(cancellation);

    public IDisposable KeepAwake() => _driver.KeepAwake();

    public IDisposable KeepOpen() => _driver.KeepOpen();

    public void CatchUp()
    {
        _driver.StartRealTimeClock();
        _driver.CatchUp();
    }

    public IReadOnlyList<LogEntry> ReadLog(long first, int count) => _state.Log.Read(first, count);

    public ClusterSnapshot SnapshotAt(long eventNumber) => _state.Log.SnapshotAt(eventNumber);

    public long EventAt(Instant time) => _state.Log.EventAt(time);

    public bool CanHeal(string fault) => _state.ReadUnderLock(() => _state.Run.CanHeal(fault));

    public NodeActivity GetActivity(NodeId node) => _state.Log.GetActivity(node);

    public Placement PlacementAt(long eventNumber)
    {
        lock (_state.Gate)
        {
            return _state.Run.PlacementAt(eventNumber);
        }
    }

    public string GetAddress(NodeId node) => $"sim:{node}";

    public BuildInfo? GetBuildInfo(NodeId node) => BuildInfo.Current;

    /// <summary>
    /// Lets the nodes of the main run or a test cluster finish starting, so that the first status request finds them
    /// up. Other runs stay at time zero, so that users can watch them from the start.
    /// </summary>
    public Task RefreshAsync(CancellationToken cancellation)
    {
        // The lock also waits for a tick that has answered a request but has not yet published its effects.
        lock (_state.Gate)
        {
            if (_state.IsMain || IsTestCluster)
            {
                _driver.CompleteStartup();
            }
        }

        return Task.CompletedTask;
    }

    public NodeSnapshot? GetNodeStatus(NodeId node) =>
        _state.ReadUnderLock(() => CanInspect(node) ? _state.Run.Inspect(node) : null);

    public ValueTask<MerkleNode?> GetMerkleTreeAsync(
        NodeId node, RingPosition position, int levels, CancellationToken cancellation) =>
        new(_state.ReadUnderLock(() => CanInspect(node) ? _state.Run.MerkleTree(node, position, levels) : null));

    public Task<ClientResponse> SubmitAsync(
        NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        Send(() => _requests.SubmitAsync(via, request, watcher, cancellation));

    public Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        Send(() => _requests.SendCommandAsync(node, command, cancellation));

    public ImmutableArray<AssertionVerdict> CheckAssertions() => _evaluator.EvaluateVerdicts();

    public Task<ImmutableArray<AssertionVerdict>> CheckAssertionsAsync(
        IProgress<double>? progress, CancellationToken cancellation) =>
        Task.Run(() => _evaluator.EvaluateVerdictsAsync(progress, cancellation), cancellation);

    public RunOutcome? EvaluateOutcome() => _evaluator.EvaluateOutcome();

    public ScenarioFile? SaveAsScenario() => _state.ReadUnderLock(() => SavedScenario.Of(Scenario, _state.Run));

    /// <summary>Saves and closes the run, ending subscriptions and failing pending requests.</summary>
    public void Dispose()
    {
        _lifecycleManager.SaveBeforeClose(this);
        if (_driver.TryClose())
        {
            _lifecycleManager.Release(this);
        }
    }

    /// <summary>Returns the scenario with all user actions added, so that it reproduces this run.</summary>
    internal ScenarioFile GetScenarioWithInterventions() => _state.ReadUnderLock(() => SavedScenario.Keep(Scenario, _state.Run));

    /// <summary>Returns the applied actions that follow the first <paramref name="skipped"/> ones.</summary>
    internal Intervention[] ReadInterventions(int skipped) =>
        _state.ReadUnderLock(() => _state.Run.Interventions.Skip(skipped).ToArray());

    /// <summary>
    /// Advances to exactly the state of another run of the same scenario and seed. Returns false without changing
    /// anything if this run has stopped, has diverged from the other run, or is ahead of it.
    /// </summary>
    internal bool TryFollow(SimulationRun leader)
    {
        var hasFollowed = false;
        _driver.UpdateIfOpen(() =>
        {
            hasFollowed = _state.StopReason is null && RunFollower.TryFollow(_state.Run, leader);
            Archiver.SaveInterventions();
        });
        return hasFollowed;
    }

    /// <summary>Gives the run its archive ID now, instead of at its first action or periodic save.</summary>
    internal void EnsureArchived()
    {
        lock (_state.Gate)
        {
            if (!_state.IsClosed && Archiver.StatusHolder.Status.ArchiveId is null)
            {
                Archiver.SaveInterventions();
            }
        }
    }

    /// <summary>Replaces the privacy with which the run was created, in the archive too.</summary>
    internal void SetPrivacy(RunPrivacy privacy)
    {
        lock (_state.Gate)
        {
            _state.Privacy = privacy;
            if (!_state.IsClosed && Archiver.StatusHolder.Status.ArchiveId is not null)
            {
                Archiver.SaveInterventions();
            }
        }
    }

    /// <summary>Lets time pass between API requests, as it does in the main run.</summary>
    internal void EnableRealTimeClock() => _driver.EnableRealTimeClock();

    private Task<T> Send<T>(Func<Task<T>> send)
    {
        _driver.CatchUp(); // Time also passes within an API request, such as between the lines of a batch.
        var response = send();
        _driver.NotifyIfStopped(); // The call itself can fill the event log.
        return response;
    }

    private bool CanInspect(NodeId node) => !_state.IsClosed && _state.GetNodeCondition(node) is not null;
}
