namespace DynamoKv.Engine.Node.FailureDetection;

/// <summary>Defines the members that a message to the operator calls unresponsive.</summary>
/// <remarks>
/// The definition includes every kind of doubt, so a warning never comes later than the decision that it is about.
/// Decisions use narrower tests: requests avoid a peer that is not <see cref="NodeScope.IsReachable"/>, and only a
/// member that <see cref="NodeScope.IsPresumedLost"/> can be given up.
/// </remarks>
internal static class UnresponsivePeers
{
    /// <summary>Returns the peers that have missed heartbeats or a request, or have never been heard from.</summary>
    public static ImmutableSortedSet<NodeId> Find(NodeSnapshot observer)
    {
        var membership = observer.Membership;
        var doubted = membership.Members.Where(member => member.Status != PeerStatus.Up);
        var removed = membership.Members.Where(member => member.Record.Phase == MemberPhase.Removed);
        ImmutableSortedSet<NodeId> peers =
            [.. doubted.Select(member => member.Record.Id), .. observer.Suspects, .. membership.Wait?.Silent ?? []];
        return peers.Except(removed.Select(member => member.Record.Id));
    }
}
