using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Hands off orphaned rows, which this node stores but no longer replicates, and then removes them.</summary>
/// <remarks>
/// A row is removed only after all its replicas confirm that they hold it. Cleanup does not run during a membership
/// change, when a leaving member uses <see cref="OrphanedRowHandoff"/> instead. It scans at full speed only after a
/// restore or while it finds orphaned rows.
/// </remarks>
internal sealed class OrphanedRowCleanup(
    NodeScope scope, LocalReplica local, TransferStateStore stateStore, TransferThrottle throttle)
{
    private readonly OrphanedRowSender _sender = new(scope, local);
    private bool _wasMember;
    private OrphanedRowPage? _page;
    private Key? _cursor;
    private bool _isAtEnd;
    private long _orphansFoundInPass;
    private long _latestTimerNumber;
    private long _unthrottledRows; // The number of rows left to scan at full speed.

    /// <summary>The number of orphaned rows found but not yet handed off.</summary>
    public long RemainingCount { get; private set; }

    private TransferOptions Options => scope.Options.Transfers;

    // Even a rest of zero yields to queued inputs.
    private TimeSpan Rest => scope.RecoveryPolicy.GetRest(Options.RetryAfter);

    // Restored rows that fit the founders' ring may be orphaned in the ring that a peer has yet to report.
    private bool AwaitsActualRing => scope.HasRestoredRows && !scope.Roles.HasConfirmedRing;

    public void OnPlacementChanged()
    {
        StartPass();
        RemainingCount = 0;
        _wasMember = _wasMember || stateStore.WasMember || (IsMember() && stateStore.TryMarkAsMember());
        if (CanRun())
        {
            var ownsEveryKey = IsMember() && scope.Placement!.Current.Members.Length <= scope.Quorum.N;
            ClearRestoredIf(ownsEveryKey);
            _isAtEnd = ownsEveryKey && AwaitsActualRing;
            Schedule(scope.HasRestoredRows ? TimeSpan.Zero : Options.RetryAfter);
        }
    }

    public void Handle(NodeTimer.HandStraysOver due)
    {
        if (due.Number == _latestTimerNumber && CanRun())
        {
            Continue();
        }
    }

    public void Handle(Message.StrayChecked @checked, NodeId sender)
    {
        if (_page is null || !IsCurrentStableEpoch(@checked.Epoch))
        {
            return;
        }

        _page.Acknowledge(sender, @checked.Held);
        _sender.Send(sender, @checked.Epoch, _page.GetRows(@checked.Wanted));
        RemoveConfirmedRows(_page);
    }

    public void Handle(Message.StrayRowsMerged merged, NodeId sender)
    {
        if (_page is null || !IsCurrentStableEpoch(merged.Epoch))
        {
            return;
        }

        _page.Acknowledge(sender, merged.Keys);
        _sender.RecordResponse(sender);
        RemoveConfirmedRows(_page);
    }

    private bool CanRun() => _wasMember && scope.Placement is { Next: null };

    private bool IsCurrentStableEpoch(long epoch) => CanRun() && scope.RingEpoch == epoch;

    private bool IsMember() => scope.Placement?.HasMember(scope.Self) == true;

    private bool IsOrphaned(Key key) =>
        !scope.Placement!.Current.PreferenceListOf(key, scope.Quorum.N).Contains(scope.Self);

    private void Continue()
    {
        if (_page is { IsEmpty: false } && _sender.IsSending)
        {
            Schedule(Options.RetryAfter);
            return;
        }

        _page = DeservesRetry(_page) ? _page : null;
        var wait = throttle.IsPaused ? Options.RetryAfter : throttle.GetSendDelay();
        if (wait > TimeSpan.Zero)
        {
            Schedule(wait);
        }
        else if (_page is not null)
        {
            SendDigestChecks(_page);
        }
        else if (_isAtEnd)
        {
            EndPass();
        }
        else
        {
            ScanNextPage();
        }
    }

    // After several attempts, the remaining rows wait for the next pass, because their replica may be down.
    private bool DeservesRetry(OrphanedRowPage? page) =>
        page is { IsEmpty: false } && page.AttemptCount <= Options.PatienceRetries;

    private void ScanNextPage()
    {
        var isRoutine = _unthrottledRows <= 0 && !scope.HasRestoredRows;
        var size = isRoutine
            ? scope.ScanThrottle.GetRoutineLimits(Options.ScanRows)
            : scope.ScanThrottle.GetPageLimits(Options.ScanRows);
        var page = FilteredRowPage.Read(local, _cursor, IsOrphaned, throttle.MaxBatchKeys, size);
        (_cursor, _isAtEnd) = (page.ResumeAfter, page.IsLast);
        if (page.Rows.Count == 0)
        {
            _unthrottledRows -= page.Scanned.Rows;
            Schedule(isRoutine ? scope.ScanThrottle.GetPauseAfter(page.Scanned.Bytes) : Rest);
            return;
        }

        _unthrottledRows = Options.ScanRows;
        _page = new OrphanedRowPage(page.Rows, scope.GetPrimaryReplicas);
        _orphansFoundInPass += _page.Count;
        RemainingCount = Math.Max(RemainingCount, _orphansFoundInPass);
        SendDigestChecks(_page);
    }

    private void SendDigestChecks(OrphanedRowPage page)
    {
        page.AttemptCount++;
        throttle.RecordSentKeys(page.Count);
        foreach (var (primary, keys) in page.GetUnconfirmedKeysByReplica())
        {
            scope.Outbox.Send(primary, new Message.StrayCheck(scope.RingEpoch, keys));
        }

        Schedule(Options.RetryAfter);
    }

    private void RemoveConfirmedRows(OrphanedRowPage page)
    {
        var removed = 0;
        foreach (var row in page.RemoveConfirmed())
        {
            removed += TryRemoveIfUnchanged(row) ? 1 : 0;
        }

        _orphansFoundInPass -= removed;
        RemainingCount = Math.Max(0, RemainingCount - removed);
        if (removed > 0)
        {
            scope.Outbox.Trace(new TraceEvent.StraysHandedOver(removed, RemainingCount));
        }

        if (page.IsEmpty)
        {
            Schedule(Rest);
        }
    }

    // A row that changed during the handoff is kept, because the replicas lack its new versions.
    private bool TryRemoveIfUnchanged(TransferRow row)
    {
        var stored = local.Read(row.Key) ?? SiblingSet.Empty;
        var isUnchanged = !stored.IsEmpty && stored.Digest == row.Versions.Digest;
        return isUnchanged && local.Remove(row.Key, stored, RemoveReason.HandedOver);
    }

    private void EndPass()
    {
        RemainingCount = _orphansFoundInPass;
        if (_orphansFoundInPass == 0 && AwaitsActualRing)
        {
            Schedule(Options.RetryAfter); // The pass stays at its end, unless another ring restarts it.
            return;
        }

        ClearRestoredIf(_orphansFoundInPass == 0);
        var wait = _orphansFoundInPass > 0 ? Options.RetryAfter : Options.StraysEvery;
        StartPass();
        Schedule(wait);
    }

    private void ClearRestoredIf(bool hasNoOrphans) =>
        scope.HasRestoredRows = AwaitsActualRing
            || (scope.HasRestoredRows && !(hasNoOrphans && stateStore.TryClearRestored()));

    private void StartPass()
    {
        _latestTimerNumber++; // Invalidate the timers of the previous pass.
        _page = null;
        _sender.Clear();
        _cursor = null;
        _isAtEnd = false;
        _orphansFoundInPass = 0;
        _unthrottledRows = 0;
    }

    private void Schedule(TimeSpan wait) =>
        scope.Outbox.Schedule(wait, new NodeTimer.HandStraysOver(++_latestTimerNumber));
}
