namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Tracks the requests of one anti-entropy exchange that await a response, and resends them.</summary>
internal sealed class ExchangeWindow(
    NodeScope scope, AntiEntropyOptions options, NodeId peer, VersionSwap swap, ExchangeStatistics statistics)
{
    private readonly List<SentRequest> _pending = []; // In the order of their steps.

    public bool IsEmpty => _pending.Count == 0;

    public bool HasCapacity => scope.Pacer.Limits.HasCapacity(_pending.Count, _pending.Sum(sent => sent.Bytes));

    /// <summary>True if a response may still reveal more differing leaves.</summary>
    public bool AwaitsHashes => _pending.Exists(sent => sent.Request is Message.CompareHashes);

    public void Send(Message.OfExchange request)
    {
        _pending.Add(new SentRequest(request, request is Message.SwapVersions rows ? swap.EstimateBytes(rows) : 0));
        Transmit(request);
    }

    /// <summary>Returns the request with a step number, or null if it awaits no response.</summary>
    public Message.OfExchange? FindRequest(int step) => Find(step)?.Request;

    /// <summary>Removes a request whose response has been processed.</summary>
    public void RecordResponse(Message.OfAntiEntropy response)
    {
        RecordMessageSize(response);
        _pending.RemoveAll(sent => sent.Request.Step == response.Step);
        foreach (var sent in _pending)
        {
            sent.HasMovedUp |= sent.Request.Step > response.Step;
        }
    }

    /// <summary>Resends a request that has no response. Returns false if its retries are exhausted.</summary>
    public bool Handle(NodeTimer.ExchangeTimeout timer)
    {
        if (Find(timer.Step) is not { } sent)
        {
            return true;
        }

        if (sent.HasMovedUp || AreRowsQueued(timer))
        {
            sent.HasMovedUp = false;
            scope.Outbox.Schedule(options.AnswerWithin, timer);
            return true;
        }

        if (sent.RetryCount == options.Retries)
        {
            return false;
        }

        // A request that has waited behind others can be old enough to bring back a value whose tombstone was reaped.
        if (scope.Pacer.IsEnabled && sent.Request is Message.SwapVersions stale)
        {
            sent.Request = stale with { Offered = swap.ReadAgain(stale.Offered) };
        }

        sent.RetryCount++;
        Transmit(sent.Request);
        return true;
    }

    private SentRequest? Find(int step) => _pending.Find(sent => sent.Request.Step == step);

    private void Transmit(Message.OfExchange request)
    {
        RecordMessageSize(request);
        scope.Outbox.Send(peer, request);
        scope.Outbox.Schedule(options.AnswerWithin, new NodeTimer.ExchangeTimeout(request.Exchange, request.Step));
    }

    // Only the simulator can report the nodes' queues. A real node always resends after a timeout.
    // Rows that wait in either node's queue are not lost. An unreachable peer may never process its queue.
    private bool AreRowsQueued(NodeTimer.ExchangeTimeout timer)
    {
        if (scope.QueuedRows is not { } queued)
        {
            return false;
        }

        return queued.HasBatch(peer, scope.Self, IsAwaited)
            || (scope.IsReachable(peer) && queued.HasBatch(scope.Self, peer, IsAwaited));

        bool IsAwaited(Message message) =>
            message is Message.OfAntiEntropy sent && sent.Exchange == timer.Exchange && sent.Step == timer.Step;
    }

    private void RecordMessageSize(Message.OfAntiEntropy message) => statistics.Counts =
        statistics.Counts with { Bytes = statistics.Counts.Bytes + ExchangeMessageSize.GetByteCount(message) };

    private sealed class SentRequest(Message.OfExchange request, long bytes)
    {
        public Message.OfExchange Request { get; set; } = request;

        /// <summary>The expected size of the rows in the request and its response.</summary>
        public long Bytes => bytes;

        public int RetryCount { get; set; }

        /// <summary>True if the peer has lately responded to an earlier request, so this one may be queued.</summary>
        public bool HasMovedUp { get; set; }
    }
}
