// Determines whether an exported version is newer than the version stored in the cluster.

namespace DynamoKv.Engine.DataApi;

/// <summary>How an imported version relates to the versions that the cluster stores.</summary>
internal enum ImportComparisonResult
{
    /// <summary>The imported version is newer than all stored versions and replaces them.</summary>
    Newer,

    /// <summary>The imported version is new to the cluster and replaces no stored version.</summary>
    Unseen,

    /// <summary>The cluster already stores the same value.</summary>
    Same,

    /// <summary>The cluster stores a newer value.</summary>
    Older,

    /// <summary>The key was deleted after the imported version was written.</summary>
    Deleted,

    /// <summary>The key exists, and the imported version has no timestamp that can be trusted.</summary>
    Unknown,
}

/// <summary>
/// Compares an imported version with the stored versions of its key. The comparison uses causality if the cluster has
/// seen the version's dot, and write timestamps otherwise (for example, for an export from another cluster).
/// </summary>
internal static class ImportComparison
{
    public static ImportComparisonResult Compare(
        ImportLine line, ImportedVersion version, SiblingSet stored, ImportClock clock)
    {
        // This applies to all versions of the line, so the import rewrites the siblings that both exports contain.
        if (ReplacesEarlierImport(line, stored, clock))
        {
            return ImportComparisonResult.Newer;
        }

        if (stored.Siblings.Any(sibling => HasSameContent(sibling, version)))
        {
            return ImportComparisonResult.Same;
        }

        if (version.Dot is { } dot && stored.Context.Covers(dot))
        {
            return ClassifySuperseded(stored);
        }

        // Stored versions that are also in the export are siblings of this version, so they do not make it obsolete.
        var others = SiblingSet.Of(stored.Siblings.Where(sibling => !line.Versions.Any(one => HasSameContent(sibling, one))));
        if (others.IsEmpty)
        {
            return ImportComparisonResult.Unseen;
        }

        if (version.WrittenAt is not { } writtenAt)
        {
            return ImportComparisonResult.Unknown;
        }

        if (others.Siblings.Max(GetComparableWriteTime) >= writtenAt)
        {
            return ClassifySuperseded(others);
        }

        // A clock that ran ahead has also postdated the writes whose timestamps are now in the past.
        if (clock.IsFuture(line.CurrentAt))
        {
            return ImportComparisonResult.Unknown;
        }

        // A put supersedes every version that was read, so it is safe only if none of those versions is also being
        // imported.
        return others.Count == stored.Count && IsCoveredByExport(line, others) ? ImportComparisonResult.Newer : ImportComparisonResult.Unseen;
    }

    // True if the key has only imported versions, and the line supersedes some of them and repeats the others. An
    // expired copy and an import's delete are such versions too.
    private static bool ReplacesEarlierImport(ImportLine line, SiblingSet stored, ImportClock clock)
    {
        var supersedesAny = false;
        foreach (var sibling in stored.Siblings)
        {
            if (ImportOrigin.Read(sibling) is not { } origin)
            {
                return false;
            }

            if (Supersedes(line, origin, stored.Context, clock)
                && (!sibling.IsTombstone || IsLater(line, origin, clock)))
            {
                supersedesAny = true;
            }
            else if (!line.Versions.Any(version => version.Dot == origin.Dot
                && (sibling.IsTombstone || HasSameContent(sibling, version))))
            {
                return false;
            }
        }

        return supersedesAny;
    }

    // A file from before a delete can also have superseded the deleted copy, but its value was deleted as well.
    private static bool IsLater(ImportLine line, ImportOrigin origin, ImportClock clock) =>
        line.CurrentAt > origin.CurrentAt || clock.IsFuture(origin.CurrentAt);

    private static bool Supersedes(ImportLine line, ImportOrigin origin, VectorClock storedClock, ImportClock clock)
    {
        if (origin.Dot is { } imported && line.Context?.Clock.Covers(imported) == true)
        {
            return line.Supersedes(imported);
        }

        // A time in the future is comparable only with another time from a clock that ran ahead.
        if (clock.IsFuture(line.CurrentAt) && !clock.IsFuture(origin.CurrentAt))
        {
            return false;
        }

        // Older exports have no causal history, and a key loses its history when its tombstone is reaped.
        return line.Versions.Any(version => version.WrittenAt > origin.CurrentAt && !IsKnownToCluster(version));

        bool IsKnownToCluster(ImportedVersion version) => version.Dot is { } dot && storedClock.Covers(dot);
    }

    /// <summary>Returns when a client wrote a version, which for an imported one precedes its import.</summary>
    public static double GetOriginalWriteTime(Sibling sibling) =>
        ImportOrigin.Read(sibling)?.WrittenAt ?? sibling.WrittenAt.TotalSeconds;

    /// <summary>Returns true if the key has a live value that the line does not contain.</summary>
    public static bool HasOtherValue(ImportLine line, SiblingSet stored) => stored.Siblings.Any(
        sibling => !sibling.IsTombstone && !line.Versions.Any(version => HasSameContent(sibling, version)));

    // An older release may have imported a time in milliseconds, which would be newer than every later import.
    private static double GetComparableWriteTime(Sibling sibling) =>
        GetOriginalWriteTime(sibling) is < Instant.MaxSeconds and var time ? time : sibling.WrittenAt.TotalSeconds;

    private static bool IsCoveredByExport(ImportLine line, SiblingSet others) =>
        line.Context?.Clock is not { Count: > 0 } clock
        || others.Siblings.All(sibling => sibling.IsTombstone || clock.Covers(sibling.Dot));

    private static ImportComparisonResult ClassifySuperseded(SiblingSet stored) =>
        stored.HasLiveValue ? ImportComparisonResult.Older : ImportComparisonResult.Deleted;

    private static bool HasSameContent(Sibling sibling, ImportedVersion version) =>
        ImportOrigin.HasSameContent(sibling, version.Content);
}
