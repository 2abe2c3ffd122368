using System.Runtime.CompilerServices;
using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Streams rows from nodes in key order, keeping at most two pages per node in memory.</summary>
internal static class RowScanner
{
    private const int FirstPageRows = 500;

    /// <summary>Streams the rows of one node.</summary>
    /// <exception cref="NodeUnresponsiveException">The node stopped responding.</exception>
    public static async IAsyncEnumerable<NodeRow> ScanNodeAsync(
        IClusterRowReader rows, NodeId node, RowQuery query, [EnumeratorCancellation] CancellationToken cancellation)
    {
        await using var fetcher = new RowFetcher(rows.ReadRowsAsync, cancellation);
        var cursor = new RowCursor(node, query);
        while (!cursor.IsFinished)
        {
            await fetcher.FetchAsync([cursor]);
            while (cursor.Rows.TryDequeue(out var row))
            {
                yield return row;
            }
        }

        if (cursor.IsUnresponsive)
        {
            throw new NodeUnresponsiveException($"{node} is not responding, so its keys cannot be listed.");
        }
    }

    /// <summary>Streams the rows of a merge, which continues without the nodes that stop responding.</summary>
    /// <param name="onUnresponsive">Receives such a node before any row that lacks its versions.</param>
    public static async IAsyncEnumerable<NodeRow> ScanMergedAsync(
        RowPageSource read, RowMerge merge, Action<NodeId>? onUnresponsive,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        await using var fetcher = new RowFetcher(read, cancellation);
        foreach (var step in merge.Run())
        {
            await fetcher.FetchAsync(step.Waiting);
            foreach (var cursor in step.Waiting.Where(cursor => cursor.IsUnresponsive))
            {
                onUnresponsive?.Invoke(cursor.Node);
            }

            foreach (var row in step.Rows)
            {
                yield return row;
            }
        }
    }

    public static async Task<IReadOnlyList<NodeRow>> ReadFirstRowsAsync(
        IClusterRowReader rows, NodeId node, int limit, CancellationToken cancellation) =>
        await ScanNodeAsync(rows, node, new RowQuery(null, "", Math.Min(limit, FirstPageRows)), cancellation)
            .Take(limit).ToListAsync(cancellation);
}
