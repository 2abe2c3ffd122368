namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Drops a target's oldest hints at the age and size limits, even the last copies of writes.</summary>
/// <remarks>The simulator's plain profile uses these rules, because lessons and challenges teach that loss.</remarks>
internal sealed class PlainHintPolicy(NodeScope scope, IReplicaStore store, HintManager hints) : IHintPolicy
{
    public bool CountsEachReplicaOnce => false;

    public bool RequiresEntryNodeHint => true;

    public bool AcceptsDeliveries => true;

    public bool IsHandingOffAllHints => false;

    public bool AwaitsLeavingMembers => false;

    public int Window => hints.Options.Window;

    public bool DeliversInBatches => false;

    public long GetSize(Hint hint) => hint.Bytes;

    public string? FindRefusalReason(Hint? known, Hint hint) => null;

    public void DropExcessHints(NodeId target)
    {
        while (IsOverLimit(target) && store.HintsFor(target, 1) is [var oldest])
        {
            hints.Drop(oldest, HintLoss.Overflow);
        }
    }

    public void DropOldHints(NodeId target)
    {
        var (rows, bytes) = scope.ScanThrottle.RoutineLimits;
        while (store.HintsFor(target, 1) is [var oldest] && hints.IsExpired(oldest.KeptSince))
        {
            if (rows <= 0 || bytes <= 0)
            {
                // Continue on a zero-delay timer so that queued inputs run first.
                scope.Outbox.Schedule(TimeSpan.Zero, new NodeTimer.DropExpiredHints(target));
                return;
            }

            (rows, bytes) = (rows - 1, bytes - oldest.Bytes);
            hints.Drop(oldest, HintLoss.Expired);
        }
    }

    private bool IsOverLimit(NodeId target)
    {
        var stored = hints.GetTotals(target);
        return stored.Count > hints.Options.MaxHints || stored.Bytes > hints.Options.MaxBytes;
    }
}
