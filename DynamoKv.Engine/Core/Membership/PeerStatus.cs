namespace DynamoKv.Engine.Membership;

/// <summary>A node's local assessment of whether a peer is up (Dynamo paper, section 4.8.3).</summary>
/// <remarks>Nodes do not vote on a peer's status, so they may disagree.</remarks>
public enum PeerStatus
{
    /// <summary>No message or heartbeat has been received from the peer.</summary>
    Unknown,

    Up,

    /// <summary>The peer failed to respond to a request or has been silent for unusually long.</summary>
    Suspect,

    /// <summary>The peer has been silent long enough to be considered down.</summary>
    Down,
}
