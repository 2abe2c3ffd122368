// Response types that describe a cluster. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>A node's address, status and uptime.</summary>
[Description(
    "The status field is alive (up), suspected (paused or unreachable), failed (crashed) or unknown. In a "
    + "simulation, last_seen and start_time are in simulated seconds since the run started, and the address is only a "
    + "label. heartbeat_count is the number of gossip rounds since the node last started, or 0 while it is down.")]
internal sealed record NodeInfo(
    string Id, string Address, string Status, double? LastSeen, double? StartTime, long HeartbeatCount, double UptimeSeconds);

/// <summary>A token (a position on the ring) and the node that owns it.</summary>
internal sealed record RingToken(uint Hash, string NodeId);

/// <summary>The ring, with its tokens sorted by hash.</summary>
[Description(
    "virtual_nodes is the total number of virtual nodes. The replicas field is the number of virtual nodes per "
    + "node, not the replication factor.")]
internal sealed record RingInfo(int PhysicalNodes, int VirtualNodes, int Replicas, IReadOnlyList<RingToken> Ring);

/// <summary>A node's storage statistics.</summary>
[Description(
    "key_count is the number of keys with a live value. event_count is the number of events that this node has "
    + "logged. hint_count is the number of hints that it stores for other nodes. current_time is in simulated "
    + "seconds. data_path is null if the data is stored in memory. If the node did not respond, the stale field is "
    + "present and true. In that case, the key and hint counts are the last ones reported, and the other disk metrics "
    + "are 0.")]
internal record StorageStats(
    string NodeId, string? DataPath, long KeyCount, IReadOnlyDictionary<string, long> VectorClock, long EventCount,
    IReadOnlyList<string> KnownNodes, double CurrentTime, long HintCount, long TombstoneCount, long Bytes)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Stale { get; init; }

    /// <summary>The number of unrepaired corrupt rows. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? CorruptRows { get; init; }

    /// <summary>The first 100 readable keys of the corrupt rows. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? CorruptKeys { get; init; }
}

/// <summary>A node's storage statistics and its first 1,000 live keys.</summary>
internal sealed record StorageAnswer : StorageStats
{
    public StorageAnswer(StorageStats stats, IReadOnlyList<string> keys, bool isTruncated)
        : base(stats) => (Keys, Truncated) = (keys, isTruncated);

    [JsonPropertyOrder(1)]
    public IReadOnlyList<string> Keys { get; }

    [JsonPropertyOrder(1)]
    public bool Truncated { get; }
}

/// <summary>A node's health as observed by the other nodes.</summary>
[Description(
    "is_alive is null if the node is paused or its state is unknown. failure_count is the number of nodes that "
    + "currently suspect that this node has failed. response_time_ms is the latency of the last response from a real "
    + "node, and is null in a simulation.")]
internal sealed record HealthStatus(string NodeId, bool? IsAlive, double LastChecked, double? ResponseTimeMs, int FailureCount);

/// <summary>The replication settings and current quorum availability.</summary>
[Description(
    "quorum_size is the smallest number of replicas that forms a majority of replication_factor. The copies field "
    + "is the number of replicas per key: replication_factor or the number of members, whichever is smaller. "
    + "quorum_available is false if reads or writes of some keys are certain to fail with the default quorums. "
    + "A real member that missed the status request counts if the failure detector considers it reachable.")]
internal sealed record ReplStatus(
    int ReplicationFactor, int QuorumSize, int ReadQuorum, int WriteQuorum, int TotalNodes, int AliveNodes, string CurrentNode,
    bool QuorumAvailable, IReadOnlyDictionary<string, HealthStatus> NodeHealth, int Copies);

/// <summary>A node's state, storage statistics and replication status.</summary>
[Description(
    "version and commit identify the build of the responding server. commit is null if the server was built outside "
    + "a Git checkout. The 'waiting' field lists the tasks that are waiting for other nodes. The clock field is "
    + "absent in a simulation, and if the node did not respond. It is safe to stop any "
    + "one member if stop_blockers is empty and stop_warning is absent. With the 'stop' parameter, stop_check "
    + "replaces stop_warning. On a real node, the message has one line per finding, after a one-sentence summary. "
    + "unwritable_members lists the responding members that cannot store writes, and is absent if there are none. "
    + "kept_rows counts the rows that a real node kept when it left, because the other members rejected them.")]
internal sealed record StatusAnswer(
    NodeInfo Node, StorageStats Storage, ReplStatus Replication, string Mode, string Version, double Timestamp, string Message, string? Commit, IReadOnlyList<WaitInfo> Waiting,
    IReadOnlyList<StopBlockerInfo> StopBlockers)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ClockInfo? Clock { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? StopWarning { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StopCheckInfo? StopCheck { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? UnwritableMembers { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? KeptRows { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public UndoInfo? Undo { get; init; }

    /// <summary>The progress of the members' rebuilds and catch-ups. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<RecoveryInfo>? Recoveries { get; init; }
}

/// <summary>How far back the deletes of a real cluster can be undone.</summary>
[Description(
    "reaped_until is the time of the newest delete whose tombstone has been reaped, in Unix seconds, or null if there "
    + "is none. The message also names the members that keep deletes for a shorter time than usual.")]
internal sealed record UndoInfo(double? ReapedUntil, string Message);

/// <summary>A task, such as hint delivery or a membership change, that is waiting for other nodes.</summary>
[Description(
    "The 'what' field names the task: a membership change, a rollback audit, a replica rebuild, a catch-up, hint "
    + "delivery or tombstone reaping. The 'for' field lists the nodes that the task is waiting for.")]
internal sealed record WaitInfo(string What, IReadOnlyList<string> For, double Seconds);

/// <summary>The response to GET /api/v1/ring.</summary>
internal sealed record RingAnswer(RingInfo Ring, IReadOnlyList<NodeInfo> Nodes, IReadOnlyList<MemberShareInfo> Shares);

/// <summary>A member's rack, and its share of the keys.</summary>
[Description("The share field is the share of all keys, from 0 to 1, for which the member is a replica.")]
internal sealed record MemberShareInfo(string NodeId, double Share, string? Rack);

/// <summary>The cluster's ring, nodes, pending membership changes and transfers.</summary>
internal sealed record ClusterAnswer(ClusterInfo Cluster, string CurrentNode, PendingMembers Pending, IReadOnlyList<TransferInfo> Transfers)
{
    /// <summary>The members that did not report their transfers. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Unresponsive { get; init; }
}

/// <summary>The cluster's ring and nodes.</summary>
internal sealed record ClusterInfo(RingInfo Ring, IReadOnlyList<NodeInfo> Nodes);

/// <summary>The members that are joining or leaving, according to the queried node.</summary>
internal sealed record PendingMembers(IReadOnlyList<string> Joining, IReadOnlyList<string> Leaving);

/// <summary>A transfer of ranges from one node to another.</summary>
[Description(
    "The state of the transfer is offered, running, waiting, paused or done. keys_total is the number of keys to "
    + "transfer, or null if that number is not known yet.")]
internal sealed record TransferInfo(
    string From, string To, string Range, string Reason, long KeysDone, long? KeysTotal, long BytesPerSecond, string State, string? Error);
