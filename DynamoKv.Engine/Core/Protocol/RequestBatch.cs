namespace DynamoKv.Engine.Protocol;

/// <summary>A batch of queued requests that a node processes in one step.</summary>
/// <remarks>Each request gets its own response, but writes may share replication messages (docs/adr/0036).</remarks>
/// <param name="Requests">The requests, in arrival order.</param>
/// <param name="KnowsBulk">Reports whether a peer may be sent a <see cref="Message.BulkPut"/>.</param>
internal sealed record RequestBatch(ImmutableArray<ClientRequest> Requests, Func<NodeId, bool> KnowsBulk)
{
    /// <summary>The requests forwarded by other nodes, which are processed first.</summary>
    public ImmutableArray<Message.ForwardedRequest> Forwarded { get; init; } = [];
}
