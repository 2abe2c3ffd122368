using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Copies a leaving member's orphaned rows to their owners in the next ring (docs/adr/0011).</summary>
/// <remarks>
/// No range transfer covers these rows, and they may be the only copies. They include the member's own ranges, if the
/// change leaves fewer replicas and no member takes its place. The scan passes a row only after every owner has
/// confirmed or rejected it. Nothing is removed, because an amended change may give the row to other owners. Silence
/// and a full disk are not rejections. An amendment, a restart or a new orphaned row starts another scan.
/// </remarks>
internal sealed class OrphanedRowHandoff(
    NodeScope scope, LocalReplica local, TransferStateStore stateStore, TransferThrottle throttle)
{
    private readonly OrphanedRowSender _sender = new(scope, local);
    private Pass? _pass; // Null unless this node is leaving.
    private long _rejectedCount;
    private long _latestTimerNumber;

    /// <summary>True unless this node is leaving and may hold an orphaned row that an owner still needs.</summary>
    public bool IsDone => !MayAbandonRows || (_pass is { IsComplete: true } pass && IsCurrent(pass));

    /// <summary>The number of rows that all their owners have rejected, or 0 until the scan is complete.</summary>
    public long FinalRejectedCount => _rejectedCount > 0 && IsDone ? _rejectedCount : 0;

    private bool MayAbandonRows =>
        scope.HandsOffOrphansOnLeave && scope.IsLeaving && !TransfersCoverEveryKey(scope.Placement!);

    private bool IsMember => scope.Placement?.HasMember(scope.Self) == true;

    private TransferOptions Options => scope.Options.Transfers;

    /// <summary>Discards all confirmations, and scans again if this node is leaving.</summary>
    public void Restart()
    {
        // A removed node keeps reporting the rejected rows, because its disk may be discarded next. The removal can
        // interrupt a repeated scan, so the saved count stays until another scan is complete or none is needed.
        var isRemoved = scope.HandsOffOrphansOnLeave && scope.IsFormerMember(scope.Self);
        _rejectedCount = isRemoved ? Math.Max(_rejectedCount, stateStore.KeptRowCount) : 0;
        if (isRemoved || (scope.HandsOffOrphansOnLeave && IsMember && !MayAbandonRows))
        {
            stateStore.TrySaveKeptRowCount(_rejectedCount);
        }

        _sender.Clear();
        _pass = MayAbandonRows ? new Pass(scope.Placement!, local.LateOrphanCount) : null;
        if (_pass is not null)
        {
            Schedule(TimeSpan.Zero);
        }
    }

    public void Handle(NodeTimer.HandOffOrphans due)
    {
        if (due.Number != _latestTimerNumber || _pass is not { } pass)
        {
            return;
        }

        if (pass.Page is { IsEmpty: false } page)
        {
            SendDigestChecks(page);
        }
        else if (pass.IsAtEnd)
        {
            EndPass(pass);
        }
        else
        {
            ScanNextPage(pass);
        }
    }

    public void Handle(Message.StrayChecked @checked, NodeId sender)
    {
        if (FindPage(@checked.Epoch) is not { } page)
        {
            return;
        }

        page.Acknowledge(sender, @checked.Held);
        page.Refresh(@checked.Wanted, local.Read);
        var rows = page.GetRows(@checked.Wanted);
        if (rows.Length > 0)
        {
            throttle.RecordSentKeys(rows.Length);
            _sender.Send(sender, @checked.Epoch, rows);
        }

        PassAnsweredRows(page);
    }

    public void Handle(Message.StrayRowsMerged merged, NodeId sender)
    {
        if (FindPage(merged.Epoch) is { } page)
        {
            page.Acknowledge(sender, merged.Keys);
            page.Reject(sender, merged.Rejected);
            _sender.RecordResponse(sender);
            PassAnsweredRows(page);
        }
    }

    /// <summary>Returns null if this node's profile ignores orphaned rows during a change.</summary>
    public OrphanedRowStatus? GetStatus()
    {
        var overdue = _pass?.Page is { AttemptCount: > 1 } page ? page.GetUnconfirmedKeysByReplica() : [];
        var stillStored = Math.Min(_rejectedCount, local.Statistics.Keys);
        return scope.HandsOffOrphansOnLeave ? new([.. overdue.Select(owner => owner.Primary)], stillStored) : null;
    }

    // The leaving member then replicates every key, and a new replica takes its place in each range.
    private static bool TransfersCoverEveryKey(Placement placement) =>
        placement.Current.Members.Length <= placement.Quorum.N
        && placement.Current.Members.Length <= Math.Min(placement.NextQuorum.N, placement.Next!.Members.Length);

    private bool IsCurrent(Pass pass) =>
        ReferenceEquals(pass.Placement, scope.Placement) && pass.LateOrphanCount == local.LateOrphanCount;

    private OrphanedRowPage? FindPage(long epoch) =>
        _pass is { Page: { IsEmpty: false } page } && epoch == scope.RingEpoch ? page : null;

    // The rate limit applies only to the rows that are sent, so it does not slow down a scan that finds none.
    private void ScanNextPage(Pass pass)
    {
        if (!scope.TryAdmitBackgroundWork(BackgroundWorkKind.Transfer))
        {
            Schedule(Options.BusyWait);
            return;
        }

        var limits = scope.ScanThrottle.GetPageLimits(Options.ScanRows);
        var found = FilteredRowPage.Read(local, pass.Cursor, IsOrphaned, throttle.MaxBatchKeys, limits, pass);
        (pass.Cursor, pass.IsAtEnd) = (found.ResumeAfter, found.IsLast);
        pass.MayHaveSkippedRows |= local.Store.CorruptRowCount > 0;
        pass.Page = new OrphanedRowPage(found.Rows, key => scope.GetReplicaGroup(key).Next);
        Schedule(scope.RecoveryPolicy.GetRest(Options.RetryAfter)); // Even a rest of zero yields to queued inputs.
    }

    private bool IsOrphaned(Key key) => !scope.Roles.TransferPlan!.Sends(key);

    private void SendDigestChecks(OrphanedRowPage page)
    {
        var wait = throttle.IsPaused || _sender.IsSending ? Options.RetryAfter : throttle.GetSendDelay();
        if (wait > TimeSpan.Zero)
        {
            Schedule(wait);
            return;
        }

        if (page.AttemptCount++ > 0)
        {
            page.Refresh(page.Keys, local.Read);
        }

        foreach (var (owner, keys) in page.GetUnconfirmedKeysByReplica())
        {
            scope.Outbox.Send(owner, new Message.StrayCheck(scope.RingEpoch, keys));
        }

        Schedule(Options.RetryAfter);
    }

    private void PassAnsweredRows(OrphanedRowPage page)
    {
        _rejectedCount += page.CountRejectedByAll();
        page.RemoveConfirmed();
        if (page.IsEmpty)
        {
            Schedule(TimeSpan.Zero);
        }
    }

    // The timer keeps running after a complete pass, because another orphaned row may still arrive.
    private void EndPass(Pass pass)
    {
        var isValid = IsCurrent(pass) && !pass.MayHaveSkippedRows;
        if (!isValid)
        {
            Restart();
        }

        // The node must not be removed before the count can survive a restart.
        pass.IsComplete = isValid && stateStore.TrySaveKeptRowCount(_rejectedCount);
        Schedule(Options.RetryAfter); // This also delays a restarted pass, which may find the same corrupt rows.
    }

    private void Schedule(TimeSpan wait) =>
        scope.Outbox.Schedule(wait, new NodeTimer.HandOffOrphans(++_latestTimerNumber));

    /// <summary>One scan of the whole store, which counts only while its two arguments are current.</summary>
    private sealed class Pass(Placement placement, long lateOrphanCount)
    {
        public Placement Placement => placement;

        public long LateOrphanCount => lateOrphanCount;

        public Key? Cursor { get; set; }

        public OrphanedRowPage? Page { get; set; }

        public bool IsAtEnd { get; set; }

        public bool MayHaveSkippedRows { get; set; }

        public bool IsComplete { get; set; }
    }
}
