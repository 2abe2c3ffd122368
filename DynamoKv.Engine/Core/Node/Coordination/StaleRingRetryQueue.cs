namespace DynamoKv.Engine.Node.Coordination;

/// <summary>Queues operations rejected because of an outdated ring until the new membership arrives.</summary>
internal sealed class StaleRingRetryQueue<TPending>(NodeScope scope)
    where TPending : class
{
    private readonly List<(OperationId Id, TPending Attempt)> _queuedAttempts = [];

    /// <summary>Queues an attempt for retry and requests the membership from the replica that rejected it.</summary>
    public void Add(OperationId id, TPending attempt, NodeId replica)
    {
        scope.Roles.RequestMembership(replica);
        _queuedAttempts.Add((id, attempt));
    }

    /// <summary>Empties the queue and lazily yields each attempt that is still in progress.</summary>
    /// <param name="pending">The latest attempt of each operation.</param>
    public IEnumerable<TPending> Drain(Dictionary<OperationId, TPending> pending)
    {
        var waiting = _queuedAttempts.ToArray();
        _queuedAttempts.Clear();
        return waiting.Where(entry => pending.GetValueOrDefault(entry.Id) == entry.Attempt).Select(entry => entry.Attempt);
    }
}
