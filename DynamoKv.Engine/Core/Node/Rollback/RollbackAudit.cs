using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Rollback;

/// <summary>
/// Sets aside the values that the cluster has since reaped, on an old copy of a disk or on the disk of a member that
/// rejoins (docs/adr/0068).
/// </summary>
/// <remarks>
/// The audit visits the rows and hints in key order, and sends a strict read to the other replicas of each key that may
/// have been reaped. It then repeats the reads for the keys that it could not decide. <see cref="RecoveryState"/>
/// describes the phases. A marker on disk restarts the audit after a crash.
/// </remarks>
internal sealed class RollbackAudit(
    NodeScope scope, LocalReplica local, HintManager hints, ReapHorizonTracker horizon, Coordinator coordinator)
{
    private const string MarkerName = "rollback";
    private const int PageKeys = AuditPage.MaxKeys;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan PauseWithoutProgress = TimeSpan.FromSeconds(1);

    private readonly DeterministicRandom _random = scope.Random.Stream("rollback");
    private readonly ReapedVersionRemover _remover = new(scope, local, hints);
    private readonly HashSet<NodeId> _unresponsive = []; // Never enumerated.
    private UndecidedKeyQueue _undecided = new();
    private AuditPage? _page;
    private Key? _cursor;
    private bool _isAtEnd;
    private long _timerNumber;

    public SetAsideRows SetAside => _remover.SetAside;

    public AuditStatus? GetStatus()
    {
        if (!scope.Recovery.IsAuditing)
        {
            return null;
        }

        var open = _page?.Undecided.ToList() ?? [];
        var awaited = open.SelectMany(audited => audited.Pending).Union(_undecided.AwaitedReplicas);
        return new AuditStatus([.. awaited.Order()], open.Count + _undecided.Count);
    }

    public void OnStarted()
    {
        if (horizon.Current is not null && local.Store.ReadMetadata(MarkerName) is not null)
        {
            Begin();
        }
    }

    /// <summary>Starts the audit, or starts it again with the current horizon.</summary>
    /// <exception cref="StoreFullException">The marker cannot be stored. The audit starts nevertheless.</exception>
    public void Restart()
    {
        Begin();
        local.Store.WriteMetadata(MarkerName, new byte[] { 1 });
    }

    /// <summary>Asks the new replicas of the current page.</summary>
    public void OnPlacementChanged()
    {
        if (_page is not null)
        {
            StartPage(_page.Keys.Select(audited => audited.Key));
        }
    }

    public void Handle(Message.OfOperation response, NodeId sender)
    {
        if (response is Message.ReplicaGetRefused { Reason: RefusalReason.StaleRing })
        {
            scope.Roles.RequestMembership(sender);
        }
        else if (_page?.FindAwaited(response.Operation) is { } audited && TryAdoptNewerVersions(audited.Key, response)
            && _page.Record(response, sender))
        {
            Schedule(TimeSpan.Zero);
        }
    }

    public void Handle(NodeTimer.AuditDue due)
    {
        if (due.Number != _timerNumber)
        {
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
        GetServedVersions(response) is not { IsEmpty: false } theirs
        || ((local.Read(key) is { IsEmpty: true } || local.Merge(null, key, theirs, StoreReason.Repaired))
            && local.Store.HintsOf(key).ToList().TrueForAll(hint => hints.TryStore(null, hint.Target, key, theirs)));

    private static SiblingSet? GetServedVersions(Message response) => response switch
    {
        Message.ReplicaGetAnswered answered => answered.Versions,
        Message.ReplicaGetRefused { IsWithheld: false } refused => refused.Evidence?.Versions,
        _ => null,
    };

    private void Begin()
    {
        scope.Recovery.BeginAudit();
        (_page, _undecided) = (null, new());
        Schedule(TimeSpan.Zero);
    }

    private void Advance()
    {
        switch (scope.Recovery.Phase)
        {
            case RecoveryPhase.Draining when coordinator.PendingCount > 0 || scope.Placement is null:
                Schedule(RetryInterval); // An operation from before the audit could still resend a reaped version.
                break;
            case RecoveryPhase.Draining:
                BeginScan();
                break;
            case RecoveryPhase.Scanning or RecoveryPhase.Waiting when _page is not null:
                ContinuePage(_page);
                break;
            case RecoveryPhase.Scanning when !_isAtEnd:
                StartPage(_undecided.IsFull ? DequeueUndecidedKeys() : ReadNextKeys());
                break;
            case RecoveryPhase.Scanning:
                scope.Recovery.EndScan();
                Advance();
                break;
            case RecoveryPhase.Waiting when _undecided.Count > 0:
                StartPage(DequeueUndecidedKeys());
                break;
            default:
                local.Store.WriteMetadata(MarkerName, null);
                _undecided = new(); // Frees the queue's memory.
                scope.Recovery.EndAudit();
                scope.Roles.OnRollbackAudited();
                break;
        }
    }

    private void BeginScan()
    {
        scope.Recovery.BeginScan();
        _unresponsive.Clear();
        (_cursor, _isAtEnd) = (null, scope.Environment.DeletedKeysMayReturn);
        Schedule(TimeSpan.Zero);
    }

    private void ContinuePage(AuditPage page)
    {
        if (!page.IsFinished)
        {
            page.SendRequests();
            Schedule(RetryInterval);
            return;
        }

        var decided = page.Keys.Where(audited => audited.IsDecided(scope)).ToList();
        _remover.Remove(decided);
        decided.ForEach(audited => scope.Recovery.MarkDecided(audited.Key));
        foreach (var audited in page.Undecided)
        {
            scope.Recovery.MarkUndecided(audited.Key);
            _undecided.Enqueue(audited);
            _unresponsive.UnionWith(page.HasTimedOut ? audited.Pending : []);
        }

        _page = null;
        var isRepeating = scope.Recovery.Phase == RecoveryPhase.Waiting || _undecided.IsFull;
        Schedule(isRepeating && decided.Count == 0 && page.Keys.Count > 0 ? PauseWithoutProgress : TimeSpan.Zero);
    }

    private List<Key> DequeueUndecidedKeys()
    {
        _unresponsive.Clear(); // These keys need the replicas that the scan stopped waiting for.
        var (keys, bytes) = (new List<Key>(), 0L);
        while (_undecided.Count > 0 && keys.Count < PageKeys && bytes < scope.ScanThrottle.PageBytes)
        {
            keys.Add(_undecided.Dequeue());
            bytes += ReadWithHints(keys[^1]).TotalValueBytes;
        }

        return keys;
    }

    private List<Key> ReadNextKeys()
    {
        var rows = local.Scan(_cursor, scope.ScanThrottle.GetPageLimits(PageKeys));
        var hinted = local.Store.HintKeysAfter(_cursor, PageKeys + 1);
        var all = rows.Rows.Select(row => row.Key).Union(hinted).Order(Utf8KeyOrder.Instance).ToList();
        var keys = all.Take(rows.ResumeAfter is { } last ? Math.Min(PageKeys, all.IndexOf(last) + 1) : PageKeys).ToList();
        (_cursor, _isAtEnd) = (keys.Count > 0 ? keys[^1] : null, rows.IsLast && keys.Count == all.Count);
        return keys;
    }

    private void StartPage(IEnumerable<Key> keys)
    {
        var audited = new List<AuditedKey>();
        foreach (var key in keys)
        {
            var stored = ReadWithHints(key);
            if (stored.Siblings.Where(MayHaveBeenReaped).ToList() is [_, ..] doubtful)
            {
                var others = scope.GetPrimaryReplicas(key).Remove(scope.Self);
                audited.Add(new AuditedKey(key, stored.Digest, doubtful, [.. others], local.Rules));
            }
            else
            {
                scope.Recovery.MarkDecided(key);
            }
        }

        _page = new AuditPage(scope, audited, _unresponsive, _random);
        Schedule(TimeSpan.Zero);
    }

    private SiblingSet ReadWithHints(Key key) => hints.MergeWithHints(local.Read(key) ?? SiblingSet.Empty, key);

    // Only dotted versions record everything that a row has superseded.
    private bool MayHaveBeenReaped(Sibling version) =>
        !version.IsTombstone && (local.Rules.Mode != VersionMode.Dotted || horizon.Current!.MayHaveReaped(version.Dot));

    private void Schedule(TimeSpan delay) => scope.Outbox.Schedule(delay, new NodeTimer.AuditDue(++_timerNumber));
}
