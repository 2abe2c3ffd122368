namespace DynamoKv.Client.Retries;

/// <summary>Remembers the failures of one request, and decides where and when its next attempt runs.</summary>
internal sealed class FailoverPlan(NodeRotation nodes, BackoffPolicy policy, TimeProvider time)
{
    private readonly DynamoKvException?[] _lastErrors = new DynamoKvException?[nodes.Count];
    private readonly long[] _failedAt = new long[nodes.Count];
    private DynamoKvException? _mostInformative;
    private int _waits;
    private int? _reservedNode;

    public int Failures { get; private set; }

    /// <summary>True from a successful <see cref="TryReserveOther"/> until the current attempt has failed.</summary>
    public bool HasReservation => _reservedNode is not null;

    /// <summary>
    /// Pays for a next attempt on a prompt node that the request has not tried, while the current attempt is still
    /// open. Returns false if there is no such node, or if the limits allow no retry.
    /// </summary>
    public bool TryReserveOther(int currentNode)
    {
        if (Failures + 1 >= policy.MaxAttempts)
        {
            return false;
        }

        var other = nodes.Choose(node => node != currentNode && _lastErrors[node] is null && nodes.IsPrompt(node));
        _reservedNode = other >= 0 && policy.Budget.TrySpend() ? other : null;
        return HasReservation;
    }

    /// <summary>Records a failed attempt and plans the next one. Returns false if the request must give up.</summary>
    public bool TryContinue(int failedNode, DynamoKvException error, out int nextNode, out TimeSpan delay)
    {
        _lastErrors[failedNode] = error;
        _failedAt[failedNode] = time.GetTimestamp();
        _mostInformative = _mostInformative is { } best && Rank(best) > Rank(error) ? best : error;
        (nextNode, delay) = (-1, TimeSpan.Zero);
        if (++Failures >= policy.MaxAttempts)
        {
            return false;
        }

        if (_reservedNode is { } reserved)
        {
            (nextNode, _reservedNode) = (reserved, null);
            return true;
        }

        nextNode = nodes.Choose(node => _lastErrors[node] is null);
        if (nextNode >= 0)
        {
            // A request that no server received added no load, so its failover is free. Otherwise, losing one node
            // would empty the budget and fail requests that the other nodes could serve.
            return RetryableErrors.IsConnectFailure(error) || policy.Budget.TrySpend();
        }

        nextNode = nodes.Choose(
            node => RetryableErrors.IsTransient(_lastErrors[node]!) && RequiredWait(node) <= policy.MaxDelay);
        if (nextNode < 0 || !policy.Budget.TrySpend())
        {
            return false;
        }

        delay = policy.NextDelay(_waits++, RequiredWait(nextNode));
        return true;
    }

    /// <summary>Returns the error that best explains why the request failed.</summary>
    public DynamoKvException SummarizeErrors()
    {
        var best = _mostInformative!;
        if (nodes.Count == 1 || !RetryableErrors.IsConnectFailure(best))
        {
            return best;
        }

        var lines = _lastErrors.Select((error, node) =>
            $"{Environment.NewLine}  {nodes[node]}: {error?.Message ?? "Not tried, because of the retry limits."}");
        return new DynamoKvException(
            best.Error,
            $"Could not connect to any node. Check the addresses and that the nodes are running.{string.Concat(lines)}",
            new AggregateException(_lastErrors.OfType<DynamoKvException>()))
        {
            Node = best.Node,
        };
    }

    // An error explains more the further its request got.
    private static int Rank(DynamoKvException error) => error.Error switch
    {
        DynamoKvError.Unreachable => 0,
        DynamoKvError.Tls => 1,
        DynamoKvError.ConnectionLost => 2,
        DynamoKvError.UnexpectedResponse => 3,
        DynamoKvError.Timeout => 4,
        _ => 5,
    };

    // Retry-After applies only to the node that sent it.
    private TimeSpan RequiredWait(int node)
    {
        var elapsed = time.GetElapsedTime(_failedAt[node]);
        return _lastErrors[node]?.RetryAfter is { } wait && wait > elapsed ? wait - elapsed : TimeSpan.Zero;
    }
}
