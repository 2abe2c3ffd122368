namespace DynamoKv.Engine.Node.WallClocks;

/// <summary>The measured offset of a peer's wall clock.</summary>
/// <param name="Offset">
/// How far the peer's clock is ahead of this node's. Null if the peer is down, has not been measured yet, or runs a
/// release that does not send its time.
/// </param>
internal sealed record PeerClock(NodeId Peer, TimeSpan? Offset)
{
    public bool IsSkewed() => Offset?.Duration() > ClockMonitor.MaxSkew;
}
