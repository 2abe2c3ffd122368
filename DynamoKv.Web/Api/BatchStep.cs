using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Api;

/// <summary>
/// One line of a batch: what is asked, and the place of its answer, into which whoever has it puts it, the loop of a
/// node among them.
/// </summary>
internal sealed class BatchStep : DirectRequest
{
    private volatile object? _outcome; // a response, why there is none, or the whole answer
    private volatile TaskCompletionSource? _waiter;
    private BatchStep? _next; // waits for this one; this one itself: it is over
    private Action<BatchStep>? _begin;

    /// <summary>A line that is to be done.</summary>
    public BatchStep(int size, BatchLine line) => (Size, Line) = (size, line);

    /// <summary>A line that begins nothing.</summary>
    public BatchStep(int size, BatchAnswer answer) => (Size, _outcome) = (size, answer);

    /// <summary>Its bytes.</summary>
    public int Size { get; }

    /// <summary>What is to be done; null: nothing.</summary>
    public BatchLine? Line { get; private set; }

    /// <summary>The room that it takes at its node.</summary>
    public int Weight => BatchAdmission.WeightOf(Size);

    /// <summary>
    /// How much of that it takes over from the line of its key before it. The rest it keeps while it waits: short lines
    /// would else let in any number of long ones.
    /// </summary>
    public int Inherited { get; private set; }

    /// <summary>Who gets that room back when it is over, whether or not its client reads the answer; null: nobody counts.</summary>
    public BatchAdmission? Admission { get; set; }

    /// <summary>Whether the answer is known.</summary>
    public bool IsOver => _outcome is not null;

    /// <inheritdoc/>
    public override OperationKind Kind => Line!.Kind;

    /// <inheritdoc/>
    public override ClientRequest Named(OperationId operation) => Line!.Named(operation);

    /// <inheritdoc/>
    public override void Answer(ClientResponse response) => Settle(response);

    /// <inheritdoc/>
    public override void Fail(Exception why) => Settle(why);

    /// <summary>Lets a later line of the same key begin as soon as this one is over; false: it is.</summary>
    public bool TryPrecede(BatchStep next, Action<BatchStep> begin)
    {
        (_begin, next.Inherited) = (begin, Math.Min(Weight, next.Weight));
        return Interlocked.CompareExchange(ref _next, next, null) is null;
    }

    /// <summary>Ends when the answer is known. For one who waits.</summary>
    public Task WaitAsync(CancellationToken cancellation)
    {
        var waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _waiter = waiter;
        Interlocked.MemoryBarrier(); // either the outcome is seen here, or the waiter there
        return IsOver ? Task.CompletedTask : waiter.Task.WaitAsync(cancellation);
    }

    /// <summary>Gives what was to be done and what came of it, once: nothing of either is kept.</summary>
    public (BatchLine? Line, object Outcome) Take()
    {
        var taken = (Line, _outcome!);
        (Line, _outcome) = (null, null);
        return taken;
    }

    private void Settle(object outcome)
    {
        _outcome = outcome;
        var next = Interlocked.Exchange(ref _next, this);
        _waiter?.TrySetResult();
        if (next is not null)
        {
            _begin!(next);
        }

        Admission?.GiveBack(Weight);
    }
}
