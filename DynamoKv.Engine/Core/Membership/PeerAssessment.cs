namespace DynamoKv.Engine.Membership;

/// <summary>What one node believes about a peer.</summary>
/// <param name="Phase">The peer's membership phase, or null if the node has not reported one.</param>
internal readonly record struct PeerAssessment(NodeId Peer, PeerStatus Status, MemberPhase? Phase)
{
    /// <summary>How long the peer had been silent when its status changed, or zero if that is not reported.</summary>
    public TimeSpan Silence { get; init; }
}
