using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Repeatedly scans the store for tombstones and expired values that are due for reaping.</summary>
/// <remarks>
/// If scans are throttled, the search runs in the background. Its speed follows the backlog: each new temporary row and
/// each reapable row that it finds pays for a few rows of scanning at a higher speed.
/// </remarks>
internal sealed class TombstoneScanner(NodeScope scope, LocalReplica local, TombstoneRetention retention)
{
    private const int MaxPagesPerRound = 4; // Limits the round size, because voters read all proposed rows at once.
    private const int FastRowsPerBacklogRow = 6; // Keeps the backlog at about a tenth of the rows.
    private const int FastScanFactor = 20;

    private readonly List<ReapedKey> _candidates = [];
    private long _candidateBytes;
    private Key? _cursor;
    private long _fastRows; // The number of rows that may be scanned at the higher speed.
    private long _countedTemporaryRows;

    /// <summary>True if enough keys have been collected to propose them before the next regular round.</summary>
    public bool HasBacklog => scope.ScanThrottle.IsThrottled && _candidates.Count > 0 && (_candidates.Count >= PageLimits.Rows || !HasCapacity);

    private ReapingOptions Options => scope.Options.Reaping!;

    // Long enough for the previous pass's tombstones to be reaped, so that they are not found again.
    private TimeSpan PassInterval => Options.Every + (2 * Options.Settle);

    private ScanLimits PageLimits => scope.ScanThrottle.GetRoutineLimits(Options.BatchKeys);

    private bool HasCapacity =>
        _candidates.Count + PageLimits.Rows <= Options.BatchKeys && _candidateBytes / MaxPagesPerRound < scope.ScanThrottle.PageBytes;

    public void OnStarted()
    {
        if (scope.ScanThrottle.IsThrottled)
        {
            scope.Outbox.Schedule(PassInterval, new NodeTimer.SearchTombstones());
        }
    }

    public void Handle(NodeTimer.SearchTombstones timer) =>
        scope.Outbox.Schedule(HasCapacity && scope.Placement is not null ? ScanNextPage() : scope.ScanThrottle.RoutinePause, timer);

    /// <summary>
    /// Returns and clears the collected keys. If there are none, a manual or unthrottled search first scans the next
    /// page.
    /// </summary>
    public ImmutableArray<ReapedKey> DrainCandidates(bool isManual)
    {
        if (_candidates.Count == 0 && (isManual || !scope.ScanThrottle.IsThrottled))
        {
            ScanNextPage();
        }

        ImmutableArray<ReapedKey> found = [.. _candidates];
        _candidates.Clear();
        _candidateBytes = 0;
        return found;
    }

    // Scans one page and returns the delay before the next scan. Reapable rows do not add to the delay; otherwise,
    // large rows would accumulate faster than they are reaped.
    private TimeSpan ScanNextPage()
    {
        var page = local.Scan(_cursor, PageLimits);
        var (retainedBytes, backlog) = (page.Bytes, local.TemporaryRowCount - _countedTemporaryRows);
        var (cutoff, isShortened) = (retention.Cutoff, retention.IsShortened);
        foreach (var (key, versions) in page.Rows.Where(row => IsPastGracePeriod(row.Value)))
        {
            var deletedAt = GetNewestDelete(versions);
            if (deletedAt is { } time)
            {
                var delete = DeleteRank.Create(key, time);
                retention.Count(delete);
                if (delete.IsAfter(cutoff))
                {
                    continue;
                }
            }

            // The key's usual proposer may have room, and would then keep the delete for longer.
            var isProposed = (isShortened && deletedAt is not null) || IsProposer(key);
            var bytes = RowWeight.FromVersions(key, versions).Bytes;
            retainedBytes -= bytes;
            backlog += GetBacklogWeight(isDelete: deletedAt is not null, isProposed);
            if (isProposed)
            {
                _candidates.Add(new ReapedKey(key, versions.Digest));
                _candidateBytes += bytes;
            }
        }

        if (page.IsLast)
        {
            retention.EndPass();
        }

        (_cursor, _countedTemporaryRows) = (page.ResumeAfter, local.TemporaryRowCount);
        _fastRows = Math.Min(_fastRows + (backlog * FastRowsPerBacklogRow), local.Statistics.Keys);
        var isFast = _fastRows >= PageLimits.Rows;
        _fastRows -= isFast ? PageLimits.Rows : 0;
        return page.IsLast ? PassInterval : scope.ScanThrottle.GetPauseAfter(retainedBytes) / (isFast ? FastScanFactor : 1);
    }

    // Another proposer may retain a delete for days, so a node counts only its own share, for all of the replicas.
    private int GetBacklogWeight(bool isDelete, bool isProposed) =>
        !isDelete || Options.Retention is null ? 1 : isProposed ? scope.Quorum.N : 0;

    private static Instant? GetNewestDelete(SiblingSet versions) =>
        versions.Siblings.Max(sibling => sibling.IsTombstone ? sibling.WrittenAt : (Instant?)null);

    private bool IsPastGracePeriod(SiblingSet versions)
    {
        foreach (var sibling in versions.Siblings)
        {
            if (!sibling.IsDeletedAt(scope.WallTime)
                || scope.WallTime - (sibling.ExpiresAt ?? sibling.WrittenAt) < Options.Grace)
            {
                return false;
            }
        }

        return !versions.IsEmpty;
    }

    private bool IsProposer(Key key)
    {
        foreach (var primary in scope.GetPrimaryReplicas(key))
        {
            if (scope.IsReachable(primary))
            {
                return primary == scope.Self;
            }
        }

        return false;
    }
}
