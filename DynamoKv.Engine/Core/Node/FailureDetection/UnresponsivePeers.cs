namespace DynamoKv.Engine.Node.FailureDetection;

/// <summary>Defines the members that a message to the operator calls unresponsive.</summary>
/// <remarks>
/// The definition includes every kind of doubt, so a warning never comes later than the decision that it is about.
/// Decisions use narrower tests: requests avoid a peer that is not <see cref="NodeScope.IsReachable"/>, and only a
/// member that <see cref="NodeScope.IsPresumedLost"/> can be given up.
/// </remarks>
internal static class UnresponsivePeers
{
    /// <summary>Returns true if a running node finds a peer unresponsive.</summary>
    public static bool Contains(NodeScope observer, NodeId peer) => peer != observer.Self
        && IsUnresponsive(observer.FailureDetector.GetStatus(peer), observer.IsPresumedLost(peer));

    /// <summary>Returns the members that a node found unresponsive when it reported its status.</summary>
    public static ImmutableSortedSet<NodeId> Find(NodeSnapshot observer) =>
    [
        .. from member in observer.Membership.Present
           let isPresumedLost = observer.Membership.Wait?.Silent.Contains(member.Record.Id) == true
           where IsUnresponsive(member.Status, isPresumedLost)
           select member.Record.Id,
    ];

    // A peer is not up if it has missed heartbeats or a request, or has never been heard from.
    private static bool IsUnresponsive(PeerStatus status, bool isPresumedLost) =>
        status != PeerStatus.Up || isPresumedLost;
}
