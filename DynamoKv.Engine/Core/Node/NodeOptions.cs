// Options that configure a node.

namespace DynamoKv.Engine.Node;

/// <summary>Specifies when a read repairs the replicas that returned stale versions.</summary>
public enum ReadRepairMode
{
    /// <summary>Repair after responding and briefly waiting for slow replicas, as in the Dynamo paper.</summary>
    Async,

    /// <summary>Repair before responding, so W replicas hold the result and no later read sees older data.</summary>
    Sync,

    Off,
}

/// <summary>Configures a node. All nodes of a cluster must use the same options.</summary>
public sealed record NodeOptions
{
    /// <summary>
    /// Options that enable hinted handoff, anti-entropy, gossip and tombstone reaping, as a real cluster does by
    /// default.
    /// </summary>
    public static NodeOptions AllFeatures { get; } = new()
    {
        Handoff = new HandoffOptions(),
        AntiEntropy = new AntiEntropyOptions(),
        Gossip = new GossipOptions(),
        Reaping = new ReapingOptions(),
    };

    /// <summary>The default N, R and W, which a request can override.</summary>
    public Quorum Quorum { get; init; } = Quorum.Default;

    /// <summary>The versioning scheme, which determines how versions supersede each other.</summary>
    public VersionMode VersionMode { get; init; } = VersionMode.Dotted;

    /// <summary>
    /// The maximum size of a plain vector clock, beyond which the oldest entry is dropped. Must be at least 2. The
    /// Dynamo paper, section 4.4, uses 10.
    /// </summary>
    public int MaxClockPairs { get; init; } = VersionRules.PaperTruncation;

    public VersionRules VersionRules => VersionMode == VersionMode.VectorClock ? VersionRules.PlainClocks(MaxClockPairs) : VersionRules.For(VersionMode);

    public ReadRepairMode ReadRepair { get; init; } = ReadRepairMode.Async;

    /// <summary>How long a coordinator waits for a quorum.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(1);

    public TimeSpan MaxRequestTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The extra time, beyond the request timeout, that a forwarding node waits for the coordinator.</summary>
    public TimeSpan ForwardGrace { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>How long a completed read waits for slow replicas before it starts read repair.</summary>
    public TimeSpan StragglerWait { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How long an unresponsive peer is treated as unreachable before it is retried.</summary>
    public TimeSpan SuspicionPeriod { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The maximum number of siblings per key. A write that would exceed it is rejected.</summary>
    public int MaxSiblings { get; init; } = 100;

    /// <summary>
    /// The options for sloppy quorums and hinted handoff (Dynamo paper, section 4.6), or null to use only primary
    /// replicas.
    /// </summary>
    public HandoffOptions? Handoff { get; init; }

    /// <summary>The anti-entropy options (Dynamo paper, section 4.7), or null to disable anti-entropy.</summary>
    public AntiEntropyOptions? AntiEntropy { get; init; }

    /// <summary>The gossip options (Dynamo paper, section 4.8), or null for a fixed membership.</summary>
    public GossipOptions? Gossip { get; init; }

    /// <summary>The options for range transfers (Dynamo paper, section 4.9). Transfers require gossip.</summary>
    public TransferOptions Transfers { get; init; } = new();

    /// <summary>
    /// The maximum bytes per second that a node receives through hints, anti-entropy and transfers together, or null
    /// for no limit. It applies only with <see cref="ProtocolFeatures.PipelinedRecovery"/>.
    /// </summary>
    internal long? RecoveryBytesPerSecond { get; init; }

    /// <summary>The tombstone reaping options, or null to keep tombstones forever.</summary>
    public ReapingOptions? Reaping { get; init; }

    /// <summary>
    /// The options for buffered writes (Dynamo paper, section 6.1), or null if every replica writes to disk before
    /// acknowledging.
    /// </summary>
    public BufferedWriteOptions? BufferedWrites { get; init; }

    /// <summary>The admission control options (Dynamo paper, section 6.5), or null for no throttling.</summary>
    public AdmissionOptions? Admission { get; init; }

    /// <summary>The policy for choosing a request's coordinator (Dynamo paper, sections 5 and 6.4).</summary>
    /// <remarks>Unless a policy is set, a real node coordinates every get that it receives.</remarks>
    public CoordinatorChoice Coordinator
    {
        get => ExplicitCoordinator ?? CoordinatorChoice.FirstReachable;
        init => ExplicitCoordinator = value;
    }

    /// <summary>The policy that was set, or null if the protocol profile decides.</summary>
    internal CoordinatorChoice? ExplicitCoordinator { get; init; }

    /// <summary>
    /// How long a read that has asked only R replicas waits before it asks another, or
    /// <see cref="TimeSpan.MaxValue"/> for never. With zero, a read asks every replica at once.
    /// </summary>
    internal TimeSpan HedgeAfter { get; init; }

    /// <summary>
    /// The maximum number of operations that a node coordinates at once. Further requests are rejected. Forwarded
    /// requests, and completed operations still waiting for slow replicas, each have a separate limit of the same size.
    /// The oldest completed operation is evicted first.
    /// </summary>
    public int MaxPendingOperations { get; init; } = 10_000;
}

/// <summary>Specifies how the coordinator of a request is chosen.</summary>
public enum CoordinatorChoice
{
    /// <summary>
    /// The receiving node coordinates if it is a replica. Otherwise, it forwards the request to the first reachable
    /// node in the preference list.
    /// </summary>
    FirstReachable,

    /// <summary>
    /// The receiving node coordinates if it is a replica. Otherwise, it forwards the request to a random replica
    /// (Dynamo paper, section 5).
    /// </summary>
    AnyReplica,

    /// <summary>
    /// The replica that responded fastest to the client's last read coordinates the write (Dynamo paper, section 5).
    /// The context identifies that replica.
    /// </summary>
    FastestOfLastRead,

    /// <summary>
    /// The entry node always coordinates, as in the probabilistically bounded staleness model (Bailis et al., VLDB
    /// 2012).
    /// </summary>
    /// <remarks>
    /// A coordinator that is not a replica stores no copy, so its blind puts supersede nothing and its writes may need
    /// new incarnations. Use this mode only for experiments, because the invariant checks of the swarm tests do not
    /// recognize such writes.
    /// </remarks>
    EntryNode,
}
