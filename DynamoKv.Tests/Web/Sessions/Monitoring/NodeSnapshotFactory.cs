using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Builds node snapshots with a given membership view, without running a node.</summary>
internal static class NodeSnapshotFactory
{
    public static NodeId NodeA { get; } = new("a");

    public static NodeId NodeB { get; } = new("b");

    public static NodeId NodeC { get; } = new("c");

    /// <summary>
    /// Creates a snapshot of node "a" with the given members. Adds node "a" as a member if it is not listed.
    /// </summary>
    public static NodeSnapshot CreateSnapshot(params (NodeId Id, PeerStatus Status, MemberPhase Phase)[] members)
    {
        var all = members.Any(member => member.Id == NodeA) ? members : [(NodeA, PeerStatus.Up, MemberPhase.Joined), .. members];
        var joined = all.Where(member => member.Phase == MemberPhase.Joined).Select(member => new RingMember(member.Id));
        return new NodeSnapshot(NodeA, 1, 0, [], default)
        {
            Placement = new Placement(HashRing.Build([.. joined], new RingOptions()), null, 1),
            Handoff = new HandoffSnapshot([], 0, 0),
            Membership = new MembershipSnapshot([.. all.Select(member => CreateMemberView(member.Id, member.Status, member.Phase))], 1, 1, [], null),
        };
    }

    private static MemberView CreateMemberView(NodeId id, PeerStatus status, MemberPhase phase) =>
        new(MemberRecord.Founder(new RingMember(id)) with { Phase = phase }, status, 0, null, 1, 1);
}
