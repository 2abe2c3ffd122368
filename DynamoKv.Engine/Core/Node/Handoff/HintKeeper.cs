namespace DynamoKv.Engine.Node.Handoff;

/// <summary>
/// Keeps replicas for others, in a table of their own and within bounds (Dynamo 4.6). A hint that has to make room for
/// a newer one is dropped and said to be: it never fails a client's write, and anti-entropy has to mend.
/// </summary>
internal sealed class HintKeeper(NodeScope scope, LocalReplica local)
{
    /// <summary>Something new is kept; null: nobody waits for it.</summary>
    public Action<Hint>? Kept { get; set; }

    /// <summary>Hints dropped in this life because there were too many.</summary>
    public long Overflowed { get; private set; }

    /// <summary>Hints dropped in this life because they were too old.</summary>
    public long Expired { get; private set; }

    /// <summary>What a row and all hints of its key hold together.</summary>
    public SiblingSet AddTo(SiblingSet row, Key key)
    {
        var kept = local.Store.HintsOf(key);
        for (var index = 0; index < kept.Count; index++)
        {
            row = local.Rules.Merge(row, kept[index].Versions);
        }

        return row;
    }

    /// <summary>Keeps versions for a target, beside what is kept for it already. False: the disk is full.</summary>
    public bool Keep(OperationId? operation, NodeId target, Key key, SiblingSet versions)
    {
        var known = local.Store.ReadHint(target, key);
        var hint = new Hint(
            target, key, known is null ? versions : local.Rules.Merge(known.Versions, versions), known?.KeptSince ?? scope.Now);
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

        DropWhatIsTooMuch(target);
        Kept?.Invoke(hint);
        return true;
    }

    /// <summary>The hint of a key that the store has listed; null: it is damaged, and was dropped.</summary>
    public Hint? ReadListed(NodeId target, Key key)
    {
        var hint = local.Store.ReadHint(target, key);
        if (hint is null)
        {
            local.Store.RemoveHint(target, key);
            TellDropped(target, key, HintLoss.Damaged);
        }

        return hint;
    }

    /// <summary>Forgets a hint that was handed over.</summary>
    public void Forget(Hint hint)
    {
        local.Store.RemoveHint(hint.Target, hint.Key);
        local.Dots.OnForgotten(hint.Versions);
    }

    /// <summary>Drops the hints of a target that are too old; where those are many, in several steps.</summary>
    public void DropExpired(NodeId target)
    {
        var (rows, bytes) = scope.Scans.RoutineSize;
        while (local.Store.HintsFor(target, 1) is [var oldest] && scope.Now - oldest.KeptSince >= Options.MaxAge)
        {
            if (rows <= 0 || bytes <= 0)
            {
                scope.Outbox.Schedule(TimeSpan.Zero, new NodeTimer.DropExpiredHints(target)); // lets in what arrived meanwhile
                return;
            }

            (rows, bytes) = (rows - 1, bytes - oldest.Bytes);
            Expired++;
            Drop(oldest, HintLoss.Expired);
        }
    }

    private HandoffOptions Options => scope.Options.Handoff ?? throw new InvalidOperationException($"Hinted handoff is disabled on node {scope.Self}.");

    private void DropWhatIsTooMuch(NodeId target)
    {
        while (IsTooMuch(target) && local.Store.HintsFor(target, 1) is [var oldest])
        {
            Overflowed++;
            Drop(oldest, HintLoss.Overflow);
        }
    }

    private bool IsTooMuch(NodeId target)
    {
        foreach (var kept in local.Store.HintTargets)
        {
            if (kept.Target == target)
            {
                return kept.Count > Options.MaxHints || kept.Bytes > Options.MaxBytes;
            }
        }

        return false;
    }

    private void Drop(Hint hint, HintLoss loss)
    {
        Forget(hint);
        TellDropped(hint.Target, hint.Key, loss);
    }

    private void TellDropped(NodeId target, Key key, HintLoss loss)
    {
        scope.Counters.HintsDropped++;
        scope.Outbox.Trace(new TraceEvent.HintDropped(target, key, loss));
    }
}
