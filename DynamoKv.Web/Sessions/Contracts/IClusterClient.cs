namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Sends client requests and admin commands to specific nodes. A pending call keeps a simulation running. Thread-safe.
/// </summary>
public interface IClusterClient : IDataClient
{
    /// <summary>Returns a client that sends requests to the given node. If null, the cluster chooses.</summary>
    IDataClient GetClient(NodeId? via) => via is { } node ? new SingleNodeClient(this, node) : this;

    /// <summary>Sends a client request and waits for the response.</summary>
    /// <param name="via">The node that receives the request, or null to rotate through the nodes that are up.</param>
    /// <param name="watcher">
    /// An optional callback that receives the operation ID before a simulated request starts. With a callback, the
    /// request runs at playback speed so that the user can follow it. Without one, a simulation responds immediately.
    /// </param>
    /// <exception cref="RunPausedException">The run is paused.</exception>
    /// <exception cref="NodeDownException">The requested node is down, or all nodes are down.</exception>
    /// <exception cref="RunStoppedException">The run has stopped permanently or was closed.</exception>
    /// <exception cref="ArgumentException">The node does not exist.</exception>
    Task<ClientResponse> SubmitAsync(
        NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation);

    Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, CancellationToken cancellation) =>
        SubmitAsync(via, request, null, cancellation);

    Task<ClientResponse> IDataClient.SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        SubmitAsync(null, request, cancellation);

    /// <summary>Sends an admin command to a node and waits for the response.</summary>
    /// <exception cref="RunPausedException">The run is paused.</exception>
    /// <exception cref="NodeDownException">The node is down.</exception>
    /// <exception cref="NodeUnresponsiveException">The node did not respond, so the outcome is unknown.</exception>
    /// <exception cref="RunStoppedException">The run has stopped permanently or was closed.</exception>
    /// <exception cref="ArgumentException">The node does not exist.</exception>
    Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation);
}
