namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Decides when a node starts an anti-entropy exchange, and with which peer.</summary>
/// <remarks>
/// The reachable peers that share a range with this node take turns, one per interval. A node that is rebuilding its
/// disk checks more often, and prefers the peers from which it has not copied yet (docs/adr/0052).
/// </remarks>
internal sealed class ExchangeSchedule(
    NodeScope scope, MerkleForestManager trees, ReplicaRebuild rebuild, TimeSpan interval)
{
    // Each node starts with its successor in ID order, so that different nodes pick different peers.
    private NodeId _lastPeer = scope.Self;
    private Instant _nextRoutineExchangeAt;
    private int _extraTimerCount;

    private TimeSpan CheckInterval =>
        rebuild.IsUrgent && ReplicaRebuild.CheckInterval < interval ? ReplicaRebuild.CheckInterval : interval;

    public void Start()
    {
        var delay = CheckInterval * scope.Random.Stream("anti-entropy").NextDouble();
        scope.Outbox.Schedule(delay, new NodeTimer.ExchangeDue());
    }

    /// <summary>Schedules a timer again. Returns false for an extra timer that is no longer needed.</summary>
    public bool TryRenew(NodeTimer.ExchangeDue timer)
    {
        if (_extraTimerCount > 0 && !rebuild.IsUrgent)
        {
            _extraTimerCount--;
            return false;
        }

        scope.Outbox.Schedule(CheckInterval, timer);
        return true;
    }

    /// <summary>Returns the peer whose turn it is, or null if no exchange is due.</summary>
    public NodeId? FindNextPeer()
    {
        if (FindNextReachablePeer(rebuild.RemainingSources) is { } source)
        {
            return source;
        }

        var isEarlyCheck = rebuild.IsUrgent && scope.Now < _nextRoutineExchangeAt;
        return isEarlyCheck ? null : FindNextReachablePeer(trees.Peers);
    }

    public void RecordTurn(NodeId peer) => (_lastPeer, _nextRoutineExchangeAt) = (peer, scope.Now + interval);

    // The regular timer cannot be canceled and may be hours away, so a second timer runs until the rebuild ends.
    public void AddRebuildTimer()
    {
        _extraTimerCount++;
        scope.Outbox.Schedule(ReplicaRebuild.CheckInterval, new NodeTimer.ExchangeDue());
    }

    private NodeId? FindNextReachablePeer(IEnumerable<NodeId> peers)
    {
        NodeId? first = null;
        foreach (var peer in peers)
        {
            if (!scope.IsReachable(peer))
            {
                continue;
            }

            if (peer > _lastPeer)
            {
                return peer;
            }

            first ??= peer;
        }

        return first;
    }
}
