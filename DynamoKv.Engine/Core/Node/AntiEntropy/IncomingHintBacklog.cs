namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Tracks how many hints the peers that are delivering to this node still hold.</summary>
/// <remarks>Anti-entropy waits for these hints, because it would copy the same rows a second time.</remarks>
internal sealed class IncomingHintBacklog(NodeScope scope)
{
    // A holder that is silent for this many request timeouts may have stopped. A wrong guess only copies rows twice.
    private const int TimeoutsUntilSilent = 10;

    private readonly SortedDictionary<NodeId, (long Count, Instant ExpiresAt)> _backlogsByHolder = [];

    public bool IsArriving => _backlogsByHolder.Count > 0 && Count > 0;

    public long Count => _backlogsByHolder
        .Where(holder => scope.Now < holder.Value.ExpiresAt && !scope.IsPeerDisconnecting(holder.Key))
        .Sum(holder => holder.Value.Count);

    public void Record(NodeId holder, long count)
    {
        if (count > 0)
        {
            var silence = scope.RecoveryPolicy.RateLimitDelay + (scope.Options.RequestTimeout * TimeoutsUntilSilent);
            _backlogsByHolder[holder] = (count, scope.Now + silence);
        }
        else
        {
            _backlogsByHolder.Remove(holder);
        }
    }
}
