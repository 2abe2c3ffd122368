// Per-row and total counts for store statistics.

namespace DynamoKv.Engine.Storage;

/// <summary>One row's contribution to the store statistics. The default value represents a missing row.</summary>
internal readonly record struct RowWeight(int Keys, int Tombstones, long Bytes)
{
    public static RowWeight FromVersions(Key key, SiblingSet versions) =>
        versions.IsEmpty ? default : ForLiveValue(key, versions.TotalValueBytes) with { Tombstones = versions.HasLiveValue ? 0 : 1 };

    public static RowWeight ForLiveValue(Key key, long valueBytes) => new(1, 0, Encoding.UTF8.GetByteCount(key.Text) + valueBytes);
}

/// <summary>Running totals for a store, so that reading the statistics never scans the rows.</summary>
internal readonly record struct StoreCounts(long Keys, long Tombstones, long Bytes)
{
    /// <summary>The estimated size of one row's clocks and headers.</summary>
    internal const int RowOverheadBytes = 64;

    /// <summary>The size including each row's clocks and headers, which <see cref="Bytes"/> excludes.</summary>
    public long EstimatedBytes => Bytes + (Keys * RowOverheadBytes);

    public StoreCounts Replace(RowWeight before, RowWeight after) => new(
        Keys + after.Keys - before.Keys,
        Tombstones + after.Tombstones - before.Tombstones,
        Bytes + after.Bytes - before.Bytes);
}
