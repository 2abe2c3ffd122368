namespace DynamoKv.Engine.Node.Reaping;

/// <summary>
/// Goes round and round through the rows, and gathers what this node is to propose: tombstones and expired values that
/// are past their grace period. A node that paces its scans searches between its rounds.
/// </summary>
internal sealed class TombstoneSearch(NodeScope scope, LocalReplica local)
{
    private const int MostPages = 4; // of bytes in a round: every member reads its rows in one step

    private readonly List<ReapedKey> _found = [];
    private long _foundBytes;
    private Key? _cursor;

    private ReapingOptions Options => scope.Options.Reaping!;

    // By then what a pass has found is gone, and the next one does not find it again.
    private TimeSpan BetweenPasses => Options.Every + (2 * Options.Settle);

    private ScanSize Size => scope.Scans.Routine(Options.BatchKeys);

    private bool HasRoom =>
        _found.Count + Size.Rows <= Options.BatchKeys && _foundBytes / MostPages < scope.Scans.PageBytes;

    public void OnStarted()
    {
        if (scope.Scans.IsPaced)
        {
            scope.Outbox.Schedule(BetweenPasses, new NodeTimer.SearchTombstones());
        }
    }

    public void On(NodeTimer.SearchTombstones timer) =>
        scope.Outbox.Schedule(HasRoom && scope.Placement is not null ? Look() : scope.Scans.RoutineRest, timer);

    /// <summary>What was gathered. Where that is nothing, and nobody searches or a person asks, the next page is read.</summary>
    public ImmutableArray<ReapedKey> Take(bool isByHand)
    {
        if (_found.Count == 0 && (isByHand || !scope.Scans.IsPaced))
        {
            Look();
        }

        ImmutableArray<ReapedKey> found = [.. _found];
        _found.Clear();
        _foundBytes = 0;
        return found;
    }

    // Gives the rest after it. Rows that are about to go earn none: large ones would go more slowly than they come.
    private TimeSpan Look()
    {
        var page = local.Scan(_cursor, Size);
        var staying = page.Bytes;
        foreach (var (key, versions) in page.Rows.Where(row => IsDue(row.Value)))
        {
            var bytes = RowWeight.Of(key, versions).Bytes;
            staying -= bytes;
            if (IsProposer(key))
            {
                _found.Add(new ReapedKey(key, versions.Digest));
                _foundBytes += bytes;
            }
        }

        _cursor = page.Next;
        return page.IsLast ? BetweenPasses : scope.Scans.RestAfter(staying);
    }

    private bool IsDue(SiblingSet versions)
    {
        foreach (var sibling in versions.Siblings)
        {
            if (!sibling.IsDeletedAt(scope.Now) || scope.Now - (sibling.ExpiresAt ?? sibling.WrittenAt) < Options.Grace)
            {
                return false;
            }
        }

        return !versions.IsEmpty;
    }

    private bool IsProposer(Key key)
    {
        foreach (var primary in scope.PrimariesOf(key))
        {
            if (scope.IsReachable(primary))
            {
                return primary == scope.Self;
            }
        }

        return false;
    }
}
