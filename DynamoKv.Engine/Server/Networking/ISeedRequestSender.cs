// Requests to seed nodes, which are known only by their addresses.
namespace DynamoKv.Engine.Networking;

/// <summary>Sends authenticated requests to a seed node whose ID is not yet known. Thread-safe.</summary>
internal interface ISeedRequestSender
{
    /// <summary>Sends a request to a seed address, such as http://127.0.0.1:8081, and returns the response.</summary>
    /// <exception cref="SeedSilentException">The seed is unreachable or the request timed out.</exception>
    Task<ReadOnlyMemory<byte>> AskAsync(string address, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation);
}

/// <summary>Thrown when a seed node does not respond to a request.</summary>
internal sealed class SeedSilentException(string address, string message) : Exception(message)
{
    public string Address => address;

    /// <summary>True if a node responded, but has a different cluster identity.</summary>
    internal bool IsOtherCluster { get; init; }

    /// <summary>True if the node responded, but runs a release that is no longer supported.</summary>
    internal bool IsTooOld { get; init; }
}
