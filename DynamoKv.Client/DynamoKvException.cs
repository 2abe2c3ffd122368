namespace DynamoKv.Client;

/// <summary>An error from DynamoKv or from the network. If a write throws it, the write was not applied.</summary>
/// <remarks>A call to a <see cref="DynamoKvCache"/> can make several writes, so it may still take effect.</remarks>
/// <param name="error">The cause.</param>
/// <param name="message">What failed, why, and what to do next.</param>
/// <param name="innerException">The underlying exception, if any.</param>
public sealed class DynamoKvException(DynamoKvError error, string message, Exception? innerException = null)
    : Exception(message, innerException)
{
    /// <summary>The cause.</summary>
    public DynamoKvError Error { get; } = error;

    /// <summary>The address to which the request was sent, if any.</summary>
    public Uri? Node { get; init; }

    /// <summary>The HTTP status, or null if there was no response.</summary>
    public int? Status { get; init; }

    /// <summary>How long the server asked the client to wait before retrying, if it did.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The response's X-Dynamo-Details header, which a server sends only on request.</summary>
    internal string? Details { get; init; }

    /// <summary>True if the node reports that it or its coordinator got too few responses from other nodes.</summary>
    internal bool IsQuorumFailure { get; init; }

    /// <summary>True if other members kept the node from listing all keys. The node itself is healthy.</summary>
    internal bool IsIncompleteListing { get; init; }
}
