using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Drops undelivered hints, but only those that W primary replicas have confirmed (docs/adr/0070).</summary>
/// <remarks>
/// A hint counted toward W, so it may be the last copy of an acknowledged write. A node tries to retire a hint at the
/// end of its lifetime, when the hints for its target are at their limit, and when the node is leaving the cluster.
/// </remarks>
internal sealed class HintRetirement(NodeScope scope, LocalReplica local, HintManager hints)
{
    private readonly SortedDictionary<NodeId, (HintRetirementPass Pass, long Timer)> _passesByTarget = [];
    private readonly Dictionary<NodeId, long> _overdueCountsByTarget = []; // Never enumerated.
    private readonly HashSet<NodeId> _fullTargets = []; // Never enumerated.
    private long _lastTimerNumber;

    /// <summary>Returns the number of a target's expired hints that too few replicas have confirmed.</summary>
    public long CountOverdue(HintTarget stored) =>
        _overdueCountsByTarget.TryGetValue(stored.Target, out var count) && hints.IsExpired(stored.Oldest)
            ? Math.Min(stored.Count, count)
            : 0;

    /// <summary>Makes the passes offer a target's unexpired hints too, until they use half of the limit.</summary>
    public void RequestSpace(NodeId target) => _fullTargets.Add(target);

    /// <summary>Starts a pass over a target's hints, unless one is in progress.</summary>
    public void StartPass(NodeId target)
    {
        if (!_passesByTarget.ContainsKey(target))
        {
            Advance(target, new HintRetirementPass(scope, local, hints, target, NeedsSpace));
        }
    }

    public void Handle(NodeTimer.HintOffersDue due)
    {
        if (_passesByTarget.TryGetValue(due.Target, out var current) && current.Timer == due.Number)
        {
            Advance(due.Target, current.Pass);
        }
    }

    /// <param name="storedDigest">The digest that the replica acknowledged, or null if it refused.</param>
    public void RecordResponse(NodeId replica, Key key, ulong? storedDigest)
    {
        foreach (var (target, (pass, timer)) in _passesByTarget)
        {
            if (pass.Record(replica, key, storedDigest))
            {
                scope.Outbox.Schedule(TimeSpan.Zero, new NodeTimer.HintOffersDue(target, timer));
            }
        }
    }

    private bool NeedsSpace(NodeId target)
    {
        if (!_fullTargets.Contains(target))
        {
            return false;
        }

        var isOverHalf = new HintCapacity(hints.Options).IsOverHalf(hints.GetTotals(target));
        if (!isOverHalf)
        {
            _fullTargets.Remove(target);
        }

        return isOverHalf;
    }

    private void Advance(NodeId target, HintRetirementPass pass)
    {
        var wait = pass.Advance();
        if (pass.IsFinished)
        {
            _passesByTarget.Remove(target);
            _overdueCountsByTarget[target] = pass.OverdueCount;
            return;
        }

        _passesByTarget[target] = (pass, ++_lastTimerNumber);
        scope.Outbox.Schedule(wait, new NodeTimer.HintOffersDue(target, _lastTimerNumber));
    }
}
