// Response types for membership and gossip. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>The result of a membership request, with the cluster state and the current plan.</summary>
[Description(
    "The plan field contains the membership changes planned on the queried node, or is null if there are none.")]
internal sealed record MembershipAnswer(string Message, ClusterAnswer Cluster, PlanInfo? Plan)
{
    /// <summary>The members that a clear could not reach, which may still have a plan. Omitted if empty.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Unreachable { get; init; }
}

/// <summary>The response to POST /api/v1/cluster/plan.</summary>
internal sealed record PlanAnswer(string Message, PlanInfo? Plan, double Timestamp);

/// <summary>A planned membership change and its expected effects.</summary>
[Description(
    "The 'at' field is the node that stores the plan. The 'quorum' field contains N, R and W after the change, or "
    + "is null if they do not change. The 'before' and 'after' fields are the share of all keys, from 0 to 1, "
    + "for which each node is a replica. "
    + "keys_to_move is estimated from the share of the ring that moves, and counts each replica of a key separately. "
    + "If is_upper_bound is present, a change is in progress, and fewer keys may move. "
    + "To commit only this plan, pass its 'id' as the 'plan' parameter of POST cluster/commit. "
    + "gives_up lists the leaving members that do not respond, and whose unreplicated writes the plan would give up. "
    + "To accept that loss, pass their names as the 'give_up' parameter. The disks field is absent in a simulation.")]
internal sealed record PlanInfo(
    string At, IReadOnlyList<string> Joining, IReadOnlyList<string> Leaving, IReadOnlyList<ShareInfo> Shares, IReadOnlyList<MoveInfo> Moves, long KeysToMove, QuorumShape? Quorum,
    string Id, IReadOnlyList<string> GivesUp)
{
    /// <summary>True during a change, when a joining node has only some of its keys. Otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsUpperBound { get; init; }

    /// <summary>The estimated disk space of each real member. Omitted in a simulation.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<DiskEstimateInfo>? Disks { get; init; }
}

/// <summary>A member's estimated disk space at the end of a planned change.</summary>
[Description(
    "free_bytes is the space for new values now. free_bytes_after is that space when the change ends, before the "
    + "member removes the keys that it no longer owns. It is negative if the incoming data does not fit. could_fill is "
    + "true if the member receives data, and less than a tenth of its database size would be left. A field is null if "
    + "it is unknown. The estimates assume that each member has a volume of its own.")]
internal sealed record DiskEstimateInfo(
    string NodeId, long? FreeBytes, long? IncomingBytes, long? FreeBytesAfter, bool? CouldFill);

/// <summary>The replication factor (N), read quorum (R) and write quorum (W).</summary>
[Description(
    "n is the number of replicas per key. r is the number of responses required for a read. w is the number of "
    + "acknowledgements required for a write. pr and pw specify how many of those must come from primary replicas.")]
internal sealed record QuorumShape(int N, int R, int W, int Pr, int Pw);

/// <summary>The cluster's current and pending values of N, R and W.</summary>
[Description(
    "The 'next' field contains the values of N, R and W that will apply when the change in progress completes, or "
    + "is null if no change is in progress. The 'copies' field is the current number of replicas per key: n or the "
    + "number of members, whichever is smaller.")]
internal sealed record QuorumAnswer(QuorumShape Quorum, QuorumShape? Next, int Copies, int Members, string Message);

/// <summary>The share of the keys that a node replicates before and after a planned change.</summary>
internal sealed record ShareInfo(string NodeId, double Before, double After, string? Rack);

/// <summary>The data that a planned change would move from one node to another.</summary>
internal sealed record MoveInfo(string From, string To, double RingShare, long Keys);

/// <summary>A member's state as observed by one node.</summary>
[Description(
    "last_seen is in simulated seconds since the run started. status is the queried node's view of the member: alive, "
    + "suspected, dead or unknown. phi is the failure detector's suspicion level, or null if gossip is disabled. "
    + "version and commit identify the member's build. They are null if the member is not responding.")]
internal sealed record PeerInfo(
    string NodeId, string Address, string Status, double? LastSeen, long HeartbeatSeq, long Incarnation, double? Phi, string Phase,
    string? Version, string? Commit, string? Rack);

/// <summary>The response to GET /gossip/members.</summary>
internal sealed record GossipMembersAnswer(
    IReadOnlyDictionary<string, PeerInfo> ClusterMembers, int TotalMembers, int AliveMembers, string CurrentNode, double Timestamp);

/// <summary>The response to GET /gossip/status.</summary>
internal sealed record GossipStatusAnswer(GossipCounts GossipStatus, GossipConfig Config, double Timestamp);

/// <summary>The number of members in each state, as observed by one node.</summary>
internal sealed record GossipCounts(string CurrentNode, int ClusterSize, int AliveNodes, int SuspectedNodes, int DeadNodes, int ActiveRumors);

/// <summary>The gossip settings. Intervals and timeouts are in seconds.</summary>
[Description(
    "suspicion_timeout is null if the failure detector uses a phi threshold instead of a timeout. gossip_interval is "
    + "null if gossip is disabled.")]
internal sealed record GossipConfig(double? GossipInterval, double ProbeInterval, double? SuspicionTimeout, double? PhiThreshold);

/// <summary>The response to GET /gossip/rumors.</summary>
internal sealed record RumorsAnswer(IReadOnlyDictionary<string, RumorInfo> Rumors, int TotalRumors, double Timestamp);

/// <summary>A membership change that has not yet reached every running node.</summary>
[Description(
    "The origin field is the first node that learned of the change, or null if that happened too long ago to be "
    + "determined. timestamp is in simulated seconds. spread_count is the number of nodes that know about the change.")]
internal sealed record RumorInfo(string Type, RumorData Data, string? Origin, double Timestamp, int SpreadCount);

/// <summary>The member affected by a membership change.</summary>
internal sealed record RumorData(string NodeId, int Generation)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Address { get; init; }
}
