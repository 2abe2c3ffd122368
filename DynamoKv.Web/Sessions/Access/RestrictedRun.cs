using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// The base class for wrappers that restrict access to a run. Members that are not overridden delegate to the wrapped
/// run. Thread-safe.
/// </summary>
internal abstract class RestrictedRun(IClusterSession run) : IClusterSession
{
    public IClusterSession Inner => run;

    public virtual SessionRestrictions Restrictions => run.Restrictions;

    public virtual IRunControls? Controls => run.Controls;

    public virtual bool IsOwnedByAnotherVisitor => run.IsOwnedByAnotherVisitor;

    public bool IsTestCluster => run.IsTestCluster;

    public RunPrivacy Privacy => run.Privacy;

    public string Name => run.Name;

    public SessionMode Mode => run.Mode;

    public NodeId? Self => run.Self;

    public string Title => run.Title;

    public ulong? Seed => run.Seed;

    public ScenarioFile? Scenario => run.Scenario;

    public Instant? EndTime => run.EndTime;

    public ImmutableArray<AssertionVerdict> Verdicts => run.Verdicts;

    public RunMetrics? Metrics => run.Metrics;

    public ArchiveStatus ArchiveStatus => run.ArchiveStatus;

    public ImmutableArray<FaultWindow> FaultWindows => run.FaultWindows;

    public ImmutableArray<ActivePlannedFault> ActivePlannedFaults => run.ActivePlannedFaults;

    public ImmutableArray<ActivePlannedFault> ActiveScenarioFaultParts => run.ActiveScenarioFaultParts;

    public bool CanHeal(string fault) => run.CanHeal(fault);

    public string? ReplacementReason => run.ReplacementReason;

    public HashRing Ring => run.Ring;

    public NodeOptions Options => run.Options;

    public SessionTick Current => run.Current;

    public Instant Now => run.Now;

    public long FirstEvent => run.FirstEvent;

    public long LastEvent => run.LastEvent;

    public IClusterRowReader Rows => run.Rows;

    public long KeyCount => run.KeyCount;

    public string? DataFolder => run.DataFolder;

    public virtual IClusterFaultInjector? Faults => run.Faults;

    public virtual Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null) => run.ForkAsync(eventNumber, monitor);

    public virtual Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        run.SubmitAsync(via, request, watcher, cancellation);

    public virtual Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        run.SendCommandAsync(node, command, cancellation);

    public virtual IDisposable KeepAwake() => run.KeepAwake();

    public IDisposable KeepOpen() => run.KeepOpen();

    public ImmutableArray<AssertionVerdict> CheckAssertions() => run.CheckAssertions();

    public Task<ImmutableArray<AssertionVerdict>> CheckAssertionsAsync(IProgress<double>? progress, CancellationToken cancellation) => run.CheckAssertionsAsync(progress, cancellation);

    public RunOutcome? EvaluateOutcome() => run.EvaluateOutcome();

    public ScenarioFile? SaveAsScenario() => run.SaveAsScenario();

    public Placement PlacementAt(long eventNumber) => run.PlacementAt(eventNumber);

    public IAsyncEnumerable<SessionTick> WatchAsync(CancellationToken cancellation) => run.WatchAsync(cancellation);

    public IReadOnlyList<LogEntry> ReadLog(long first, int count) => run.ReadLog(first, count);

    public void RequestKeyRows(Key key) => run.RequestKeyRows(key);

    public ClusterSnapshot SnapshotAt(long eventNumber) => run.SnapshotAt(eventNumber);

    public long EventAt(Instant time) => run.EventAt(time);

    public NodeSnapshot? GetNodeStatus(NodeId node) => run.GetNodeStatus(node);

    public Task<NodeSnapshot?> QueryNodeStatusAsync(NodeId node, CancellationToken cancellation) =>
        run.QueryNodeStatusAsync(node, cancellation);

    public ValueTask<MerkleNode?> GetMerkleTreeAsync(NodeId node, RingPosition position, int levels, CancellationToken cancellation) =>
        run.GetMerkleTreeAsync(node, position, levels, cancellation);

    public string GetAddress(NodeId node) => run.GetAddress(node);

    public ValueTask<IReadOnlyList<LogEntry>> GetKeyEventsAsync(Key key, CancellationToken cancellation) =>
        run.GetKeyEventsAsync(key, cancellation);

    public Task RefreshAsync(CancellationToken cancellation) => run.RefreshAsync(cancellation);

    public ClockOffsetEstimate? GetClockOffset(NodeId node) => run.GetClockOffset(node);

    public TimeSpan? GetRoundTripTime(NodeId node) => run.GetRoundTripTime(node);

    public BuildInfo? GetBuildInfo(NodeId node) => run.GetBuildInfo(node);

    public ProcessLoad? GetProcessLoad(NodeId node) => run.GetProcessLoad(node);

    public DiskUsage? GetDiskUsage(NodeId node) => run.GetDiskUsage(node);

    IReadOnlyList<SlowLink> IClusterMembers.GetSlowLinks(NodeId node) => run.GetSlowLinks(node);

    public string? GetJoinWarning(NodeId node) => run.GetJoinWarning(node);

    public FullDiskOutage GetFullDiskOutage(NodeId node) => run.GetFullDiskOutage(node);

    public IReadOnlyList<TrafficSample> Traffic => run.Traffic;

    public NodeActivity GetActivity(NodeId node) => run.GetActivity(node);
}
