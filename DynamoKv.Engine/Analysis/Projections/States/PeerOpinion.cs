namespace DynamoKv.Engine.Projections.States;

/// <summary>A node's reported view of a peer. Without a report, the status is unknown rather than down.</summary>
/// <param name="Status">The failure detector's latest result in this incarnation.</param>
/// <param name="Since">The time of the last status change, or null if none was reported.</param>
internal sealed record PeerOpinion(PeerStatus Status, Instant? Since)
{
    public static PeerOpinion None { get; } = new(PeerStatus.Unknown, null);

    /// <summary>The failure detector's suspicion level (phi) at the last status change, or null if unknown.</summary>
    public double? Phi { get; init; }

    /// <summary>How long the peer had been unresponsive at the last status change, or null if unknown.</summary>
    public TimeSpan? Silence { get; init; }

    /// <summary>The time at which operations began skipping this peer, or null if it is not being skipped.</summary>
    public Instant? PassedBySince { get; init; }

    /// <summary>The peer's membership phase, or null if it has not changed since the run started.</summary>
    public MemberPhase? Phase { get; init; }
}
