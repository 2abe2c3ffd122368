// Snapshots of one node's view of the cluster membership.
using System.Text.Json.Serialization;
using DynamoKv.Engine.Node.MembershipChanges;

namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>A snapshot of one node's view of the cluster membership.</summary>
/// <param name="Members">All current and former members, sorted.</param>
/// <param name="Epoch">A counter that increases with every membership change.</param>
/// <param name="Digest">The hash of the durable membership state.</param>
/// <param name="WaitingFor">The members that the pending change is waiting for.</param>
/// <param name="Plan">The changes staged on this node, or null if there are none.</param>
public sealed record MembershipSnapshot(
    ImmutableArray<MemberView> Members, long Epoch, ulong Digest, ImmutableArray<NodeId> WaitingFor, MembershipPlan? Plan)
{
    /// <summary>The members that have not been removed.</summary>
    public IEnumerable<MemberView> Present => Members.Where(member => member.Record.Phase != MemberPhase.Removed);

    /// <summary>The cluster's N, R and W, or null if they are unknown or not reported.</summary>
    public QuorumRecord? Numbers { get; init; }

    /// <summary>The facts that decide whom a change waits for.</summary>
    [JsonInclude]
    internal ChangeWait? Wait { get; init; }

    /// <summary>
    /// Returns the ring that the staged plan would produce, or null if nothing is staged. The result is the same in
    /// every process.
    /// </summary>
    public HashRing? StagedRing(RingFactory rings) => Plan is null
        ? null
        : MembershipView.Of(Members.Select(member => member.Record)).With(Plan.Staged).Place(rings)?.Next;
}

/// <summary>One member as seen by one node.</summary>
/// <param name="Status">The member's status according to the local failure detector.</param>
/// <param name="Phi">The failure detector's suspicion level.</param>
/// <param name="LastHeard">
/// The arrival time of the latest heartbeat. Null if there was none, or only a single relayed one of unknown age.
/// </param>
/// <param name="Life">The latest incarnation, or 0 if unknown.</param>
/// <param name="Heartbeat">The latest heartbeat counter.</param>
public sealed record MemberView(MemberRecord Record, PeerStatus Status, double Phi, Instant? LastHeard, long Life, long Heartbeat)
{
    /// <summary>The latest gossip round-trip time to the member, or null if not measured or not reported.</summary>
    public TimeSpan? AnswerTime { get; init; }
}
