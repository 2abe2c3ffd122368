namespace DynamoKv.Engine.Networking;

/// <summary>Whether replica traffic can flow between this node and a peer. Each direction has a connection.</summary>
/// <param name="SendError">Why this node cannot connect to the peer, or null if no lasting error is known.</param>
/// <param name="IsReceiveBlocked">True if this node has connected, but the peer has not connected back.</param>
/// <param name="Address">The peer's node address, or null if it is unknown.</param>
internal sealed record LinkStatus(NodeId Peer, string? SendError, bool IsReceiveBlocked, string? Address)
{
    public bool IsBroken => IsReceiveBlocked || SendError is not null;

    /// <summary>The age of the oldest undelivered message, or zero if there is none or no connection.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>True once a connection attempt has succeeded or failed.</summary>
    public bool IsTried { get; init; }

    /// <summary>Why the peer rejected the latest connection attempt, or null if it did not.</summary>
    public string? Rejection { get; init; }
}
