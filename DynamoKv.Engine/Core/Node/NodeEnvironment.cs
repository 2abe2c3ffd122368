using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node;

/// <summary>Everything that a host decides or observes for a node, apart from its inputs and its store.</summary>
/// <param name="IsPeerDisconnecting">
/// Reports whether a peer is shutting down or has just disconnected. A networked host knows this before any request
/// times out.
/// </param>
internal sealed record NodeEnvironment(ProtocolProfile Profile, Func<NodeId, bool> IsPeerDisconnecting)
{
    public static NodeEnvironment Plain { get; } = new(ProtocolProfile.Plain, static _ => false);

    /// <summary>
    /// Returns the newest <see cref="WireVersion"/> that both this node and a peer support, or null while they are not
    /// connected. Simulated nodes are always connected.
    /// </summary>
    public Func<NodeId, int?> GetWireVersion { get; init; } = static _ => WireVersion.Current;

    /// <summary>
    /// Returns the age of the oldest message that this node has sent to a peer and that may still arrive, or zero if
    /// there is none. Returns null in a simulation whose links have no queues.
    /// </summary>
    public Func<NodeId, TimeSpan?> GetLinkDelay { get; init; } = static _ => null;

    /// <summary>The client address that a real node publishes, or empty for none. Null in the simulator.</summary>
    public string? AdvertisedAddress { get; init; }

    /// <summary>True to keep all data after a rollback, even values that the cluster has reaped.</summary>
    public bool DeletedKeysMayReturn { get; init; }

    /// <summary>Reports how long the node has worked. If it is null, recovery never waits for clients.</summary>
    public Func<WorkTimes>? GetWorkTimes { get; init; }

    /// <summary>Reports the healthy peers that a random run makes this node presume lost. Null on real nodes.</summary>
    public Func<NodeId, bool>? IsWronglyPresumedLost { get; init; }
}
