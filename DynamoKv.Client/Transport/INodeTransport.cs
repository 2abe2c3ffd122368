using DynamoKv.Client.Retries;
using DynamoKv.Client.Routing;

namespace DynamoKv.Client.Transport;

/// <summary>Makes exactly one attempt of a request on one node, without retries.</summary>
/// <remarks>
/// A write throws <see cref="DynamoKvException"/> only if it was certainly not applied, and otherwise returns
/// <see cref="WriteOutcome.Unknown"/>. Cancellation throws <see cref="OperationCanceledException"/>.
/// </remarks>
internal interface INodeTransport
{
    /// <summary>Called with the address and the offer, if any, when a node responds to a get or write.</summary>
    Action<Uri, RoutingOffer?>? OnResponse { get; set; }

    /// <summary>Returns the node's routing table, or null after any failure.</summary>
    Task<ReplicaMap?> FetchTableAsync(Uri node, CancellationToken cancellationToken);

    /// <summary>Returns true if the node answers and reaches a peer, and false after any failure.</summary>
    Task<bool> ProbeAsync(Uri node, CancellationToken cancellationToken);

    Task<GetResult> GetAsync(Uri node, string key, GetOptions? options, CancellationToken cancellationToken);

    /// <summary>Gets a key, and reports the start of the response if the transport delivers it in parts.</summary>
    Task<GetResult> GetAsync(
        Uri node, string key, GetOptions? options, ReadProgress progress, CancellationToken cancellationToken) =>
        GetAsync(node, key, options, cancellationToken);

    /// <summary>Puts the value, or deletes the key if the value is null.</summary>
    Task<WriteResponse> WriteAsync(
        Uri node, KeyContext context, BinaryData? value, WriteOptions? options, CancellationToken cancellationToken);

    /// <summary>Returns one page of keys. Throws if too few nodes responded for the page to be complete.</summary>
    Task<ListedKeys> ListKeysAsync(Uri node, string? prefix, string? cursor, CancellationToken cancellationToken);

    /// <summary>Returns one result per operation, even if the response was cut short.</summary>
    Task<IReadOnlyList<BatchResult>> BatchAsync(
        Uri node, IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken);
}
