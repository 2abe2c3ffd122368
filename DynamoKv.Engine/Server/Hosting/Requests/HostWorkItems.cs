// The requests, commands and state inspections that callers queue for a node's event loop.

namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>A work item for the node's event loop whose result a caller awaits.</summary>
internal interface IHostWorkItem
{
    /// <summary>True once the caller is no longer waiting for the result.</summary>
    bool IsCompleted { get; }

    void Fail(Exception error);
}

/// <summary>A client request that is waiting for its response.</summary>
internal interface IPendingRequest : IHostWorkItem
{
    /// <summary>The monotonic arrival timestamp, or 0 if metrics are disabled.</summary>
    long ArrivalTimestamp { get; }

    /// <summary>The kind of operation. Valid only after the request has been assigned an ID.</summary>
    OperationKind Kind { get; }

    /// <summary>Creates the request. If the factory throws, fails the caller's task and returns null.</summary>
    ClientRequest? TryCreateRequest(OperationId operation);

    void DeliverResponse(ClientResponse response, ResponseDispatcher dispatcher);
}

/// <summary>An awaitable result of a work item. Continuations never run on the event loop's thread.</summary>
/// <param name="creationOptions">If continuations are synchronous, the event loop must not complete the task.</param>
internal abstract class PendingResult<TResult>(TaskCreationOptions creationOptions = TaskCreationOptions.RunContinuationsAsynchronously)
    : TaskCompletionSource<TResult>(creationOptions), IHostWorkItem
{
    private CancellationTokenRegistration _cancellation;

    public bool IsCompleted => Task.IsCompleted;

    /// <summary>Cancels the task when the token is canceled. A later result is discarded.</summary>
    public void RegisterCancellation(CancellationToken cancellation)
    {
        if (cancellation.CanBeCanceled)
        {
            _cancellation = cancellation.UnsafeRegister(
                static (waiting, token) => ((PendingResult<TResult>)waiting!).TrySetCanceled(token), this);
        }
    }

    public void Complete(TResult result)
    {
        _cancellation.Unregister();
        TrySetResult(result);
    }

    public virtual void Fail(Exception error)
    {
        _cancellation.Unregister();
        TrySetException(error);
    }
}

/// <summary>
/// A task-based client request. <see cref="ResponseDispatcher"/> completes the task off the event loop and runs its
/// continuation inline, because one thread pool work item per response would cost too much.
/// </summary>
/// <param name="request">The request, or null if the factory creates it.</param>
/// <param name="factory">Creates the request from its ID, or null if the request is supplied.</param>
internal sealed class PendingRequest(ClientRequest? request, Func<OperationId, ClientRequest>? factory = null)
    : PendingResult<ClientResponse>(TaskCreationOptions.None), IPendingRequest
{
    public long ArrivalTimestamp { get; init; }

    public OperationKind Kind { get; private set; }

    public ClientRequest? TryCreateRequest(OperationId operation)
    {
        try
        {
            var created = factory is null ? request! with { Operation = operation } : factory(operation);
            Kind = created.Kind;
            return created;
        }
        catch (Exception exception)
        {
            Fail(exception);
            return null;
        }
    }

    public void DeliverResponse(ClientResponse response, ResponseDispatcher dispatcher) => dispatcher.Add(this, response);

    /// <inheritdoc/>
    public override void Fail(Exception error) => ThreadPool.UnsafeQueueUserWorkItem(static failed => failed.Request.FailInline(failed.Why), (Request: this, Why: error), preferLocal: false);

    private void FailInline(Exception error) => base.Fail(error);
}

/// <summary>An administrative command that is created once the event loop assigns it a number.</summary>
internal sealed class PendingCommand(Func<long, NodeCommand> factory) : PendingResult<CommandAnswer>
{
    /// <summary>Creates the command. If the factory throws, fails the caller's task and returns null.</summary>
    public NodeCommand? TryCreateCommand(long number)
    {
        try
        {
            return factory(number);
        }
        catch (Exception exception)
        {
            Fail(exception);
            return null;
        }
    }
}

/// <summary>The non-generic interface for a queued inspection of the node's state.</summary>
internal interface IPendingInspection : IHostWorkItem
{
    void Inspect(DynamoNode node);
}

/// <summary>Runs a function on the node between two inputs and returns the result to the caller.</summary>
internal sealed class PendingInspection<T>(Func<DynamoNode, T> inspect) : PendingResult<T>, IPendingInspection
{
    public void Inspect(DynamoNode node)
    {
        try
        {
            Complete(inspect(node));
        }
        catch (Exception exception)
        {
            Fail(exception); // Report the exception to the caller instead of crashing the node.
        }
    }
}
