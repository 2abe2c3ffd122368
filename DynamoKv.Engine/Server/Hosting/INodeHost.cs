// The interface through which the API and the UI reach a real node, and its related types.
using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting;

/// <summary>Hosts one real node. Thread-safe: all calls are queued to the node's single event loop.</summary>
internal interface INodeHost : IMessageReceiver
{
    NodeId Id { get; }

    /// <summary>The node's effective options. N, R and W come from the cluster, not from local settings.</summary>
    NodeOptions Options { get; }

    /// <summary>The node's view of the ring, which has no other members until the node joins a cluster.</summary>
    HashRing Ring => HashRing.Build([new RingMember(Id)], new RingOptions());

    /// <summary>A message that explains why the node is unavailable, or null if the node is healthy.</summary>
    string? Trouble { get; }

    /// <summary>Submits a client request. The response is returned only after its writes are committed.</summary>
    /// <exception cref="NodeBusyException">The node is overloaded or unavailable. Nothing was done.</exception>
    /// <exception cref="NodeStoppedException">The node stopped. The outcome is unknown.</exception>
    Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        SubmitAsync(operation => request with { Operation = operation }, cancellation);

    /// <summary>Submits a request through a factory, for callers that need the operation ID in advance.</summary>
    /// <param name="request">Creates the request from its ID. Runs on the event loop and must be fast.</param>
    Task<ClientResponse> SubmitAsync(Func<OperationId, ClientRequest> request, CancellationToken cancellation);

    /// <summary>Submits a batch of requests, each of which receives its own response or failure.</summary>
    void Submit(ReadOnlySpan<DirectRequest> requests)
    {
        foreach (var request in requests)
        {
            _ = request.SubmitAsync(this);
        }
    }

    /// <summary>Sends an administrative command to the node.</summary>
    /// <exception cref="NodeBusyException">The node is overloaded or unavailable. Nothing was done.</exception>
    /// <exception cref="NodeStoppedException">The node stopped. The outcome is unknown.</exception>
    Task<CommandAnswer> SendCommandAsync(NodeCommand command, CancellationToken cancellation) =>
        SendCommandAsync(number => command with { Number = number }, cancellation);

    /// <summary>Sends a command through a factory, for callers that need the command number in advance.</summary>
    /// <param name="command">Creates the command from its number. Runs on the event loop and must be fast.</param>
    Task<CommandAnswer> SendCommandAsync(Func<long, NodeCommand> command, CancellationToken cancellation);

    /// <summary>Runs a fast, read-only function against the node on its event loop, between two steps.</summary>
    /// <exception cref="NodeBusyException">The node is overloaded or unavailable.</exception>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    Task<T> LookAsync<T>(Func<DynamoNode, T> look, CancellationToken cancellation);

    /// <summary>
    /// Returns recent change and error events for a key, oldest first. Events are retained even without listeners,
    /// subject to limits such as <see cref="NodeHostOptions.MaxEventsOfKey"/>.
    /// </summary>
    /// <exception cref="NodeBusyException">The node is overloaded or unavailable.</exception>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    Task<IReadOnlyList<TracedStep>> EventsOfAsync(Key key, CancellationToken cancellation) => Task.FromResult<IReadOnlyList<TracedStep>>([]);

    /// <summary>Subscribes to the node's trace events. Full tracing is enabled only while listeners exist.</summary>
    /// <param name="listener">Called in order on the event loop after each commit. Must not block.</param>
    IDisposable Listen(Action<TracedStep> listener);
}

/// <summary>A trace event that a node emitted after a commit, with the node's timestamp.</summary>
internal readonly record struct TracedStep(Instant At, TraceEvent What);

/// <summary>Thrown when a node is overloaded or unavailable. The request had no effect and can be retried.</summary>
internal sealed class NodeBusyException(string message) : Exception(message);

/// <summary>Thrown when a node stops while a request is in progress. The outcome is unknown.</summary>
internal sealed class NodeStoppedException(string message) : Exception(message);
