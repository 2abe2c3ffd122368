namespace DynamoKv.Engine.Node.Coordination;

/// <summary>Limits the number and size of completed operations that are still waiting for slow replicas.</summary>
/// <remarks>
/// While a replica is stalled, every request leaves such an operation behind. The oldest are evicted at the limit so
/// that they do not crowd out new client requests.
/// </remarks>
internal sealed class StragglerTracker<TPending>(NodeScope scope)
    where TPending : class
{
    private const long MaxBytes = 128 << 20;

    // The queue and its size may still include operations that have finished.
    private readonly Queue<(OperationId Id, long Bytes)> _completionOrder = new();
    private long _bytes;

    public int Count { get; private set; }

    private bool IsOverLimit => Count > scope.Options.MaxPendingOperations
        || (scope.ScanThrottle.IsThrottled && _bytes > MaxBytes && _completionOrder.Count > 1);

    /// <summary>
    /// Adds a completed operation that still waits for replicas. While a limit is exceeded, removes the oldest such
    /// operation from <paramref name="pending"/>. Returns the removed operations.
    /// </summary>
    public ImmutableArray<TPending> Add(OperationId operation, SiblingSet row, Dictionary<OperationId, TPending> pending)
    {
        _completionOrder.Enqueue((operation, row.TotalValueBytes));
        _bytes += row.TotalValueBytes;
        Count++;
        ImmutableArray<TPending> evicted = [];
        while (_completionOrder.TryPeek(out var first) && (IsOverLimit || !pending.ContainsKey(first.Id)))
        {
            _bytes -= _completionOrder.Dequeue().Bytes;
            if (pending.Remove(first.Id, out var oldest))
            {
                Count--;
                evicted = evicted.Add(oldest);
            }
        }

        return evicted;
    }

    public void DecrementCount() => Count--;
}
