using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Validation;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// A running simulation of a scenario. The caller advances it, applies actions to it, inspects it and forks it. Methods
/// that take a node ID throw <see cref="ArgumentException"/> if the node does not exist. Not thread-safe.
/// </summary>
public sealed class SimulationRun : IDisposable
{
    /// <summary>The number of steps between progress reports from <see cref="RunTo"/>.</summary>
    public const int ProgressInterval = 20_000;

    private readonly RunOptions _options;
    private readonly SimulationWorld _world;
    private readonly SimulationStepper _stepper;
    private readonly LogHasher _hasher;

    /// <summary>Starts a scenario's nodes at simulated time zero. Nothing else happens before the first step.</summary>
    /// <param name="stores">Creates the nodes' stores. The run disposes it.</param>
    /// <param name="options">The run's limits, or null for the defaults.</param>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public SimulationRun(Scenario scenario, IStoreFactory stores, RunOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(stores);
        _options = options ?? new RunOptions();
        _world = new SimulationWorld(scenario, stores, _options);
        _stepper = new SimulationStepper(_world, _options);
        _hasher = new LogHasher(Entries);
        Watch = _options.Watch?.Invoke(this);
        _stepper.Start(Watch);
    }

    public Scenario Scenario => _world.Scenario;

    /// <summary>All nodes that have been started, including non-members, in start order.</summary>
    public ImmutableArray<NodeId> Nodes => _world.Nodes.Ids;

    /// <summary>The ring as seen by the running node with the newest membership, or else the initial ring.</summary>
    public HashRing Ring => _world.Membership.GetNewestPlacement()?.Current ?? _world.Ring;

    /// <summary>The cluster's N, R and W, according to the running node with the newest membership.</summary>
    public Quorum Quorum => _world.Membership.GetNewestPlacement()?.Quorum ?? Scenario.Node.Quorum;

    public Instant Now => _world.Now;

    /// <summary>The time of the next event, or null if there is none or the run has stopped.</summary>
    public Instant? NextAt => _stepper.NextEventAt;

    /// <summary>The number of scheduled events processed so far.</summary>
    public long Steps => _stepper.Steps;

    public IReadOnlyList<Intervention> Interventions => _stepper.Interventions;

    /// <summary>How many of the scenario's recorded manual actions have been applied or skipped.</summary>
    public int ProcessedManualActionCount => _stepper.ProcessedActionCount;

    /// <summary>The event log. Event n is at index n - 1. The log is empty if tracing is disabled.</summary>
    public IReadOnlyList<LogEntry> Log => Entries;

    /// <summary>The observer created by <see cref="RunOptions.Watch"/>, if any.</summary>
    public IRunObserver? Watch { get; }

    public WorkloadReport Workload => _world.Clients.Report;

    public WorkloadLatencies Latencies => _world.Clients.Latencies;

    /// <summary>The client names, ordered by client number.</summary>
    public ImmutableArray<string> ClientNames => _world.Clients.NamedClients?.Names ?? [];

    /// <summary>The requests of named clients, in start order. They are recorded even if tracing is disabled.</summary>
    public IReadOnlyList<ClientRecord> ClientRecords => _world.Clients.NamedClients?.AttemptRecorder.Attempts ?? [];

    /// <summary>The number of attempts not recorded because of <see cref="RunOptions.MaxClientRecords"/>.</summary>
    public long DroppedClientRecordCount => _world.Clients.NamedClients?.AttemptRecorder.DroppedCount ?? 0;

    /// <summary>The names of the active faults, in ordinal order.</summary>
    public ImmutableArray<string> ActiveFaults => _world.Faults.ActiveFaultNames;

    /// <summary>The planned faults that were added during the run and have not ended.</summary>
    public ImmutableArray<ActivePlannedFault> ActivePlannedFaults => _world.FaultScheduler.ActiveManualFaults;

    /// <summary>A message that names the limit that stopped the run, or null if the run can continue.</summary>
    public string? StopReason => _stepper.StopReason;

    /// <summary>The number that the next applied command will get.</summary>
    public long NextCommand => _world.Commands.NextCommandNumber;

    /// <summary>The simulated cluster. A change that bypasses <see cref="Apply"/> is missing from replays.</summary>
    internal SimulationWorld World => _world;

    internal LogEntries Entries => _world.Log.Entries;

    /// <inheritdoc cref="EventLog.Traffic"/>
    internal TrafficCounts? Traffic => _world.Log.Traffic;

    /// <summary>The requests that anonymous clients could not send because no node was running.</summary>
    internal IReadOnlyList<(Instant At, OperationKind Kind, Key Key)> UnservedRequests => _world.Clients.UnservedRequests;

    /// <inheritdoc cref="ClientRouter.RecordLimitWarning"/>
    internal string? RecordLimitWarning => _world.Clients.RecordLimitWarning;

    /// <inheritdoc cref="CommandRouter.Decisions"/>
    internal IReadOnlyList<OperatorDecision> OperatorDecisions => _world.Commands.Decisions;

    /// <inheritdoc cref="Runtime.Faults.FaultScheduler.ActiveScenarioParts"/>
    internal ImmutableArray<ActivePlannedFault> ActiveScenarioFaultParts => _world.FaultScheduler.ActiveScenarioParts;

    /// <summary>True if a fault can drop a request that is applied now, or its response.</summary>
    internal bool CanDropClientTraffic => _world.Clients.Cuts.IsActive || _world.FaultScheduler.HasUnfinishedClientCut;

    internal IEnumerable<Runtime.Faults.FaultActivity> FaultActivities => _world.FaultScheduler.Activities;

    /// <inheritdoc cref="Runtime.Nodes.RebuildTimes.All"/>
    internal IEnumerable<(NodeId Node, Instant From, Instant? Until)> Rebuilds =>
        _world.Processes.SelectMany(process => process.Rebuilds.All.Select(one => (process.Id, one.From, one.Until)));

    internal IEnumerable<string> UnstartedFaults => _world.FaultScheduler.UnstartedFaultNames;

    /// <inheritdoc cref="Runtime.Faults.FaultScheduler.SkippedFaults"/>
    internal IEnumerable<(string Fault, string Reason)> SkippedFaults => _world.FaultScheduler.SkippedFaults;

    /// <inheritdoc cref="Runtime.Faults.FaultScheduler.ShortenedFaults"/>
    internal IEnumerable<string> ShortenedFaults => _world.FaultScheduler.ShortenedFaults;

    /// <summary>The joins and leaves that the scenario's faults have requested so far.</summary>
    internal ImmutableArray<PlannedChange> PlannedChanges => _world.PlannedChanges.Changes;

    /// <inheritdoc cref="CommandRouter.Refusals"/>
    internal IReadOnlyList<(NodeId Node, NodeCommand Command, string Reason)> RefusedCommands => _world.Commands.Refusals;

    internal ImmutableArray<NodeId> NodesRestartedAtEnd => _world.FaultScheduler.RestartedNodes;

    /// <inheritdoc cref="Runtime.Faults.FaultScheduler.ForgottenKeys"/>
    internal IReadOnlyDictionary<Key, ForgottenKey> ForgottenKeys => _world.FaultScheduler.ForgottenKeys;

    /// <inheritdoc cref="ServiceQueue.MaxDelayedLength"/>
    internal int MaxDelayedQueueLength => _world.Processes.Max(node => node.MaxDelayedQueueLength);

    /// <summary>Returns an error message, or null if the scenario is valid.</summary>
    public static string? Validate(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        return ScenarioValidator.GetFirstError(scenario);
    }

    /// <summary>Replays a scenario and its interventions up to a step. Later interventions are ignored.</summary>
    /// <exception cref="ArgumentException">An intervention belongs to another scenario, seed or engine.</exception>
    public static SimulationRun Replay(
        Scenario scenario, IReadOnlyList<Intervention> interventions, long untilStep, IStoreFactory stores,
        RunOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(interventions);
        var run = new SimulationRun(scenario, stores, options);
        SimulationReplay.Run(run._stepper, interventions, untilStep, interventions.Count(done => done.IsPlanned));
        return run;
    }

    /// <summary>
    /// Processes the next event or recorded manual action. Returns false if there is none or the run has stopped.
    /// </summary>
    public bool Step() => _stepper.Step();

    /// <summary>
    /// Processes all events due at or before a time, and then advances the clock to that time. Returns early if the run
    /// stops or reaches <paramref name="maxSteps"/>.
    /// </summary>
    /// <returns>The number of events processed.</returns>
    public long RunUntil(Instant until, long maxSteps = long.MaxValue) => _stepper.RunUntil(until, maxSteps);

    /// <summary>
    /// Advances to a step and time that were recorded in an identical run. Later events are not processed, even if due.
    /// </summary>
    /// <param name="told">Receives the step count every <see cref="ProgressInterval"/> steps. Throw to cancel.</param>
    public void RunTo(long step, Instant now, Action<long>? told = null) => _stepper.RunTo(step, now, told);

    /// <summary>Applies an action now and records it as an intervention.</summary>
    /// <exception cref="ArgumentException">The action is invalid. The run is unchanged.</exception>
    public void Apply(ScenarioAction action)
    {
        ArgumentNullException.ThrowIfNull(action);
        _stepper.Apply(new Intervention(Now, Steps, action));
    }

    /// <summary>Returns an error message, or null if the action can be applied now.</summary>
    public string? Validate(ScenarioAction action) => _stepper.Validate(action);

    /// <summary>Returns the action with a new operation ID or command number, if the action uses one.</summary>
    public ScenarioAction WithNextId(ScenarioAction action) => _stepper.WithNextId(action);

    /// <summary>Returns the ID for the next request to a node. Applying the request consumes the ID.</summary>
    public OperationId NextOperation(NodeId via) => _world.Clients.PeekNextOperationId(IndexOf(via));

    /// <summary>
    /// Returns the responses to applied requests since the last call, in order. A response is lost if the node that
    /// received the request crashes, so callers need their own timeout.
    /// </summary>
    public IReadOnlyList<ClientResponse> TakeResponses() => _world.Clients.DrainResponses();

    /// <summary>Returns command results since the last call, in order. A node crash loses its results.</summary>
    public IReadOnlyList<CommandAnswer> TakeCommandAnswers() => _world.Commands.DrainResponses();

    /// <summary>Returns true if the node's process is running or paused.</summary>
    public bool IsUp(NodeId node) => GetSimulatedNode(node).IsUp;

    /// <summary>Starts measuring each node. Call this method before the first event.</summary>
    internal NodeRecorder CreateNodeRecorder()
    {
        var requests = _world.ReplicaRequests = new ReplicaRequestTracker(_world);
        return new NodeRecorder(
            Scenario.Members.Select(member => member.Id),
            metric => Scenario.Service is not null || !NodeMetricCatalog.NeedsCapacity(metric),
            node => GetSimulatedNode(node).MeasureWork())
        {
            ListReplicaRequests = node => requests.List(_world.Nodes[node]),
            ListCheckpoints = node => GetSimulatedNode(node).WorkCheckpoints,
        };
    }

    /// <inheritdoc cref="Runtime.Network.ClientCutTracker.TakeLoss"/>
    internal MissingResponse? TakeClientLoss(OperationId operation) => _world.Clients.Cuts.TakeLoss(operation);

    /// <summary>Returns true if a fault or a part of a fault with this ID is active or can still start.</summary>
    internal bool CanHeal(string fault) => _world.Faults.IsActive(fault)
        || _world.FaultScheduler.IsManualFaultActive(fault) || _world.FaultScheduler.IsScenarioFaultUnfinished(fault);

    internal bool IsAuditing(NodeId node) => GetSimulatedNode(node).IsAuditing;

    internal IReadOnlyList<KeyVersions> SetAsideRows(NodeId node) => GetSimulatedNode(node).Disk.ReadSetAsideRows();

    public bool IsPaused(NodeId node) => GetSimulatedNode(node).IsPaused;

    /// <summary>A snapshot of a node's state, or null if the node is down.</summary>
    public NodeSnapshot? Inspect(NodeId node) => GetSimulatedNode(node).GetSnapshot();

    /// <summary>
    /// Returns a node's Merkle tree for the range that contains a position. Returns null if the node is down, does not
    /// replicate the range, or is still building its trees.
    /// </summary>
    /// <param name="levels">The number of levels to include below the root. Must not be negative.</param>
    public MerkleNode? MerkleTree(NodeId node, RingPosition position, int levels) =>
        GetSimulatedNode(node).GetMerkleTree(position, levels);

    /// <summary>A node's committed rows in key order, read directly from its store rather than from the log.</summary>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows(NodeId node) => GetSimulatedNode(node).Disk.ReadRows();

    /// <summary>A node's hints, including uncommitted ones, sorted by target and then oldest first.</summary>
    public IReadOnlyList<Hint> Hints(NodeId node) => GetSimulatedNode(node).Disk.ReadHints();

    /// <summary>Returns the time when a planned fault ended, or null if the fault has not ended.</summary>
    public Instant? GetFaultEndTime(string fault) => _world.FaultScheduler.GetEndTime(fault);

    /// <summary>The time when the last join or leave was complete, zero if none began, or null during one.</summary>
    internal Instant? TransfersEndedAt => _world.Membership.TransfersEndedAt switch
    {
        0 => Instant.Zero,
        { } number when number <= Entries.Count => Entries[(int)number - 1].At,
        _ => null,
    };

    /// <summary>Returns the newest key placement known to any node at the time of an event.</summary>
    public Placement PlacementAt(long eventNumber) => _world.Membership.GetPlacementAt(eventNumber);

    /// <summary>The SHA-256 hash of the canonical event log so far, in lowercase hexadecimal.</summary>
    public string LogHash() => _hasher.ComputeHash();

    /// <summary>
    /// Creates an independent copy of this run by replaying it through the step or intervention that logged the given
    /// event.
    /// </summary>
    /// <param name="eventNumber">The event, or 0 for the start of the run.</param>
    /// <param name="stores">A factory for empty stores. The new run takes ownership.</param>
    public SimulationRun ForkAt(long eventNumber, IStoreFactory stores)
    {
        var moment = _stepper.GetCheckpointAtEvent(eventNumber);
        var fork = new SimulationRun(Scenario, stores, _options);
        SimulationReplay.Run(fork._stepper, _stepper.GetInterventionsUpTo(moment), moment.StepCount, moment.ManualActionCount);
        return fork;
    }

    /// <summary>Cheaply captures what <see cref="ForkAt"/> needs, so that the replay can run later.</summary>
    /// <param name="eventNumber">The event, or 0 for the start of the run.</param>
    public RunCopy CopyAt(long eventNumber)
    {
        var moment = _stepper.GetCheckpointAtEvent(eventNumber);
        var (hash, hashedCount) = _hasher.CloneCheckpoint((int)moment.EventCount);
        var prefix = new SharedLogPrefix(Entries, (int)moment.EventCount, hash, hashedCount);
        return new RunCopy(Scenario, _stepper.GetInterventionsUpTo(moment), moment.StepCount, moment.ManualActionCount, _options, prefix);
    }

    /// <summary>Ends the run and closes its stores.</summary>
    public void Dispose()
    {
        _world.Dispose();
        _hasher.Dispose();
    }

    /// <summary>Creates a run for replaying a copy. The new run shares the original run's log prefix.</summary>
    internal static SimulationRun CreateForReplay(RunCopy copy, IStoreFactory stores)
    {
        var run = new SimulationRun(copy.Scenario, stores, copy.Options);
        run.Entries.SharePrefix(copy.SharedPrefix.Log, copy.SharedPrefix.Count);
        return run;
    }

    /// <inheritdoc cref="SimulationReplay.ReplayCopy"/>
    internal IEnumerable<long> ReplayCopy(RunCopy copy) => SimulationReplay.ReplayCopy(_stepper, _hasher, copy);

    /// <summary>A node's committed row for one key. The result is empty if the row does not exist.</summary>
    internal SiblingSet ReadRow(NodeId node, Key key) => GetSimulatedNode(node).Disk.ReadRow(key);

    /// <summary>
    /// Returns the current log hash, computed on demand. Any thread may read the hash while the run continues.
    /// </summary>
    /// <param name="log">An immutable view of the current log.</param>
    internal Lazy<string> GetLazyHash(IReadOnlyList<LogEntry> log)
    {
        if (!_hasher.HasUnhashedEntries)
        {
            return new Lazy<string>(LogHash());
        }

        var (prefixHash, hashedCount) = _hasher.CloneCheckpoint(log.Count);
        return new Lazy<string>(() =>
        {
            using var hasher = new LogHasher(log);
            hasher.ResumeFrom(prefixHash, hashedCount);
            return hasher.ComputeHash();
        });
    }

    private SimulatedNode GetSimulatedNode(NodeId node) => _world.Processes[IndexOf(node)];

    private int IndexOf(NodeId node) => _world.Nodes.Contains(node)
        ? _world.Nodes[node]
        : throw new ArgumentException(ValidationMessages.FormatUnknownNode(node, _world.Nodes.ToString()), nameof(node));
}
