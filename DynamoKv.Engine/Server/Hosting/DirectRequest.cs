using DynamoKv.Engine.Hosting.Requests;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// A client request that receives its response directly on the node's event loop. This avoids a task and a thread
/// wake-up per request, which would dominate the cost at high concurrency.
/// </summary>
internal abstract class DirectRequest : IPendingRequest
{
    bool IHostWorkItem.IsCompleted => false;

    long IPendingRequest.ArrivalTimestamp => ArrivalTimestamp;

    /// <summary>The monotonic arrival timestamp, or 0 if metrics are disabled.</summary>
    internal long ArrivalTimestamp { get; set; }

    public abstract OperationKind Kind { get; }

    /// <summary>Creates the request with its assigned ID. Runs on the event loop; must be fast and not throw.</summary>
    public abstract ClientRequest Named(OperationId operation);

    /// <summary>Handles the response on the event loop after the commit. Must not block or throw.</summary>
    public abstract void Answer(ClientResponse response);

    /// <summary>
    /// Handles a failure on a thread pool thread. Receives the exception that
    /// <see cref="INodeHost.SubmitAsync(ClientRequest, CancellationToken)"/> would have thrown.
    /// </summary>
    public abstract void Fail(Exception why);

    /// <summary>Submits the request to a host that supports only task-based requests.</summary>
    internal async Task SubmitAsync(INodeHost host)
    {
        try
        {
            Answer(await host.SubmitAsync(Named, CancellationToken.None));
        }
        catch (Exception why)
        {
            Fail(why);
        }
    }

    ClientRequest? IPendingRequest.TryCreateRequest(OperationId operation) => Named(operation);

    void IPendingRequest.DeliverResponse(ClientResponse response, ResponseDispatcher dispatcher) => Answer(response);

    /// <inheritdoc/>
    void IHostWorkItem.Fail(Exception error) =>
        ThreadPool.UnsafeQueueUserWorkItem(static failed => failed.Request.Fail(failed.Why), (Request: this, Why: error), preferLocal: false);
}
