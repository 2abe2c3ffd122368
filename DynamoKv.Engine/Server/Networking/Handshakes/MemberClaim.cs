namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>Evidence that a node that runs on its own is a member of another cluster and has lost its disk.</summary>
/// <param name="Peer">The member of that cluster that tried to send messages to this node.</param>
/// <param name="Address">The peer's client address, or empty if it has none.</param>
internal sealed record MemberClaim(NodeId Self, NodeId Peer, string Address);
