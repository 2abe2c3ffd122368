namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Rows found by one bounded look, in key order.</summary>
/// <param name="Next">The last key that was looked at; null: the store is empty behind the beginning.</param>
/// <param name="IsLast">There is no row behind it.</param>
/// <param name="Looked">How much was read for it.</param>
internal sealed record StoredPage(IReadOnlyList<TransferRow> Rows, Key? Next, bool IsLast, ScanSize Looked)
{
    private const int LeastScan = 64; // a scan has its price: few of some size are cheaper than many of one row

    /// <summary>Looks at the rows after a key until it has found or looked at enough.</summary>
    /// <param name="isWanted">Which rows to take.</param>
    /// <param name="mostKeys">The most rows to take.</param>
    /// <param name="most">About the most to look at.</param>
    public static StoredPage Read(LocalReplica local, Key? after, Func<Key, bool> isWanted, int mostKeys, ScanSize most)
    {
        var found = new List<TransferRow>();
        var rowsAScan = Math.Min(most.Rows, Math.Max(mostKeys, LeastScan));
        var looked = default(ScanSize);
        while (looked.Rows < most.Rows && looked.Bytes < most.Bytes)
        {
            var page = local.Scan(after, new ScanSize(rowsAScan, most.Bytes - looked.Bytes));
            looked = new ScanSize(looked.Rows + page.Rows.Count, looked.Bytes + page.Bytes);
            foreach (var (key, versions) in page.Rows)
            {
                after = key;
                if (!isWanted(key))
                {
                    continue;
                }

                found.Add(new TransferRow(key, versions));
                if (found.Count == mostKeys)
                {
                    return new StoredPage(found, after, IsLast: false, looked);
                }
            }

            if (page.IsLast)
            {
                return new StoredPage(found, after, IsLast: true, looked);
            }
        }

        return new StoredPage(found, after, IsLast: false, looked);
    }
}
