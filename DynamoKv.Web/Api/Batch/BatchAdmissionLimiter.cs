using DynamoKv.Web.Live;

namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// Limits the number of batch and import operations in flight on a real node. Excess operations wait in FIFO order
/// without timing out or blocking other clients.
/// </summary>
/// <remarks>
/// A slot is released when the node responds, not when the client reads, so a stalled client blocks only itself.
/// <c>ConcurrencyLimiter</c> cannot release part of a lease, so one slow line would hold the slots of many.
/// </remarks>
/// <param name="capacity">The maximum total weight in flight, as computed by <see cref="GetWeight"/>.</param>
internal sealed class BatchAdmissionLimiter(int capacity)
{
    private const int BytesPerWeightUnit = 4 << 10;
    private const int NoWaiter = -1;

    private readonly Lock _gate = new();
    private readonly Queue<(int Weight, TaskCompletionSource Turn)> _waiters = new();
    private int _weightInFlight;
    // The first waiter can be admitted once the weight in flight drops to this value. Until then, Release takes no
    // lock.
    private int _admitThreshold = NoWaiter;

    public int WaiterCount
    {
        get
        {
            lock (_gate)
            {
                return _waiters.Count;
            }
        }
    }

    /// <summary>
    /// Returns the local node's limiter. Returns null for a remote member or a simulated run, which could stall while
    /// holding capacity.
    /// </summary>
    public static BatchAdmissionLimiter? ForRequest(ApiRequestContext call) =>
        call.Client is LocalDataClient ? call.Http.RequestServices.GetRequiredService<BatchAdmissionLimiter>() : null;

    /// <summary>Returns the capacity an operation uses. A large operation counts as several small ones.</summary>
    public static int GetWeight(int bytes) => 1 + (bytes / BytesPerWeightUnit);

    public async Task<T> RunAsync<T>(int bytes, Func<Task<T>> work, CancellationToken cancellation)
    {
        await AcquireAsync(GetWeight(bytes), cancellation);
        try
        {
            return await work();
        }
        finally
        {
            Release(GetWeight(bytes));
        }
    }

    /// <summary>
    /// Waits for capacity for a chunk of operations. A chunk is always admitted if nothing else is in flight. Each
    /// operation releases its own share.
    /// </summary>
    public async ValueTask AcquireAsync(int weight, CancellationToken cancellation)
    {
        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _waiters.Enqueue((weight, turn));
        }

        AdmitWaiters();
        using var registration = cancellation.Register(() => turn.TrySetCanceled(cancellation));
        await turn.Task;
    }

    /// <summary>Lets an operation take over capacity from its predecessor without waiting.</summary>
    public void AcquireImmediately(int weight) => Interlocked.Add(ref _weightInFlight, weight);

    /// <summary>Safe to call from any thread. Never runs continuations inline.</summary>
    public void Release(int weight)
    {
        if (Interlocked.Add(ref _weightInFlight, -weight) <= Volatile.Read(ref _admitThreshold))
        {
            AdmitWaiters();
        }
    }

    private void AdmitWaiters()
    {
        lock (_gate)
        {
            while (_waiters.TryPeek(out var first))
            {
                // The full fence ensures that either this thread sees a concurrent release or the releasing thread sees
                // the new threshold.
                Interlocked.Exchange(ref _admitThreshold, Math.Max(0, capacity - first.Weight));
                if (Volatile.Read(ref _weightInFlight) > _admitThreshold)
                {
                    return;
                }

                AcquireImmediately(_waiters.Dequeue().Weight);
                if (!first.Turn.TrySetResult())
                {
                    AcquireImmediately(-first.Weight); // The waiter was canceled because its client disconnected.
                }
            }

            _admitThreshold = NoWaiter;
        }
    }
}
