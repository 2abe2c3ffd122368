namespace DynamoKv.Client.Retries;

/// <summary>
/// Decides where each attempt of one request goes, and whether there is another. It never waits or sends, so the
/// simulator's clients make their decisions with it too.
/// </summary>
/// <remarks>
/// For each attempt, call <see cref="MarkSent"/>, and then <see cref="RecordResult"/> or <see cref="TryContinue"/>.
/// </remarks>
internal sealed class RequestAttempts(NodeRotation nodes, BackoffPolicy policy, TimeProvider time, int firstNode)
{
    /// <summary>How long a real node waits for a quorum, unless the request sets a timeout.</summary>
    public static readonly TimeSpan DefaultQuorumTimeout = TimeSpan.FromSeconds(1);

    // A short quorum timeout leaves no time for the network or for a new connection.
    private static readonly TimeSpan MinReadPatience = TimeSpan.FromSeconds(1);

    private FailoverPlan? _plan;
    private TimeSpan _sentAt;

    /// <summary>The node of the current attempt.</summary>
    public int Node { get; private set; } = firstNode;

    public int Failures => _plan?.Failures ?? 0;

    private FailoverPlan Plan => _plan ??= new FailoverPlan(nodes, policy, time);

    public void MarkSent() => _sentAt = nodes.MarkSent(Node);

    /// <summary>
    /// Returns how long a get waits for the start of its response before <see cref="TryAbandonRead"/>, or null if only
    /// the attempt's timeout applies. A running node queues a get for at most one timeout, and serves it in another.
    /// </summary>
    public TimeSpan? GetReadPatience(TimeSpan? quorumTimeout, TimeSpan attemptTimeout)
    {
        var seconds = Math.Max(2 * (quorumTimeout ?? DefaultQuorumTimeout).TotalSeconds, MinReadPatience.TotalSeconds);
        return nodes.Count > 1 && seconds < attemptTimeout.TotalSeconds ? TimeSpan.FromSeconds(seconds) : null;
    }

    /// <summary>
    /// Returns true if an overdue get must now fail with a timeout, and continue on another node. Otherwise it keeps
    /// waiting, because a node that answers other requests is only slow, and a retry would add to the cluster's load.
    /// </summary>
    public bool TryAbandonRead() => !nodes.IsAnsweringOthers(Node, _sentAt) && Plan.TryReserveOther(Node);

    /// <summary>Ends the request with a result. A write with an unknown outcome is never sent again.</summary>
    /// <param name="unknownCause">The error that made the outcome unknown, or null if the outcome is known.</param>
    public void RecordResult(DynamoKvException? unknownCause)
    {
        if (unknownCause is null)
        {
            nodes.MarkHealthy(Node, _sentAt);
            policy.Budget.RecordSuccess();
        }
        else
        {
            nodes.MarkFailed(Node, _sentAt, unknownCause);
        }
    }

    /// <summary>Records an attempt that changed nothing. Returns false if the request must give up.</summary>
    public bool TryContinue(DynamoKvException error, out TimeSpan delay)
    {
        delay = TimeSpan.Zero;
        if (!RetryableErrors.AllowsFailover(error))
        {
            nodes.MarkHealthy(Node, _sentAt);
            return false;
        }

        if (error.IsIncompleteListing)
        {
            nodes.MarkHealthy(Node, _sentAt);
        }
        else if (Plan.HasReservation)
        {
            nodes.MarkAbandoned(Node, _sentAt);
        }
        else
        {
            nodes.MarkFailed(Node, _sentAt, error);
        }

        var continues = Plan.TryContinue(Node, error, out var next, out delay);
        Node = continues ? next : Node;
        return continues;
    }

    /// <summary>Returns the error that best explains why the request gave up after the given one.</summary>
    public DynamoKvException Explain(DynamoKvException last) =>
        RetryableErrors.AllowsFailover(last) ? _plan!.SummarizeErrors() : last;
}
