using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>The rows that matched a filter in one bounded scan, in key order.</summary>
/// <param name="ResumeAfter">The last key examined, or null if the store is empty.</param>
/// <param name="IsLast">True if no rows follow this page.</param>
/// <param name="Scanned">The number of rows and bytes examined.</param>
internal sealed record FilteredRowPage(
    IReadOnlyList<TransferRow> Rows, Key? ResumeAfter, bool IsLast, ScanLimits Scanned)
{
    private const int MinRowsPerScan = 64; // Each scan has a fixed cost, so very small scans are avoided.

    /// <summary>Scans the rows after a key until enough rows match or the scan limits are reached.</summary>
    /// <param name="limits">The approximate limits on the rows and bytes examined.</param>
    /// <param name="auditOwner">The owner of an audited scan, or null if a skipped row would do no harm.</param>
    /// <param name="maxBytes">The size of the matching keys and values at which the page is full.</param>
    public static FilteredRowPage Read(
        LocalReplica local, Key? after, Func<Key, bool> filter, int maxKeys, ScanLimits limits,
        object? auditOwner = null, long maxBytes = long.MaxValue)
    {
        var found = new List<TransferRow>();
        var rowsPerScan = Math.Min(limits.Rows, Math.Max(maxKeys, MinRowsPerScan));
        var (scanned, foundBytes) = (default(ScanLimits), 0L);
        while (scanned.Rows < limits.Rows && scanned.Bytes < limits.Bytes)
        {
            var size = new ScanLimits(rowsPerScan, Math.Min(maxBytes, limits.Bytes - scanned.Bytes));
            var scan = auditOwner is null ? local.Scan(after, size) : local.ScanAudited(auditOwner, after, size);
            if (scan is not { } page)
            {
                break;
            }

            scanned = new ScanLimits(scanned.Rows + page.Rows.Count, scanned.Bytes + page.Bytes);
            foreach (var (key, versions) in page.Rows)
            {
                after = key;
                if (!filter(key))
                {
                    continue;
                }

                found.Add(new TransferRow(key, versions));
                foundBytes += RowWeight.FromVersions(key, versions).Bytes;
                if (found.Count == maxKeys || foundBytes >= maxBytes)
                {
                    return new FilteredRowPage(found, after, IsLast: false, scanned);
                }
            }

            if (page.IsLast)
            {
                return new FilteredRowPage(found, after, IsLast: true, scanned);
            }
        }

        return new FilteredRowPage(found, after, IsLast: false, scanned);
    }
}
