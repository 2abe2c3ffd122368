// Requests between cluster members for the UI and administration, outside the replication protocol.
namespace DynamoKv.Engine.Networking;

/// <summary>
/// Queries other members for the UI and administration, over the same authenticated transport as protocol messages.
/// Replication never depends on these requests. Thread-safe.
/// </summary>
internal interface IPeerRequestSender
{
    /// <summary>Sends a request to a member and returns its response.</summary>
    /// <exception cref="PeerSilentException">The peer is unreachable or the request timed out.</exception>
    Task<ReadOnlyMemory<byte>> AskAsync(NodeId peer, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation);

    /// <summary>Streams responses from a member until either side closes the stream.</summary>
    /// <exception cref="PeerSilentException">The peer became unreachable.</exception>
    IAsyncEnumerable<ReadOnlyMemory<byte>> FollowAsync(NodeId peer, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation);
}

/// <summary>Handles requests from other cluster members. Thread-safe.</summary>
internal interface IPeerRequestHandler
{
    Task<ReadOnlyMemory<byte>> AnswerAsync(NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation);

    IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation);
}

/// <summary>Thrown when a cluster member does not respond to a request.</summary>
internal sealed class PeerSilentException(NodeId peer, string message) : Exception(message)
{
    public NodeId Peer => peer;
}
