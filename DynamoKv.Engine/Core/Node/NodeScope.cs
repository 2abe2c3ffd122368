using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Engine.Node;

/// <summary>Holds the state shared by a node's components, including the current time and outbox.</summary>
internal sealed class NodeScope(
    NodeId self, NodeOptions options, RingFactory rings, DeterministicRandom random, NodeEnvironment environment,
    INodeRoles roles)
{
    private static readonly Outbox PlaceholderOutbox = new(isTracing: false);

    public NodeId Self { get; } = self;

    public NodeOptions Options { get; } = options;

    public RingFactory RingCatalog { get; } = rings;

    /// <summary>The node's random number generator, from which each component derives its own.</summary>
    public DeterministicRandom Random { get; } = random;

    public Reachability PeerReachability { get; } = new(options.SuspicionPeriod);

    /// <summary>The current key placement, or null until this node discovers a cluster.</summary>
    public Placement? Placement { get; private set; } = rings.Founders is { } founders ? new Placement(founders, Next: null, Epoch: 0) { Quorum = options.Quorum } : null;

    public NodeEnvironment Environment { get; } = environment;

    public INodeRoles Roles { get; } = roles;

    public FailureDetector FailureDetector => field ??= new FailureDetector(this, Options.Gossip ?? new GossipOptions());

    /// <summary>Null if admission control is disabled.</summary>
    public BackgroundAdmissionController? Admission =>
        field ??= Options.Admission is { } admission ? new BackgroundAdmissionController(this, admission) : null;

    public IRecoveryPolicy RecoveryPolicy => field ??= Environment.Profile.Has(ProtocolFeatures.PipelinedRecovery)
        ? new PipelinedRecoveryPolicy(this)
        : new PlainRecoveryPolicy();

    public RecoveryResponder RecoveryResponder => field ??= new RecoveryResponder(this);

    public DeterministicRandom RecoveryRandom => field ??= Random.Stream("recovery");

    public RoundTripTimeTracker RoundTrips { get; } = new();

    public bool RebuildsReplicas { get; } = environment.Profile.Has(ProtocolFeatures.ReplicaRebuild);

    /// <summary>True if the pending membership change removes this node.</summary>
    public bool IsLeaving => Placement?.IsLeaving(Self) == true;

    /// <summary>The audit needs the reap horizon, which only a node that rebuilds its replicas maintains.</summary>
    public bool AuditsRejoins { get; } =
        environment.Profile.Has(ProtocolFeatures.ReplicaRebuild | ProtocolFeatures.RejoinAudit);

    /// <summary>True if a leave waits for the member's orphaned rows, as it does for its ranges and hints.</summary>
    public bool HandsOffOrphansOnLeave { get; } =
        environment.Profile.Has(ProtocolFeatures.ReplicaRebuild | ProtocolFeatures.SafeHints);

    public bool HasDiskReserve { get; } = environment.Profile.Has(ProtocolFeatures.DiskReserve);

    public RecoveryState Recovery { get; } = new();

    /// <summary>True from the restore of a backup until all rows that belong elsewhere have been handed off.</summary>
    public bool HasRestoredRows { get; set; }

    public Instant StartedAt { get; set; }

    public NodeCounters Counters { get; set; } = new();

    /// <summary>The number of client requests since the node started. Used only for monitoring.</summary>
    public long StartedRequestCount { get; set; }

    /// <summary>The monotonic time. Use it for timeouts, rates and failure detection.</summary>
    public Instant Now { get; private set; }

    /// <summary>The wall-clock time, which can jump either way. Use it for stored timestamps and expiry.</summary>
    public Instant WallTime { get; private set; }

    public ClockMonitor Clocks => field ??= new ClockMonitor(IsSendingHeartbeats);

    /// <summary>True if the node's clock may have been wrong during this or any earlier start.</summary>
    public bool UsesSystemClock { get; } = environment.Profile.Has(ProtocolFeatures.ClockChecks);

    public bool IsReapingSuspended => Options.Reaping is { } reaping && !Clocks.IsReliableFor(reaping.Grace);

    public Outbox Outbox { get; private set; } = PlaceholderOutbox;

    public long RingEpoch => Placement?.Epoch ?? 0;

    public ScanThrottle ScanThrottle { get; } =
        environment.Profile.Has(ProtocolFeatures.ScanThrottling) ? environment.Profile.ScanThrottle : ScanThrottle.Unbounded;

    /// <summary>True if replica requests carry the digest of the coordinator's row (docs/adr/0036).</summary>
    public bool SendsDigests { get; } = environment.Profile.Has(ProtocolFeatures.RowDigests);

    /// <summary>Returns false if a peer has an older wire version, or is not connected.</summary>
    public bool Supports(NodeId peer, int wireVersion) => Environment.GetWireVersion(peer) >= wireVersion;

    /// <summary>Returns the age of the oldest message to a peer that may still arrive, or zero.</summary>
    public TimeSpan GetLinkDelay(NodeId peer) => Environment.GetLinkDelay(peer) ?? TimeSpan.Zero;

    public bool IsPeerDisconnecting(NodeId peer) =>
        Environment.Profile.Has(ProtocolFeatures.DisconnectDetection) && Environment.IsPeerDisconnecting(peer);

    /// <summary>Returns true if a peer has been silent long enough to be presumed lost. Requires gossip.</summary>
    /// <remarks>
    /// This is a timeout, so it can be wrong, and it must never decide that data is gone. Each caller says why a wrong
    /// answer is harmless. To skip a member's data, ask <see cref="INodeRoles.MaySkip"/>.
    /// </remarks>
    public bool IsPresumedLost(NodeId node) => Options.Gossip is not null && FailureDetector.IsPresumedLost(node);

    public bool IsFormerMember(NodeId node) => Placement?.Former.Contains(node) == true;

    public void UpdatePlacement(Placement placement)
    {
        Placement = placement;
        Roles.OnPlacementChanged();
    }

    /// <summary>Returns true if one unit of background work may run now (Dynamo paper, section 6.5).</summary>
    public bool TryAdmitBackgroundWork(BackgroundWorkKind kind) => Admission?.TryAdmit(kind) ?? true;

    public void BeginStep(Instant now, Outbox outbox, Instant? wallTime = null)
    {
        (Now, WallTime, Outbox) = (now, wallTime ?? now, outbox);
        Clocks.Advance(Now, WallTime);
        RecoveryPolicy.Observe();
    }

    public RingPosition GetRingPosition(Key key) => RingCatalog.Positions.GetPosition(key);

    /// <summary>The cluster's N, R and W, or the configured values until this node discovers a cluster.</summary>
    public Quorum Quorum => Placement?.Quorum ?? Options.Quorum;

    /// <summary>Returns a key's replicas, or an empty group until this node discovers a cluster.</summary>
    public ReplicaGroup GetReplicaGroup(Key key) => Placement?.GroupOf(GetRingPosition(key)) ?? new ReplicaGroup([], []);

    public ImmutableArray<NodeId> GetPrimaryReplicas(Key key) => Placement?.Current.PreferenceList(GetRingPosition(key), Quorum.N) ?? [];

    public bool IsReachable(NodeId node) =>
        node == Self || (PeerReachability.IsReachable(node, Now) && (Options.Gossip is null || !FailureDetector.IsDown(node)));

    /// <summary>Returns a bit mask in which bit i is set if the node at index i is reachable.</summary>
    public ulong GetReachableMask(ImmutableArray<NodeId> nodes)
    {
        var bits = 0UL;
        for (var i = 0; i < nodes.Length; i++)
        {
            bits |= IsReachable(nodes[i]) ? 1UL << i : 0;
        }

        return bits;
    }

    /// <summary>Describes an operation that contacted no replicas because too few were reachable.</summary>
    public Participation CreateUnreachableParticipation(QuorumCounter tally) =>
        new(tally.Asked, [], [], [.. tally.Asked.Where(node => !IsReachable(node))], tally.Needed);

    public int CountReachable(ImmutableArray<NodeId> nodes)
    {
        var count = 0;
        foreach (var node in nodes)
        {
            count += IsReachable(node) ? 1 : 0;
        }

        return count;
    }

    public InvalidOperationException CreateUnsupportedInputException(object input) =>
        new($"Node {Self} cannot handle input of type {input.GetType().Name}.");

    private bool IsSendingHeartbeats(NodeId peer) =>
        FailureDetector.HasReceivedHeartbeat(peer) && !FailureDetector.IsDown(peer);
}
