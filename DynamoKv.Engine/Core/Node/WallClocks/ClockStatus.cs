namespace DynamoKv.Engine.Node.WallClocks;

/// <summary>How a real node's wall clock compares with the clocks of its peers.</summary>
/// <param name="Peers">The peers, sorted by ID.</param>
/// <param name="IsReapingSuspended">True if skew or a recent forward jump currently prevents reaping.</param>
internal sealed record ClockStatus(ImmutableArray<PeerClock> Peers, bool IsReapingSuspended);
