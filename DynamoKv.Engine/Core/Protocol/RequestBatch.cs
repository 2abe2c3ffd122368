namespace DynamoKv.Engine.Protocol;

/// <summary>A batch of queued requests that a node processes in one step.</summary>
/// <remarks>Each request gets its own response, but writes may share replication messages (docs/adr/0036).</remarks>
/// <param name="Requests">The requests, in arrival order.</param>
internal sealed record RequestBatch(ImmutableArray<ClientRequest> Requests)
{
    /// <summary>The requests forwarded by other nodes, which are processed first.</summary>
    public ImmutableArray<Message.ForwardedRequest> Forwarded { get; init; } = [];
}
