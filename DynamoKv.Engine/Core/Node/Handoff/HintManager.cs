using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Stores hints for unavailable replicas, within size and age limits (Dynamo paper, section 4.6).</summary>
/// <remarks>
/// The plain protocol drops the oldest hint at a limit, even if it is the last copy of a write. With
/// <see cref="ProtocolFeatures.SafeHints"/>, new hints are refused instead, and <see cref="HintRetirement"/> drops the
/// old ones.
/// </remarks>
internal sealed class HintManager(NodeScope scope, LocalReplica local)
{
    /// <summary>The time that a real node needs after a start to compare its clock with its peers' clocks.</summary>
    private static readonly TimeSpan ClockCheckTime = TimeSpan.FromSeconds(30);

    private readonly HashSet<NodeId> _fullTargets = []; // Never enumerated.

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

    /// <summary>
    /// Stores a hint from a client's write or a read repair. Returns false if the disk is full or the hint is refused.
    /// </summary>
    public bool TryAccept(OperationId operation, NodeId target, Key key, SiblingSet versions)
    {
        var known = local.Store.ReadHint(target, key);
        var hint = Merge(known, target, key, versions);
        if (scope.UsesSafeHints && FindRefusalReason(known, hint) is { } reason)
        {
            scope.Counters.HintsRefused++;
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, key, reason));
            return false;
        }

        return TryWrite(operation, hint);
    }

    /// <summary>Stores a hint for a redirect or an audit. Returns false if the disk is full.</summary>
    /// <remarks>
    /// The limits do not refuse such a hint, because its caller would stall. It adds no key to those that this node has
    /// hints for, so the total stays bounded.
    /// </remarks>
    public bool TryStore(OperationId? operation, NodeId target, Key key, SiblingSet versions) =>
        TryWrite(operation, Merge(local.Store.ReadHint(target, key), target, key, versions));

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

    public void Drop(Hint hint, HintLoss loss)
    {
        ExpiredCount += loss == HintLoss.Expired ? 1 : 0;
        OverflowCount += loss == HintLoss.Overflow ? 1 : 0;
        Remove(hint);
        RecordDrop(hint.Target, hint.Key, loss);
    }

    public bool IsExpired(Instant keptSince) => scope.WallTime - keptSince >= Options.MaxAge && CanTrustHintAges();

    /// <summary>Returns true from a refusal at a target's limit until its hints use half of the limit.</summary>
    public bool NeedsSpace(NodeId target)
    {
        if (!_fullTargets.Contains(target))
        {
            return false;
        }

        var stored = GetTotals(target);
        var isOverHalf = stored.Count > Options.MaxHints / 2 || stored.Bytes > Options.MaxBytes / 2;
        if (!isOverHalf)
        {
            _fullTargets.Remove(target);
        }

        return isOverHalf;
    }

    /// <summary>Drops a target's expired hints in batches, without confirmation, as the plain protocol does.</summary>
    public void DropExpired(NodeId target)
    {
        var (rows, bytes) = scope.ScanThrottle.RoutineLimits;
        while (local.Store.HintsFor(target, 1) is [var oldest] && IsExpired(oldest.KeptSince))
        {
            if (rows <= 0 || bytes <= 0)
            {
                // Continue on a zero-delay timer so that queued inputs run first.
                scope.Outbox.Schedule(TimeSpan.Zero, new NodeTimer.DropExpiredHints(target));
                return;
            }

            (rows, bytes) = (rows - 1, bytes - oldest.Bytes);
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

    private Hint Merge(Hint? known, NodeId target, Key key, SiblingSet versions)
    {
        var merged = known is null ? versions : local.Rules.Merge(known.Versions, versions);
        return new Hint(target, key, merged, known?.KeptSince ?? scope.WallTime);
    }

    private string? FindRefusalReason(Hint? known, Hint hint)
    {
        if (scope.IsLeaving)
        {
            return $"Node {scope.Self} is leaving the cluster, so it stores no new hints.";
        }

        var stored = GetTotals(hint.Target);
        var addedBytes = hint.Bytes - (known?.Bytes ?? 0);
        var hasTooManyHints = known is null && stored.Count >= Options.MaxHints;
        var hasTooManyBytes = addedBytes > 0 && stored.Bytes + addedBytes > Options.MaxBytes;
        if (!hasTooManyHints && !hasTooManyBytes)
        {
            return null;
        }

        _fullTargets.Add(hint.Target);
        return $"Node {scope.Self} has reached its limit of hints for {hint.Target}.";
    }

    private bool TryWrite(OperationId? operation, Hint hint)
    {
        try
        {
            local.Store.WriteHint(hint);
        }
        catch (StoreFullException full)
        {
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, hint.Key, full.Message));
            return false;
        }

        scope.Counters.HintsKept++;
        if (scope.Outbox.IsNotingChanges)
        {
            scope.Outbox.Trace(new TraceEvent.HintKept(operation, hint.Target, hint.Key, hint.Versions));
        }

        if (!scope.UsesSafeHints)
        {
            EnforceLimits(hint.Target);
        }

        scope.Roles.OnHintStored(hint);
        return true;
    }

    private void EnforceLimits(NodeId target)
    {
        while (IsOverLimit(target) && local.Store.HintsFor(target, 1) is [var oldest])
        {
            Drop(oldest, HintLoss.Overflow);
        }
    }

    private bool IsOverLimit(NodeId target)
    {
        var stored = GetTotals(target);
        return stored.Count > Options.MaxHints || stored.Bytes > Options.MaxBytes;
    }

    private HintTarget GetTotals(NodeId target)
    {
        foreach (var stored in local.Store.HintTargets)
        {
            if (stored.Target == target)
            {
                return stored;
            }
        }

        return default;
    }

    private void RecordDrop(NodeId target, Key key, HintLoss loss)
    {
        scope.Counters.HintsDropped++;
        scope.Outbox.Trace(new TraceEvent.HintDropped(target, key, loss));
    }
}
