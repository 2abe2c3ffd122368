using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Tracks the requests of one anti-entropy exchange that await a response, and resends them.</summary>
internal sealed class PendingExchangeRequests(
    NodeScope scope, AntiEntropyOptions options, NodeId peer, RecoveryWindow window, VersionSwap swap,
    ExchangeStatistics statistics)
{
    // With the backoff, a row may take more than a minute to arrive from a peer that is alive.
    private const int MaxRetriesForRows = 8;

    // A tree node is sent with one hash, and returned with two if it differs.
    private const int BytesPerTreeNode = 40;
    private const int FullListingBytes = 32 << 10; // A thousand keys of typical length.

    private readonly List<SentRequest> _pending = []; // In the order of their steps.
    private int _consecutiveTimeouts;

    public bool IsEmpty => _pending.Count == 0;

    public bool HasCapacity => window.HasCapacity(scope.RecoveryPolicy.Limits.Window);

    /// <summary>True if a response may still reveal more differing leaves.</summary>
    public bool AwaitsHashes => _pending.Exists(sent => sent.Request is Message.CompareHashes);

    // Such a peer votes to reap a key even while an old copy of it waits in its link (docs/adr/0014).
    private bool IsPeerOfLastRelease => !scope.Supports(peer, WireVersion.FlowControl);

    public void Send(Message.OfExchange request)
    {
        _pending.Add(new SentRequest(request, scope.Now));
        Transmit(_pending[^1]);
    }

    /// <summary>Sends the requests again that a timeout has written off, as far as the window allows.</summary>
    public void ResendLost()
    {
        foreach (var sent in _pending)
        {
            if (!window.IsInFlight(sent.Copy) && HasCapacity)
            {
                var isSplit = scope.RecoveryPolicy.AdaptsToLinks;
                sent.Request = isSplit && sent.Request is Message.SwapVersions rows ? swap.Renew(rows) : sent.Request;
                Transmit(sent);
            }
        }
    }

    /// <summary>Returns the request with a step number, or null if it awaits no response.</summary>
    public Message.OfExchange? FindRequest(int step) => Find(step)?.Request;

    /// <summary>Returns true if a response may be old enough to bring back a reaped key.</summary>
    public bool IsTooLate(int step) => scope.RecoveryPolicy.AdaptsToLinks && IsPeerOfLastRelease
        && Find(step) is { Request: Message.SwapVersions } sent
        && scope.Now - sent.FirstSentAt > scope.Options.Reaping?.Settle;

    /// <summary>Removes a request whose response has been processed.</summary>
    public void RecordResponse(Message.OfAntiEntropy response)
    {
        var sent = Find(response.Step)!;
        _pending.Remove(sent);
        _consecutiveTimeouts = 0;
        window.RecordResponse(sent.Copy, sent.RequestBytes + RecordMessageSize(response));
    }

    /// <summary>Resends a request that has no response. Returns false if its retries are exhausted.</summary>
    public bool Handle(NodeTimer.ExchangeTimeout timer)
    {
        if (Find(timer.Step) is not { } sent || !window.IsInFlight(sent.Copy))
        {
            return true;
        }

        if (window.GetTimeLeft() is var left && left > TimeSpan.Zero)
        {
            scope.Outbox.Schedule(left, timer);
            return true;
        }

        if (IsTooLate(timer.Step) || !ShouldRetry())
        {
            return false;
        }

        _consecutiveTimeouts++;
        window.RecordTimeout();
        ResendLost();
        return true;
    }

    // A large row can delay the peer's heartbeats too, so only a long silence ends the wait for rows.
    private bool ShouldRetry() =>
        !scope.RecoveryPolicy.AdaptsToLinks ? _consecutiveTimeouts < options.Retries
        : scope.IsPeerDisconnecting(peer) ? false
        : _pending.Exists(sent => sent.Request is Message.SwapVersions) && !scope.IsPresumedLost(peer)
            ? _consecutiveTimeouts < Math.Max(options.Retries, MaxRetriesForRows)
        : _consecutiveTimeouts < options.Retries && scope.IsReachable(peer);

    private SentRequest? Find(int step) => _pending.Find(sent => sent.Request.Step == step);

    private void Transmit(SentRequest sent)
    {
        var request = sent.Request = WithByteLimit(sent.Request);
        sent.RequestBytes = RecordMessageSize(request);
        sent.Copy = window.RecordSent(request switch
        {
            Message.CompareHashes compare => compare.Nodes.Length * BytesPerTreeNode,
            Message.ListKeys => Math.Min(window.LinkMessageBytes, FullListingBytes),
            Message.SwapVersions rows => swap.EstimateBytes(rows),
        });
        scope.Outbox.Send(peer, request);
        scope.Outbox.Schedule(window.Timeout, new NodeTimer.ExchangeTimeout(request.Exchange, request.Step));
    }

    private Message.OfExchange WithByteLimit(Message.OfExchange request) =>
        scope.RecoveryPolicy.AdaptsToLinks && !IsPeerOfLastRelease && request is not Message.CompareHashes
            ? request with { ByteLimit = request is Message.ListKeys ? window.LinkMessageBytes : window.MessageBytes }
            : request;

    private long RecordMessageSize(Message.OfAntiEntropy message)
    {
        var bytes = ExchangeMessageSize.GetByteCount(message);
        statistics.Counts = statistics.Counts with { Bytes = statistics.Counts.Bytes + bytes };
        return bytes;
    }

    private sealed class SentRequest(Message.OfExchange request, Instant firstSentAt)
    {
        public Message.OfExchange Request { get; set; } = request;

        public Instant FirstSentAt => firstSentAt;

        public long RequestBytes { get; set; }

        public SentCopy Copy { get; set; }
    }
}
