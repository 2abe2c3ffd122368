using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Hosting.Supervision;

namespace DynamoKv.Engine.Hosting;

/// <summary>Resource limits and startup settings for a real node. No public option affects the protocol.</summary>
internal sealed record NodeHostOptions
{
    public static NodeHostOptions Default { get; } = new();

    /// <summary>The maximum inputs per commit. The messages of one frame are always committed together.</summary>
    public int MaxBatch { get; init; } = 1024;

    /// <summary>The maximum number of queued requests, commands and inspections. Any excess is rejected.</summary>
    public int MaxWaitingRequests { get; init; } = 10_000;

    /// <summary>The maximum number of queued peer messages. Excess messages are dropped.</summary>
    public int MaxWaitingMessages { get; init; } = 50_000;

    /// <summary>The maximum total size of queued peer frames. Excess frames are dropped.</summary>
    public long MaxWaitingBytes { get; init; } = 256L * 1024 * 1024;

    public int MaxOpenRequests { get; init; } = 20_000;

    public int MaxOpenCommands { get; init; } = 1_000;

    /// <summary>The delay before a failed node restarts. Doubles with each consecutive failure.</summary>
    public TimeSpan FirstRetry { get; init; } = TimeSpan.FromMilliseconds(250);

    public TimeSpan LongestRetry { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a node must run without failing before the restart backoff is reset.</summary>
    public TimeSpan GoodLife { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The number of recent events retained per key, or 0 to retain none.</summary>
    public int MaxEventsOfKey { get; init; } = 20;

    /// <summary>The maximum events retained for all keys. The least recently active key is evicted first.</summary>
    public int MaxEventsKept { get; init; } = 20_000;

    /// <summary>The maximum total size of the values in retained events. The newest event is always retained.</summary>
    public long MaxBytesOfEvents { get; init; } = 16 * 1024 * 1024;

    /// <summary>How long a stopping node waits for requests in progress.</summary>
    public TimeSpan StopWithin { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The interval at which the store runs maintenance, whether the node is idle or busy.</summary>
    public TimeSpan IdleAfter { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The founding members, used if the store has no membership. Empty for a joining node.</summary>
    public ImmutableArray<Founder> Founders { get; init; } = [];

    /// <summary>Differs from the production profile only in a real run of a scenario.</summary>
    internal ProtocolProfile Profile { get; init; } = ProtocolProfile.Production;

    /// <summary>Differs from the default only in a real run of a scenario. All members must agree on it.</summary>
    internal RingOptions Ring { get; init; } = new();

    /// <summary>The client address that the node publishes in its member record, or empty to publish none.</summary>
    internal string Address { get; init; } = "";

    /// <inheritdoc cref="NodeEnvironment.DeletedKeysMayReturn"/>
    internal bool DeletedKeysMayReturn { get; init; }

    /// <summary>The folder for the rows that are set aside after a rollback, or null to leave them stored.</summary>
    internal string? SetAsideFolder { get; init; }

    internal IReplicaRecoveryObserver? Recovery { get; init; }

    internal MemberClaimFence? ClaimFence { get; init; }

    internal MoveGuard? MoveGuard { get; init; }

    internal MoveFence? MoveFence { get; init; }

    /// <summary>The seeds and founders that the operator specified.</summary>
    internal ContactList Contacts { get; init; } = new([]);

    /// <summary>Called before the founders are stored on an empty disk. It throws to prevent the start.</summary>
    internal Action? ValidateFounders { get; init; }
}
