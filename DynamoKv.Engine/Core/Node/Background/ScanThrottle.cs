// Limits on how much data a scan reads per step and how long it pauses between steps.

namespace DynamoKv.Engine.Node.Background;

/// <summary>The row and byte limits for a scan. The scan stops as soon as either limit is reached.</summary>
internal readonly record struct ScanLimits(int Rows, long Bytes);

/// <summary>The rows that one scan returned, in key order.</summary>
/// <param name="Bytes">The total size of the keys and values.</param>
/// <param name="IsLast">True if no rows follow this page.</param>
internal readonly record struct ScannedPage(IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows, long Bytes, bool IsLast)
{
    /// <summary>The key after which the next scan resumes, or null if this page was the last.</summary>
    public Key? ResumeAfter => IsLast ? null : Rows[^1].Key;

    public static ScannedPage Create(IReadOnlyList<KeyValuePair<Key, SiblingSet>> rows, ScanLimits size)
    {
        var bytes = rows.Sum(row => RowWeight.FromVersions(row.Key, row.Value).Bytes);
        return new ScannedPage(rows, bytes, IsLast: rows.Count < size.Rows && bytes < size.Bytes);
    }
}

/// <summary>Limits the size and rate of scans, because clients wait while a node scans.</summary>
/// <remarks>
/// Urgent scans read pages of bounded size. Routine scans for damage, orphaned rows or tombstones read small pages and
/// pause between them.
/// </remarks>
/// <param name="PageBytes">The byte limit for a page of an urgent scan.</param>
/// <param name="RoutineLimits">The limits for a page of a routine scan.</param>
/// <param name="RoutinePause">The minimum pause after a page of a routine scan.</param>
internal sealed record ScanThrottle(long PageBytes, ScanLimits RoutineLimits, TimeSpan RoutinePause)
{
    /// <summary>A policy with no limits, for hosts such as the simulator where reads take no time.</summary>
    public static ScanThrottle Unbounded { get; } = new(long.MaxValue, new ScanLimits(int.MaxValue, long.MaxValue), TimeSpan.Zero);

    /// <summary>The policy for a real node, where routine scans read at most 1,000 rows or 1 MiB per second.</summary>
    public static ScanThrottle Production { get; } = new(4 << 20, new ScanLimits(200, (1 << 20) / 5), TimeSpan.FromMilliseconds(200));

    public bool IsThrottled => RoutinePause > TimeSpan.Zero;

    public ScanLimits GetPageLimits(int rows) => new(rows, PageBytes);

    public ScanLimits GetRoutineLimits(int rows) => RoutineLimits with { Rows = Math.Min(rows, RoutineLimits.Rows) };

    /// <summary>Returns the pause after a page of a routine scan. Pages over the byte limit pause longer.</summary>
    public TimeSpan GetPauseAfter(long bytes) => RoutinePause * Math.Max(1, (double)bytes / RoutineLimits.Bytes);
}
