using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Live.Faults;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Live;

/// <summary>
/// Exposes a real cluster to pages and endpoints from one member's point of view. Members are polled on
/// demand, and their events are streamed only while there is a viewer. All components of the session share one lock,
/// which is never held across an await. Thread-safe.
/// </summary>
/// <remarks>
/// Each server builds its own event log, because a central collector would be another component that can fail. Two
/// servers therefore number the same events differently. A message is logged only after both ends have reported it, and
/// a gap in a trace is logged with its reason. Data requests bypass the log and go directly to the node's host.
/// </remarks>
internal sealed class LiveSession : IClusterSession, IDisposable
{
    private readonly Lock _gate = new();
    private readonly INodeHost _host;
    private readonly LiveOptions _options;
    private readonly TimeProvider _time;
    private readonly MemberDirectory _members;
    private readonly LiveEventPublisher _eventPublisher;
    private readonly MemberRowLoader _rowLoader;
    private readonly MemberPoller _poller;
    private readonly LiveUpdateLoop _updateLoop;
    private readonly JoinValidator _joins;
    private readonly LiveRequestDispatcher _requestDispatcher;

    /// <summary>The session does not own the host, which is the node in this process.</summary>
    public LiveSession(
        INodeHost host, LocalMemberClient local, IPeerRequestSender peerQueries, LiveOptions options, TimeProvider time)
    {
        (_host, LocalNode, _options, _time) = (host, local.Data.ForSession(this), options, time);
        _members = new MemberDirectory(_gate, local, node => new RemoteMemberClient(node, peerQueries, options, time));
        _eventPublisher = new LiveEventPublisher(_gate, host, options, time);
        _rowLoader = new MemberRowLoader(_gate, _members, _eventPublisher, options, time);
        var traces = new TraceCollector(_gate, _members, _eventPublisher, _rowLoader, options, time);
        var placement = new Placement(host.Ring, Next: null, Epoch: -1) { Quorum = host.Options.Quorum };
        _poller = new MemberPoller(_gate, _members, _eventPublisher, traces, _rowLoader, placement, options, time);
        _updateLoop = new LiveUpdateLoop(_gate, _eventPublisher, traces, _rowLoader, _poller, options, time);
        _joins = new JoinValidator(_members, peerQueries as ISeedRequestSender);
        _requestDispatcher = new LiveRequestDispatcher(_members, _poller, _joins, options, time);
        Faults = local.AllowsFaults ? new LiveFaultInjector(_gate, _members, _poller) : null;
        Restrictions = LiveSessionLimits.Create(options.ClusterName, host.Id, local.AllowsFaults);
    }

    public string Name => RunRegistry.MainName;

    public RunPrivacy Privacy => RunPrivacy.Public;

    public SessionMode Mode => SessionMode.Live;

    public string Title => $"{_options.ClusterName}, as seen from {_host.Id}";

    public NodeId? Self => _host.Id;

    public ulong? Seed => null;

    public string? DataFolder => null;

    public IRunControls? Controls => null;

    public IClusterFaultInjector? Faults { get; }

    public SessionRestrictions Restrictions { get; }

    public NodeOptions Options => _host.Options;

    public LocalNodeClient LocalNode { get; }

    public IOperationObserver? OperationObserver => LocalNode.OperationObserver;

    public HashRing Ring => PlacementAt(long.MaxValue).Current;

    public IClusterRowReader Rows => new LiveClusterRows(_members, _poller, _options, _time);

    public long KeyCount => ReadUnderLock(() => _members.EstimateKeyCount(Options.Quorum.N));

    public IReadOnlyList<TrafficSample> Traffic => ReadUnderLock(() => _poller.Traffic.Samples);

    public Instant Now => LiveTime.Now(_time);

    public SessionTick Current => _eventPublisher.Current;

    public long FirstEvent => _eventPublisher.Log.First;

    public long LastEvent => _eventPublisher.TickBroadcaster.Current.Playback.LastEvent;

    public IReadOnlyList<NodeId> UnfollowedMembers => _updateLoop.GetUnfollowedMembers();

    public IAsyncEnumerable<SessionTick> WatchAsync(CancellationToken cancellation) =>
        _eventPublisher.TickBroadcaster.WatchAsync(cancellation);

    public IDisposable KeepAwake() => _updateLoop.AddViewer();

    public Task RefreshAsync(CancellationToken cancellation) => _poller.RefreshAsync(cancellation);

    public IReadOnlyList<LogEntry> ReadLog(long first, int count) => _eventPublisher.Log.Read(first, count);

    public ClusterSnapshot SnapshotAt(long eventNumber) => _eventPublisher.Log.SnapshotAt(eventNumber);

    public long EventAt(Instant time) => _eventPublisher.Log.EventAt(time);

    public Placement PlacementAt(long eventNumber)
    {
        lock (_gate)
        {
            return _poller.PlacementHistory.GetAt(eventNumber);
        }
    }

    public void RequestKeyRows(Key key)
    {
        lock (_gate)
        {
            _rowLoader.Select(key);
        }
    }

    public async ValueTask<IReadOnlyList<LogEntry>> GetKeyEventsAsync(Key key, CancellationToken cancellation)
    {
        var responsive = ReadUnderLock(() => _members.All.Where(member => member.ShouldAwaitResponse).ToArray());
        var responses = await Task.WhenAll(responsive.Select(member =>
            _members.QueryAsync(member.Node, client => client.GetKeyEventsAsync(key, cancellation), cancellation)));
        var steps = responsive.SelectMany((member, index) => (responses[index] ?? [])
            .Select(step => new MemberTraceEvent(member.Node, step.At + -member.ClockOffset, step.What)));
        return [.. CausalMerge.Merge([.. steps]).Select(step => new LogEntry(0, step.At, step.Node, 0, step.Event))];
    }

    public NodeSnapshot? GetNodeStatus(NodeId node) => _members.Read(node, member => member.Snapshot);

    public Task<NodeSnapshot?> QueryNodeStatusAsync(NodeId node, CancellationToken cancellation) =>
        _poller.QueryStatusAsync(node).WaitAsync(cancellation);

    public TimeSpan? GetRoundTripTime(NodeId node) => _members.Read(node, member => member.RoundTripTime);

    public BuildInfo? GetBuildInfo(NodeId node) => _members.Read(node, member => member.Build);

    public ProcessLoad? GetProcessLoad(NodeId node) => _members.Read(node, member => member.ProcessLoad);

    public DiskUsage? GetDiskUsage(NodeId node) =>
        ReadUnderLock(() => _members.Find(node) is { } member ? member.Disk : _joins.GetDiskUsage(node));

    IReadOnlyList<SlowLink> IClusterMembers.GetSlowLinks(NodeId node) =>
        _members.Read(node, member => member.SlowLinks) ?? [];

    public string? GetJoinWarning(NodeId node) => _joins.GetWarning(node);

    public FullDiskOutage GetFullDiskOutage(NodeId node) => _members.Read(node, member => member.Outage);

    public ClockOffsetEstimate? GetClockOffset(NodeId node) => _members.Read(node, member => member.ClockEstimate);

    /// <summary>Prefers the self-reported address, because the member may have moved since joining.</summary>
    public string GetAddress(NodeId node) => ReadUnderLock(() =>
        _members.Find(node)?.Address is { Length: > 0 } reported ? reported
        : _members.GetGossipState(node)?.Record.Address is { Length: > 0 } gossiped ? gossiped
        : node == _host.Id ? _options.Address : "");

    public NodeActivity GetActivity(NodeId node) => ReadUnderLock(() =>
    {
        var member = _members.Find(node);
        var (gossipedAt, polledAt) = (_members.GetGossipState(node)?.LastHeard, member?.LastResponseAt);
        var lastAt = gossipedAt is null || polledAt > gossipedAt ? polledAt : gossipedAt;
        return new NodeActivity(lastAt, member?.LogEntryCount ?? 0);
    });

    public async ValueTask<MerkleNode?> GetMerkleTreeAsync(
        NodeId node, RingPosition position, int levels, CancellationToken cancellation) =>
        await _members.QueryAsync(node, client => client.GetMerkleTreeAsync(position, levels, cancellation), cancellation);

    /// <summary>Returns a client for the given node. Requests to the local node bypass the session's lock.</summary>
    public IDataClient GetClient(NodeId? via) =>
        via is { } node && node != _host.Id ? new SingleNodeClient(this, node) : LocalNode;

    public Task<ClientResponse> SubmitAsync(
        NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation)
    {
        return request is ClientRequest.Delete delete
            ? CorruptKeyDelete.SubmitAsync(this, delete, DispatchAsync, cancellation)
            : DispatchAsync(request, cancellation);

        Task<ClientResponse> DispatchAsync(ClientRequest next, CancellationToken token) =>
            _requestDispatcher.SubmitAsync(via ?? _host.Id, next, token);
    }

    public Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        _requestDispatcher.SendCommandAsync(node, command, cancellation);

    /// <summary>Ends the session. The node keeps running.</summary>
    public void Dispose() => _updateLoop.Dispose();

    private T ReadUnderLock<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
