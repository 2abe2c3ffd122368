// Options for background tasks: hinted handoff, anti-entropy, gossip, transfers and tombstone reaping.
using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node;

/// <summary>Configures sloppy quorums and hinted handoff (Dynamo paper, section 4.6).</summary>
public sealed record HandoffOptions
{
    /// <summary>Whether operations may use fallback nodes by default. A request can override this setting.</summary>
    public bool IsSloppy { get; init; } = true;

    /// <summary>How long a coordinator waits for a replica before it sends the write to a fallback node.</summary>
    public TimeSpan FallbackAfter { get; init; } = TimeSpan.FromMilliseconds(300);

    /// <summary>The interval between attempts to deliver hints to reachable peers.</summary>
    public TimeSpan DeliverEvery { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of hints in flight to one target node.</summary>
    /// <remarks>Unless a value is set, a real node allows up to 1,024, as long as they fit into 4 MiB.</remarks>
    public int Window
    {
        get => ExplicitWindow ?? 32;
        init => ExplicitWindow = value;
    }

    /// <summary>The window that was set, or null if the protocol profile decides.</summary>
    internal int? ExplicitWindow { get; init; }

    /// <summary>The maximum number of hints per target node.</summary>
    /// <remarks>
    /// At the limit, the plain protocol drops the oldest hint, and a real node refuses new ones. Unless a value is set,
    /// a real node limits only their size.
    /// </remarks>
    public int MaxHints
    {
        get => ExplicitMaxHints ?? 100_000;
        init => ExplicitMaxHints = value;
    }

    /// <summary>The limit that was set, or null if the protocol profile decides.</summary>
    internal int? ExplicitMaxHints { get; init; }

    /// <summary>The maximum total size of the hints for one target node, in bytes.</summary>
    /// <remarks>The plain protocol counts keys and values, and a real node counts the space on its disk.</remarks>
    public long MaxBytes { get; init; } = 1L << 30;

    /// <summary>The age at which a hint is dropped. Anti-entropy must then repair the replica.</summary>
    /// <remarks>A real node keeps an older hint until W replicas have confirmed its versions.</remarks>
    public TimeSpan MaxAge { get; init; } = TimeSpan.FromHours(1);
}

/// <summary>Configures anti-entropy (Dynamo paper, section 4.7).</summary>
public sealed record AntiEntropyOptions
{
    /// <summary>The interval between anti-entropy exchanges. Peers are chosen in round-robin order.</summary>
    public TimeSpan Every { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of keys per message.</summary>
    /// <remarks>Unless it is set, a real node sends up to 1,000 while it has no clients.</remarks>
    public int BatchKeys { get => ExplicitBatchKeys ?? CopyLimits.SmallBatchKeys; init => ExplicitBatchKeys = value; }

    /// <summary>The number that was set, or null if the protocol profile decides.</summary>
    internal int? ExplicitBatchKeys { get; init; }

    /// <summary>The maximum rows read per step when building Merkle trees or checking for corruption.</summary>
    public int BuildRows { get; init; } = 1_000;

    /// <summary>The pause between steps when building Merkle trees or checking for corruption.</summary>
    public TimeSpan BuildEvery { get; init; } = TimeSpan.FromMilliseconds(10);

    /// <summary>The interval between scans that check all rows for corruption.</summary>
    public TimeSpan ScrubEvery { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// The number of Merkle leaves for the whole ring, from 1 to 2^20, divided among the ranges by size.
    /// </summary>
    /// <remarks>
    /// With the default of 65,536, one million keys give about 15 keys per leaf. A node that replicates the whole ring
    /// then uses about 5 MB, plus 24 to 40 bytes per key.
    /// </remarks>
    public int Leaves { get; init; } = 65_536;

    /// <summary>The number of requests that an anti-entropy exchange sends between pauses.</summary>
    /// <remarks>A real node pauses only as long as its clients need, so it ignores this and the next value.</remarks>
    public int BatchesPerStep { get; init; } = 8;

    /// <summary>The pause between the steps of an anti-entropy exchange.</summary>
    public TimeSpan StepEvery { get; init; } = TimeSpan.FromMilliseconds(20);

    public TimeSpan AnswerWithin { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The number of times a timed-out request is retried before the exchange is abandoned.</summary>
    public int Retries { get; init; } = 2;
}

/// <summary>Configures gossip and failure detection (Dynamo paper, section 4.8).</summary>
public sealed record GossipOptions
{
    public TimeSpan Every { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The number of peers contacted in each gossip round.</summary>
    public int Fanout { get; init; } = 1;

    /// <summary>
    /// The seed nodes, which every member knows from its configuration. Gossiping with seeds prevents the cluster from
    /// splitting into separate rings.
    /// </summary>
    public ImmutableArray<NodeId> Seeds { get; init; } = [];

    /// <summary>The phi value at which a peer is considered down. Ignored if <see cref="DownAfter"/> is set.</summary>
    public double PhiThreshold { get; init; } = 8;

    /// <summary>The silence after which a peer is considered down, or null to use the phi accrual detector.</summary>
    public TimeSpan? DownAfter { get; init; }
}

/// <summary>Configures range transfers (Dynamo paper, section 4.9).</summary>
public sealed record TransferOptions
{
    /// <summary>The maximum number of keys per message.</summary>
    /// <remarks>Unless it is set, a real node sends up to 1,000 while it has no clients.</remarks>
    public int BatchKeys { get => ExplicitBatchKeys ?? CopyLimits.SmallBatchKeys; init => ExplicitBatchKeys = value; }

    /// <summary>The number that was set, or null if the protocol profile decides.</summary>
    internal int? ExplicitBatchKeys { get; init; }

    /// <summary>The maximum number of keys that a node sends per second, or null for no limit.</summary>
    public int? KeysPerSecond { get; init; }

    /// <summary>How long a transfer waits for a response before it retries.</summary>
    public TimeSpan RetryAfter { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The maximum number of consecutive retries to an unresponsive node. After that, a transfer from a failed source
    /// switches to the other replicas, and handoff of orphaned rows is postponed until the next scan.
    /// </summary>
    public int PatienceRetries { get; init; } = 3;

    public int ScanRows { get; init; } = 1_000;

    /// <summary>How long a batch is delayed when the node is too busy for background work.</summary>
    public TimeSpan BusyWait { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>The interval between routine scans for rows that this node no longer owns.</summary>
    public TimeSpan StraysEvery { get; init; } = TimeSpan.FromMinutes(1);
}

/// <summary>Configures tombstone reaping, which removes deleted keys permanently.</summary>
public sealed record ReapingOptions
{
    /// <summary>The production settings: four rounds per minute, and more if a backlog builds up.</summary>
    public static ReapingOptions OfRealNode { get; } = new() { Every = TimeSpan.FromSeconds(15), BatchKeys = 1_000 };

    /// <summary>The minimum age at which a tombstone or expired value can be permanently removed.</summary>
    public TimeSpan Grace { get; init; } = TimeSpan.FromHours(1);

    public TimeSpan Every { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The pause between a round's two confirmation phases. Must exceed the maximum message delay.</summary>
    public TimeSpan Settle { get; init; } = TimeSpan.FromSeconds(10);

    public int BatchKeys { get; init; } = 100;

    /// <summary>
    /// The age before which this node does not propose to reap a client's delete. Members can have different values.
    /// Null if every member uses the grace period.
    /// </summary>
    internal TimeSpan? Retention { get; init; }

    /// <summary>The number of tombstones past the grace period above which a node reaps the oldest early.</summary>
    internal long MaxRetainedTombstones { get; init; } = 2_000_000;
}
