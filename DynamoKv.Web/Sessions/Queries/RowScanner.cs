using System.Runtime.CompilerServices;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Streams rows from nodes in key order, keeping at most two pages per node in memory.</summary>
public static class RowScanner
{
    private const int PageSize = 500;

    /// <summary>
    /// Streams the rows of one node. Once the caller reads past the first page, larger pages are prefetched so that
    /// reading overlaps with processing.
    /// </summary>
    /// <exception cref="NodeUnresponsiveException">The node stopped responding.</exception>
    public static async IAsyncEnumerable<NodeRow> ScanNodeAsync(
        IClusterRowReader rows, NodeId node, RowQuery query, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var prefetchCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Task<RowPage?>? prefetch = null;
        try
        {
            for (var isFirst = true; ; isFirst = false)
            {
                var page = await (prefetch ?? rows.ReadRowsAsync(node, query, prefetchCancellation.Token).AsTask())
                    ?? throw new NodeUnresponsiveException($"{node} is not responding, so its keys cannot be listed.");
                var isLast = page.IsLast || page.Rows.IsEmpty;
                query = isLast ? query : query with { After = page.Rows[^1].Key, Limit = Math.Max(query.Limit, PageSize) };
                prefetch = isFirst || isLast ? null : rows.ReadRowsAsync(node, query, prefetchCancellation.Token).AsTask();
                foreach (var row in page.Rows)
                {
                    yield return row;
                }

                if (isLast)
                {
                    yield break;
                }
            }
        }
        finally
        {
            await prefetchCancellation.CancelAsync();
            await (prefetch ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>
    /// Streams every key on the given nodes, with its versions merged. Expired values become tombstones.
    /// </summary>
    /// <param name="unresponsive">Collects the nodes that stop responding. If null, the scan throws instead.</param>
    /// <exception cref="NodeUnresponsiveException">A node stopped responding and no collection was given.</exception>
    public static async IAsyncEnumerable<NodeRow> ScanMergedAsync(
        IClusterRowReader rows, IReadOnlyCollection<NodeId> nodes, VersionRules rules, Instant now, RowQuery query,
        ICollection<NodeId>? unresponsive, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var scans = nodes.Select(node => (Node: node, Rows: ScanNodeAsync(rows, node, query, cancellation).GetAsyncEnumerator(cancellation))).ToList();
        try
        {
            for (var index = scans.Count - 1; index >= 0; index--)
            {
                await AdvanceAsync(scans, index, unresponsive);
            }

            while (scans.Count > 0)
            {
                var key = scans.Select(one => one.Rows.Current.Key).Min(Utf8KeyOrder.Instance);
                var versions = SiblingSet.Empty;
                for (var index = scans.Count - 1; index >= 0; index--)
                {
                    if (scans[index].Rows.Current.Key == key)
                    {
                        versions = rules.Merge(versions, scans[index].Rows.Current.Versions);
                        await AdvanceAsync(scans, index, unresponsive);
                    }
                }

                yield return new NodeRow(key, versions.AsOf(now));
            }
        }
        finally
        {
            foreach (var (_, enumerator) in scans)
            {
                await enumerator.DisposeAsync();
            }
        }
    }

    public static async Task<IReadOnlyList<NodeRow>> ReadFirstRowsAsync(IClusterRowReader rows, NodeId node, int limit, CancellationToken cancellation)
    {
        var found = new List<NodeRow>();
        await foreach (var row in ScanNodeAsync(rows, node, new RowQuery(null, "", Math.Min(limit, PageSize)), cancellation))
        {
            found.Add(row);
            if (found.Count == limit)
            {
                break;
            }
        }

        return found;
    }

    private static async Task AdvanceAsync(List<(NodeId Node, IAsyncEnumerator<NodeRow> Rows)> scans, int index, ICollection<NodeId>? unresponsive)
    {
        try
        {
            if (await scans[index].Rows.MoveNextAsync())
            {
                return;
            }
        }
        catch (NodeUnresponsiveException) when (unresponsive is not null)
        {
            unresponsive.Add(scans[index].Node);
        }

        await scans[index].Rows.DisposeAsync();
        scans.RemoveAt(index);
    }
}
