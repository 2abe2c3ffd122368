namespace DynamoKv.Engine.Projections.Graphs;

/// <summary>The causal graph of a key's versions and where each is stored (Dynamo paper, section 4.4).</summary>
/// <param name="Versions">The displayed versions in log order. Versions that predate the log come first.</param>
/// <param name="Total">The total number of writes to the key.</param>
/// <param name="Merged">The merged versions that a read from all nodes would return.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record VersionGraph(Key Key, ImmutableArray<GraphVersion> Versions, int Total, SiblingSet Merged)
{
    /// <summary>The maximum number of recent writes to show. Versions that are still stored are always shown.</summary>
    public const int MaxShown = 40;

    /// <summary>The numbers that are displayed in place of the raw counters.</summary>
    internal WriteNumbering Numbering { get; init; } = WriteNumbering.Raw;

    public int LeftOut => Math.Max(0, Total - Versions.Count(version => version.Written.Ordinal > 0));

    public IEnumerable<GraphVersion> Current => Versions.Where(version => version.IsCurrent);

    /// <summary>The versions that last-write-wins would discard.</summary>
    public IEnumerable<GraphVersion> Lost => Versions.Where(version => version.LostTo is not null);

    /// <summary>The latest write if it lost to an earlier write with a later timestamp; otherwise, null.</summary>
    internal GraphVersion? LostLatestWrite => Versions is [.., { IsLost: true } latest] ? latest : null;

    public GraphVersion? Find(Dot dot) => Versions.FirstOrDefault(version => version.Written.Dot == dot);

    /// <summary>Builds the graph. The history and the snapshot must end at the same log entry.</summary>
    public static VersionGraph Of(VersionHistory history, ClusterSnapshot snapshot, VersionMode mode)
    {
        var storedVersions = StoredVersionIndex.FromSnapshot(snapshot, history.Key);
        var merged = storedVersions.SiblingSets.Aggregate(SiblingSet.Empty, VersionRules.For(mode).Merge);
        var current = merged.Siblings.Select(version => version.Dot).ToHashSet();
        var visible = SelectVisibleVersions(history, storedVersions);
        var versions = visible.Select(version => new GraphVersion(
            version, FindParents(version, visible), storedVersions.GetHolders(version.Dot), current.Contains(version.Dot), FindOverwritingWrite(version, visible, mode))
        {
            IsOrderedByTimestamp = mode == VersionMode.LastWriteWins,
            IsExpired = current.Contains(version.Dot) && version.Version.IsExpiredAt(snapshot.Now),
        });
        return new VersionGraph(history.Key, [.. versions], history.Total, merged);
    }

    private static WrittenVersion[] SelectVisibleVersions(VersionHistory history, StoredVersionIndex storedVersions)
    {
        var known = history.Versions.Select(version => version.Dot).ToHashSet();
        var older = storedVersions.Versions.Where(version => !known.Contains(version.Dot)).Select(version => new WrittenVersion(0, version, 0));
        var first = history.Versions.Count - MaxShown;
        return [.. older, .. history.Versions.Where((version, index) => index >= first || !storedVersions.GetHolders(version.Dot).IsEmpty)];
    }

    // Visit descendants before their ancestors, so that transitive edges are skipped.
    private static ImmutableArray<Dot> FindParents(WrittenVersion version, WrittenVersion[] visible)
    {
        var parents = new List<WrittenVersion>();
        foreach (var seen in visible.Where(version.HasSeen).OrderByDescending(seen => visible.Count(seen.HasSeen)))
        {
            if (!parents.Exists(parent => parent.HasSeen(seen)))
            {
                parents.Add(seen);
            }
        }

        return [.. parents.OrderBy(parent => parent.Ordinal).Select(parent => parent.Dot)];
    }

    /// <summary>Finds the earliest later write that does not descend from the version. Expects log order.</summary>
    internal static Dot? FindOverwritingWrite(WrittenVersion version, WrittenVersion[] visible, VersionMode mode)
    {
        WrittenVersion? winner = null;
        var descendants = new List<WrittenVersion>();
        foreach (var other in visible)
        {
            // A last-write-wins context names only the version that was read, not that version's ancestors.
            var descends = other.HasSeen(version)
                || (mode == VersionMode.LastWriteWins && descendants.Exists(other.HasSeen));
            if (descends)
            {
                descendants.Add(other);
            }

            var isWinner = other.IsLaterThan(version) && !descends && !other.IsDiscarded;
            winner = isWinner && (winner is null || winner.IsLaterThan(other)) ? other : winner;
        }

        return winner?.Dot;
    }
}
