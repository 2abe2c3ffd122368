using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>
/// Finds the values on an old copy of a disk that the cluster has since reaped, and sets them aside (docs/adr/0068).
/// </summary>
/// <remarks>
/// The audit visits the rows and hints in key order, and sends a strict read to the other replicas of each key that may
/// have been reaped. The node withholds its data until the audit ends. A marker on disk restarts the audit after a crash.
/// </remarks>
internal sealed class RollbackAudit(
    NodeScope scope, LocalReplica local, HintManager hints, ReapHorizonTracker horizon, Coordinator coordinator)
{
    private const string MarkerName = "rollback";
    private const int PageKeys = 256;
    private const long FirstRequestNumber = 1L << 62; // Far above the numbers of client operations.

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);

    private readonly DeterministicRandom _random = scope.Random.Stream("rollback");
    private readonly List<AuditedKey> _page = [];
    private Queue<Key> _hintKeys = [];
    private Key? _cursor;
    private bool _isAtEnd;
    private long _firstNumberOfPage;
    private long _timerNumber;

    public SetAsideRows SetAside { get; } = new(local.Store);

    public static bool IsAuditResponse(Message.OfOperation message) =>
        message.Operation.Number >= FirstRequestNumber && message is not Message.ReplicaGet;

    public AuditStatus? GetStatus()
    {
        var undecided = _page.Where(audited => !audited.IsDecided(scope)).ToList();
        return scope.Recovery.IsAuditing
            ? new AuditStatus([.. undecided.SelectMany(audited => audited.Pending).Distinct().Order()], undecided.Count)
            : null;
    }

    public void OnStarted()
    {
        if (horizon.Current is not null && local.Store.ReadNote(MarkerName) is not null)
        {
            Begin();
        }
    }

    /// <summary>Starts the audit, or starts it again with the current horizon.</summary>
    /// <exception cref="StoreFullException">The marker cannot be stored. The audit starts nevertheless.</exception>
    public void OnRolledBack()
    {
        Begin();
        local.Store.WriteNote(MarkerName, new byte[] { 1 });
    }

    /// <summary>Asks the new replicas of the current page.</summary>
    public void OnPlacementChanged()
    {
        if (scope.Recovery.IsAuditing)
        {
            StartPage([.. _page.Select(audited => audited.Key)]);
        }
    }

    public void Handle(Message.OfOperation response, NodeId sender)
    {
        var index = response.Operation.Number - _firstNumberOfPage;
        if (response is Message.ReplicaGetRefused { Reason: RefusalReason.StaleRing })
        {
            scope.Roles.RequestMembership(sender);
        }
        else if (index >= 0 && index < _page.Count && _page[(int)index] is var audited && !audited.IsDecided(scope)
            && TryAdoptNewerVersions(audited.Key, response))
        {
            audited.Record(sender, response, local.Rules);
            if (_page.All(other => other.IsDecided(scope)))
            {
                Schedule(TimeSpan.Zero);
            }
        }
    }

    public void Handle(NodeTimer.AuditDue due)
    {
        if (due.Number != _timerNumber)
        {
            return;
        }

        if (scope.Placement is null || !_page.All(audited => audited.IsDecided(scope)))
        {
            SendRequests();
            return;
        }

        try
        {
            Advance();
        }
        catch (StoreFullException)
        {
            Schedule(RetryInterval);
        }
    }

    // The replica may be about to reap the versions that supersede this node's, before the rebuild can copy them.
    private bool TryAdoptNewerVersions(Key key, Message response) =>
        response is not Message.ReplicaGetAnswered { Versions: { IsEmpty: false } theirs }
        || ((local.Read(key) is { IsEmpty: true } || local.Merge(null, key, theirs, StoreReason.Repaired))
            && local.Store.HintsOf(key).ToList().TrueForAll(hint => hints.TryStore(null, hint.Target, key, theirs)));

    private void Begin()
    {
        scope.Recovery.BeginAudit();
        (_cursor, _isAtEnd) = (null, scope.Environment.DeletedKeysMayReturn);
        _hintKeys = new(local.Store.HintTargets.SelectMany(kept => local.Store.HintKeysFor(kept.Target, int.MaxValue))
            .Distinct().Order(Utf8KeyOrder.Instance));
        _page.Clear();
        Schedule(TimeSpan.Zero);
    }

    private void Advance()
    {
        SetAsideReapedVersions();
        _page.Clear();
        if (!_isAtEnd)
        {
            StartPage(ReadNextKeys());
        }
        else if (coordinator.PendingCount > 0)
        {
            Schedule(RetryInterval); // An operation from before the audit could still resend a reaped version.
        }
        else
        {
            local.Store.WriteNote(MarkerName, null);
            scope.Recovery.EndAudit();
            scope.Roles.OnRollbackAudited();
        }
    }

    private List<Key> ReadNextKeys()
    {
        var rows = local.Scan(_cursor, scope.ScanThrottle.GetPageLimits(PageKeys));
        var all = rows.Rows.Select(row => row.Key).Union(_hintKeys.Take(PageKeys + 1)).Order(Utf8KeyOrder.Instance).ToList();
        var keys = all.Take(rows.ResumeAfter is { } last ? Math.Min(PageKeys, all.IndexOf(last) + 1) : PageKeys).ToList();
        (_cursor, _isAtEnd) = (keys.Count > 0 ? keys[^1] : null, rows.IsLast && keys.Count == all.Count);
        while (_hintKeys.TryPeek(out var hinted) && keys.Contains(hinted))
        {
            _hintKeys.Dequeue();
        }

        return keys;
    }

    private void StartPage(List<Key> keys)
    {
        _page.Clear();
        _firstNumberOfPage = FirstRequestNumber + (long)(_random.NextUInt64() >> 3);
        foreach (var key in keys)
        {
            var stored = hints.MergeWithHints(local.Read(key) ?? SiblingSet.Empty, key);
            if (stored.Siblings.Where(MayHaveBeenReaped).ToList() is [_, ..] doubtful)
            {
                _page.Add(new AuditedKey(key, stored.Digest, doubtful, [.. scope.GetPrimaryReplicas(key).Remove(scope.Self)]));
            }
        }

        SendRequests();
    }

    // Only dotted versions record everything that a row has superseded.
    private bool MayHaveBeenReaped(Sibling version) =>
        !version.IsTombstone && (local.Rules.Mode != VersionMode.Dotted || horizon.Current!.MayHaveReaped(version.Dot));

    private void SendRequests()
    {
        var isWaiting = scope.Placement is null;
        foreach (var (index, audited) in _page.Index().Where(entry => !entry.Item.IsDecided(scope)))
        {
            var operation = new OperationId(scope.Self, _firstNumberOfPage + index);
            var get = new Message.ReplicaGet(operation, audited.Key, scope.RingEpoch) { Digest = audited.Digest, IsStrict = true };
            isWaiting = true;
            foreach (var replica in audited.Pending.Where(scope.IsReachable))
            {
                scope.Outbox.Send(replica, get);
            }
        }

        Schedule(isWaiting ? RetryInterval : TimeSpan.Zero);
    }

    private void SetAsideReapedVersions()
    {
        var reaped = _page.Select(audited => new KeyVersions(audited.Key, audited.Reaped)).Where(row => !row.Versions.IsEmpty).ToList();
        if (reaped.Count == 0)
        {
            return;
        }

        SetAside.Append(reaped);
        foreach (var (key, versions) in reaped)
        {
            Remove(key, versions);
            scope.Counters.RowsSetAside++;
        }
    }

    // A hint can also hold an older version that only the removed versions superseded.
    private void Remove(Key key, SiblingSet reaped)
    {
        SiblingSet GetRemainder(SiblingSet stored) => SiblingSet.Of(
            stored.Siblings.Where(version => !local.Rules.Merge(reaped, SiblingSet.Single(version)).Equals(reaped)));

        var row = local.Read(key) ?? SiblingSet.Empty;
        var kept = GetRemainder(row);
        if (!kept.IsEmpty && !kept.Equals(row))
        {
            scope.Outbox.Trace(new TraceEvent.RowRemoved(key, RemoveReason.SetAside)); // The rest is stored again.
        }

        if (!kept.Equals(row) && !(kept.IsEmpty
            ? local.Remove(key, row, RemoveReason.SetAside)
            : local.Replace(null, key, kept, StoreReason.Repaired)))
        {
            throw new StoreFullException($"The disk of {scope.Self} is full.");
        }

        var changed = local.Store.HintsOf(key).Where(hint => !GetRemainder(hint.Versions).Equals(hint.Versions));
        foreach (var hint in changed.ToList())
        {
            scope.Outbox.Trace(new TraceEvent.HintDropped(hint.Target, key, HintLoss.Reaped));
            if (GetRemainder(hint.Versions) is { IsEmpty: false } remainder)
            {
                local.Store.WriteHint(hint with { Versions = remainder });
                scope.Outbox.Trace(new TraceEvent.HintKept(null, hint.Target, key, remainder));
            }
            else
            {
                hints.Remove(hint);
            }
        }
    }

    private void Schedule(TimeSpan delay) => scope.Outbox.Schedule(delay, new NodeTimer.AuditDue(++_timerNumber));
}
