using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Stores hints for unavailable replicas, within size and age limits (Dynamo paper, section 4.6).</summary>
/// <remarks><see cref="Policy"/> decides what happens at a limit.</remarks>
internal sealed class HintManager(NodeScope scope, LocalReplica local)
{
    /// <summary>The time that a real node needs after a start to compare its clock with its peers' clocks.</summary>
    private static readonly TimeSpan ClockCheckTime = TimeSpan.FromSeconds(30);

    public IHintPolicy Policy => field ??= scope.Environment.Profile.Has(ProtocolFeatures.SafeHints)
        ? new SafeHintPolicy(scope, this)
        : new PlainHintPolicy(scope, local.Store, this);

    /// <summary>Idle unless the policy starts it.</summary>
    public HintRetirement Retirement => field ??= new HintRetirement(scope, local, this);

    public HandoffOptions Options => scope.Options.Handoff
        ?? throw new InvalidOperationException($"Hinted handoff is disabled on node {scope.Self}.");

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
    /// <param name="isCoordinator">True if the hint is this node's copy of a write that it has just created.</param>
    public bool TryAccept(
        OperationId operation, NodeId target, Key key, SiblingSet versions, bool isCoordinator = false)
    {
        var known = local.Store.ReadHint(target, key);
        var hint = Merge(known, target, key, versions);
        if (Policy.FindRefusalReason(known, hint) is { } reason)
        {
            scope.Counters.HintsRefused++;
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, key, reason));
            return false;
        }

        return TryWrite(operation, hint, isCoordinator);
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

    public HintTarget GetTotals(NodeId target)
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

    private string? FindReserveRefusal(Hint hint, bool isCoordinator)
    {
        var stored = local.Store.ReadHint(hint.Target, hint.Key)?.Versions ?? SiblingSet.Empty;
        return DiskReserveRules.FindRefusalReason(scope.Self, local.ReserveLevel, stored, hint.Versions, isCoordinator);
    }

    private bool TryWrite(OperationId? operation, Hint hint, bool isCoordinator = false)
    {
        if (local.IsDiskFull && FindReserveRefusal(hint, isCoordinator) is { } reason)
        {
            scope.Outbox.Trace(new TraceEvent.WriteRefused(operation, hint.Key, reason));
            return false;
        }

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

        Policy.DropExcessHints(hint.Target);
        scope.Roles.OnHintStored(hint);
        return true;
    }

    private void RecordDrop(NodeId target, Key key, HintLoss loss)
    {
        scope.Counters.HintsDropped++;
        scope.Outbox.Trace(new TraceEvent.HintDropped(target, key, loss));
    }
}
