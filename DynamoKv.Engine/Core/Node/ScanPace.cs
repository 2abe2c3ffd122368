// How much of its disk a node reads in one step, and how long it rests then.

namespace DynamoKv.Engine.Node;

/// <summary>The bounds of a scan: it ends with the row that reaches one of them.</summary>
internal readonly record struct ScanSize(int Rows, long Bytes);

/// <summary>The rows of one scan, in key order.</summary>
/// <param name="Bytes">Of their keys and values.</param>
/// <param name="IsLast">There is no row behind them.</param>
internal readonly record struct ScannedRows(IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows, long Bytes, bool IsLast)
{
    /// <summary>Where the next scan goes on; null: at the beginning, since this one was the last.</summary>
    public Key? Next => IsLast ? null : Rows[^1].Key;

    /// <summary>What a store has found within these bounds.</summary>
    public static ScannedRows Of(IReadOnlyList<KeyValuePair<Key, SiblingSet>> rows, ScanSize size)
    {
        var bytes = rows.Sum(row => RowWeight.Of(row.Key, row.Value).Bytes);
        return new ScannedRows(rows, bytes, IsLast: rows.Count < size.Rows && bytes < size.Bytes);
    }
}

/// <summary>
/// Clients wait while a node scans (docs/adr/0036). So work that somebody waits for is done in pages of bounded bytes,
/// and a routine look for damage, orphaned rows or tombstones in small ones with a rest between them.
/// </summary>
/// <param name="PageBytes">The bytes of a page.</param>
/// <param name="RoutineSize">The bounds of a routine look.</param>
/// <param name="RoutineRest">The least rest after one.</param>
internal sealed record ScanPace(long PageBytes, ScanSize RoutineSize, TimeSpan RoutineRest)
{
    /// <summary>Where reading takes no time, as in the simulator.</summary>
    public static ScanPace Unbounded { get; } = new(long.MaxValue, new ScanSize(int.MaxValue, long.MaxValue), TimeSpan.Zero);

    /// <summary>A routine look reads 1,000 rows or 1 MiB a second.</summary>
    public static ScanPace OfRealNode { get; } = new(4 << 20, new ScanSize(200, (1 << 20) / 5), TimeSpan.FromMilliseconds(200));

    /// <summary>Whether routine looks rest.</summary>
    public bool IsPaced => RoutineRest > TimeSpan.Zero;

    /// <summary>A page of at most so many rows.</summary>
    public ScanSize Page(int rows) => new(rows, PageBytes);

    /// <summary>A routine look at so many rows at most.</summary>
    public ScanSize Routine(int rows) => RoutineSize with { Rows = Math.Min(rows, RoutineSize.Rows) };

    /// <summary>The rest after a routine look at so many bytes; longer where a single row was beyond the bound.</summary>
    public TimeSpan RestAfter(long bytes) => RoutineRest * Math.Max(1, (double)bytes / RoutineSize.Bytes);
}
