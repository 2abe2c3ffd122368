namespace DynamoKv.Engine.Simulation;

/// <summary>A period in which a node presumes a peer lost, even though the peer's heartbeats may arrive.</summary>
internal sealed record WrongPresumption(NodeId Observer, NodeId Peer, Instant Start, Instant End)
{
    public bool AppliesTo(NodeId observer, NodeId peer, Instant now) =>
        now >= Start && now < End && observer == Observer && peer == Peer;
}
