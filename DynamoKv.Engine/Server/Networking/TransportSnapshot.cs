// Transport statistics for metrics and the UI.
using DynamoKv.Engine.Networking.Faults;

namespace DynamoKv.Engine.Networking;

/// <summary>Cumulative transport statistics.</summary>
/// <param name="Peers">The statistics for each peer, sorted by node ID.</param>
/// <param name="CallersRefused">The number of incoming connections that were rejected.</param>
/// <param name="CalleesRefused">The number of outgoing connections that either side rejected.</param>
/// <param name="Malformed">The number of streams that were closed because of invalid data.</param>
/// <param name="UnknownKinds">The number of skipped messages from newer protocol versions.</param>
/// <param name="UnknownFields">The number of skipped fields from newer protocol versions.</param>
/// <param name="ToNobody">The number of messages dropped because the receiver is not a member.</param>
internal sealed record TransportSnapshot(
    ImmutableArray<PeerMetrics> Peers, long CallersRefused, long CalleesRefused, long Malformed, long UnknownKinds, long UnknownFields,
    long ToNobody, long QuestionsAsked, long QuestionsAnswered, ImmutableArray<ActiveLinkFault> Faults);

/// <summary>The state of the connection to a peer.</summary>
internal enum LinkState
{
    /// <summary>No connection is open or being attempted.</summary>
    Idle,

    Connecting,

    Connected,

    /// <summary>The peer was unreachable, and the link is waiting to reconnect.</summary>
    Resting,
}

/// <summary>Traffic statistics for one peer, and its last connection error (null while it is reachable).</summary>
/// <param name="Connections">The number of successful connections, including reconnects.</param>
internal sealed record PeerMetrics(
    NodeId Peer, string? Address, LinkState State, int Queued, Traffic Sent, Traffic Received, DroppedMessages Dropped, long Connections, string? Trouble)
{
    /// <inheritdoc cref="LinkStatus.Delay"/>
    public TimeSpan Delay { get; init; }
}

/// <summary>Traffic counters for one direction.</summary>
/// <param name="Batches">The number of frames.</param>
/// <param name="LargestBatch">The largest number of messages in one frame.</param>
internal readonly record struct Traffic(long Messages, long Bytes, long Batches, long LargestBatch);

/// <summary>The numbers of dropped messages, by cause.</summary>
/// <param name="Underway">Messages that were being written when the connection failed.</param>
/// <param name="ByFault">Messages dropped by an injected fault.</param>
/// <param name="ReceiverFull">Incoming messages for which this node had no capacity.</param>
internal readonly record struct DroppedMessages(
    long QueueFull, long Unreachable, long Underway, long TooLarge, long ByFault, long ReceiverFull);
