// The heartbeat state that members gossip but do not persist.
namespace DynamoKv.Engine.Membership;

/// <summary>A member's heartbeat. Heartbeats are ordered by incarnation and then by counter.</summary>
/// <param name="Life">The incarnation that sent the heartbeat, or 0 if none has been received.</param>
/// <param name="Heartbeat">The number of gossip rounds in that incarnation.</param>
/// <param name="ReadyFor">
/// The digest of the membership for which the member has received all its data, or 0 if there is none.
/// </param>
public readonly record struct MemberHeartbeat(long Life, long Heartbeat, ulong ReadyFor)
{
    /// <summary>True while the member may hold restored rows that their replicas lack.</summary>
    internal bool HasRestoredRows { get; init; }

    public static MemberHeartbeat Newer(MemberHeartbeat left, MemberHeartbeat right) => right.IsNewerThan(left) ? right : left;

    public bool IsNewerThan(MemberHeartbeat other) => Life > other.Life || (Life == other.Life && Heartbeat > other.Heartbeat);
}

/// <summary>A member's record and its latest heartbeat.</summary>
public readonly record struct MemberState(MemberRecord Record, MemberHeartbeat Pulse);
