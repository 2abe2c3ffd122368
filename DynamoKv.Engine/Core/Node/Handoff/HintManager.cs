using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Stores hints for unavailable replicas, within size and age limits (Dynamo paper, section 4.6).</summary>
/// <remarks>
/// At the limit, the oldest hint is dropped and the drop is logged. The client's write does not fail, and anti-entropy
/// repairs the replica.
/// </remarks>
internal sealed class HintManager(NodeScope scope, LocalReplica local)
{
    /// <summary>The time that a real node needs after a start to compare its clock with its peers' clocks.</summary>
    private static readonly TimeSpan ClockCheckTime = TimeSpan.FromSeconds(30);

    public long OverflowCount { get; private set; }

    public long ExpiredCount { get; private set; }

    public SiblingSet MergeWithHints(SiblingSet row, Key key)
    {
        var stored = local.Store.HintsOf(key);
        for (var index = 0; index < stored.Count; index++)
        {
            row = local.Rules.Merge(row, stored[index].Versions);
        }

        return row;
    }

    /// <summary>Merges versions into the hint for a target. Returns false if the disk is full.</summary>
    public bool TryStore(OperationId? operation, NodeId target, Key key, SiblingSet versions)
    {
        var known = local.Store.ReadHint(target, key);
        var hint = new Hint(
            target, key, known is null ? versions : local.Rules.Merge(known.Versions, versions), known?.KeptSince ?? scope.WallTime);
        try
        {
            local.Store.WriteHint(hint);
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, key, full.Message));
            return false;
        }

        scope.Counters.HintsKept++;
        if (scope.Outbox.IsNotingChanges)
        {
            scope.Outbox.Trace(new TraceEvent.HintKept(operation, target, key, hint.Versions));
        }

        EnforceLimits(target);
        scope.Roles.OnHintStored(hint);
        return true;
    }

    /// <summary>Reads a stored hint. If the hint is damaged, drops it and returns null.</summary>
    public Hint? ReadOrDropDamaged(NodeId target, Key key)
    {
        var hint = local.Store.ReadHint(target, key);
        if (hint is null)
        {
            local.Store.RemoveHint(target, key);
            RecordDrop(target, key, HintLoss.Damaged);
        }

        return hint;
    }

    public void Remove(Hint hint)
    {
        local.Store.RemoveHint(hint.Target, hint.Key);
        local.DotGenerator.RecordDroppedVersions(hint.Versions);
    }

    /// <summary>Drops the expired hints for a target node. A large backlog is processed in batches.</summary>
    public void DropExpired(NodeId target)
    {
        if (!CanTrustHintAges())
        {
            return;
        }

        var (rows, bytes) = scope.ScanThrottle.RoutineLimits;
        while (local.Store.HintsFor(target, 1) is [var oldest] && scope.WallTime - oldest.KeptSince >= Options.MaxAge)
        {
            if (rows <= 0 || bytes <= 0)
            {
                // Continue on a zero-delay timer so that queued inputs run first.
                scope.Outbox.Schedule(TimeSpan.Zero, new NodeTimer.DropExpiredHints(target));
                return;
            }

            (rows, bytes) = (rows - 1, bytes - oldest.Bytes);
            ExpiredCount++;
            Drop(oldest, HintLoss.Expired);
        }
    }

    private HandoffOptions Options => scope.Options.Handoff ?? throw new InvalidOperationException($"Hinted handoff is disabled on node {scope.Self}.");

    // A hint may be the only copy of an acknowledged write, so a wrong clock must not expire it.
    private bool CanTrustHintAges()
    {
        var uptime = scope.Now - scope.StartedAt;
        var isStarting = scope.UsesSystemClock && uptime < ClockCheckTime && uptime < Options.MaxAge;
        return !isStarting && scope.Clocks.IsReliableFor(Options.MaxAge);
    }

    private void EnforceLimits(NodeId target)
    {
        while (IsOverLimit(target) && local.Store.HintsFor(target, 1) is [var oldest])
        {
            OverflowCount++;
            Drop(oldest, HintLoss.Overflow);
        }
    }

    private bool IsOverLimit(NodeId target)
    {
        foreach (var stored in local.Store.HintTargets)
        {
            if (stored.Target == target)
            {
                return stored.Count > Options.MaxHints || stored.Bytes > Options.MaxBytes;
            }
        }

        return false;
    }

    private void Drop(Hint hint, HintLoss loss)
    {
        Remove(hint);
        RecordDrop(hint.Target, hint.Key, loss);
    }

    private void RecordDrop(NodeId target, Key key, HintLoss loss)
    {
        scope.Counters.HintsDropped++;
        scope.Outbox.Trace(new TraceEvent.HintDropped(target, key, loss));
    }
}
