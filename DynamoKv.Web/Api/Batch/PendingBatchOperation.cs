using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// Tracks a batch operation until it completes. Any thread, including the node's event loop, can complete the
/// operation.
/// </summary>
internal sealed class PendingBatchOperation : DirectRequest
{
    private volatile object? _outcome; // Holds a ClientResponse, an Exception or a ready-made BatchAnswer.
    private volatile TaskCompletionSource? _waiter;
    // The next operation on the same key. A self-reference marks this operation as completed.
    private PendingBatchOperation? _successor;
    private Action<PendingBatchOperation>? _startSuccessor;

    public PendingBatchOperation(int size, BatchLine line) => (SizeInBytes, Line) = (size, line);

    /// <summary>Creates an already completed operation, for example for an invalid request line.</summary>
    public PendingBatchOperation(int size, BatchAnswer answer) => (SizeInBytes, _outcome) = (size, answer);

    public int SizeInBytes { get; }

    /// <summary>The parsed request, or null if there is nothing to execute.</summary>
    public BatchLine? Line { get; private set; }

    /// <summary>The capacity that the operation uses, which its chunk determines.</summary>
    public int Weight { get; set; }

    /// <summary>
    /// The capacity that this operation takes over from its predecessor. The operation holds the remainder while it
    /// waits, so that small operations cannot admit unlimited large operations.
    /// </summary>
    public int InheritedWeight { get; private set; }

    /// <summary>
    /// The limiter to release on completion, even if the client never reads the response. Null if no limit applies.
    /// </summary>
    public WorkLimiter? Limiter { get; set; }

    /// <summary>
    /// The limiter's time when the operation was submitted directly to the node. Null if it goes through a client,
    /// which reports the latency itself.
    /// </summary>
    public TimeSpan? SubmittedAt { get; set; }

    /// <summary>Repeats a direct delete through a client, which can replace corrupt rows. Must not block.</summary>
    public Action<PendingBatchOperation>? Resubmit { get; set; }

    public bool IsCompleted => _outcome is not null;

    /// <inheritdoc/>
    public override OperationKind Kind => Line!.Kind;

    /// <inheritdoc/>
    public override ClientRequest Named(OperationId operation) => Line!.ToClientRequest(operation);

    /// <inheritdoc/>
    public override void Answer(ClientResponse response)
    {
        if (SubmittedAt is { } submittedAt)
        {
            Limiter?.RecordResponse(Line!.Key, submittedAt, response, Line.IsDeleteWithoutContext);
        }

        if (Resubmit is { } resubmit && CorruptKeyDelete.MayApplyAfter(response))
        {
            (Resubmit, SubmittedAt) = (null, null);
            resubmit(this);
            return;
        }

        Complete(response);
    }

    public void Answer(BatchAnswer answer) => Complete(answer);

    /// <inheritdoc/>
    public override void Fail(Exception why) => Complete(why);

    /// <summary>
    /// Schedules the next operation on the same key to start after this operation. Returns false if this operation has
    /// already completed.
    /// </summary>
    public bool TrySetSuccessor(PendingBatchOperation next, Action<PendingBatchOperation> startNext)
    {
        (_startSuccessor, next.InheritedWeight) = (startNext, Math.Min(Weight, next.Weight));
        return Interlocked.CompareExchange(ref _successor, next, null) is null;
    }

    /// <summary>Waits until the operation completes. Only one waiter is supported.</summary>
    public Task WaitAsync(CancellationToken cancellation)
    {
        var waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _waiter = waiter;
        Interlocked.MemoryBarrier(); // Either this thread sees the outcome, or the completing thread sees the waiter.
        return IsCompleted ? Task.CompletedTask : waiter.Task.WaitAsync(cancellation);
    }

    /// <summary>Returns the request and its outcome, and clears both to free memory. Call only once.</summary>
    public (BatchLine? Line, object Outcome) TakeResult()
    {
        var taken = (Line, _outcome!);
        (Line, _outcome) = (null, null);
        return taken;
    }

    private void Complete(object outcome)
    {
        _outcome = outcome;
        var next = Interlocked.Exchange(ref _successor, this);
        _waiter?.TrySetResult();
        if (next is not null)
        {
            _startSuccessor!(next);
        }

        Limiter?.Release(WorkLane.Stream, Weight);
    }
}
