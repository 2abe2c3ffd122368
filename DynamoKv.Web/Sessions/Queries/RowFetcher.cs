// Fetches and prefetches the pages of a scan.

using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Queries;

/// <summary>Reads a page of a node's rows. Returns null if the node does not respond.</summary>
internal delegate ValueTask<RowPage?> RowPageSource(NodeId node, RowQuery query, CancellationToken cancellation);

/// <summary>Sends the queries of row cursors to their nodes.</summary>
/// <remarks>
/// Once a reader of whole rows needs a second page, the page after it is prefetched, so that reading overlaps with
/// processing. A filtered reader stops when its own page is full, so it is served only on demand.
/// </remarks>
internal sealed class RowFetcher(RowPageSource read, CancellationToken cancellation) : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
    private readonly Dictionary<RowCursor, Task<RowPage?>> _prefetched = [];

    /// <summary>Gives each cursor the response to its next query. The nodes are asked in parallel.</summary>
    public async Task FetchAsync(IReadOnlyList<RowCursor> cursors)
    {
        cancellation.ThrowIfCancellationRequested();
        var pages = await Task.WhenAll(
            cursors.Select(cursor => _prefetched.Remove(cursor, out var started) ? started : SendAsync(cursor)));
        foreach (var (cursor, page) in cursors.Zip(pages))
        {
            var isFirst = cursor.LastKey is null;
            cursor.Receive(page);
            if (!isFirst && cursor is { IsFinished: false, NextQuery.Filter: null })
            {
                _prefetched.Add(cursor, SendAsync(cursor));
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_prefetched.Values.Cast<Task>()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private Task<RowPage?> SendAsync(RowCursor cursor) =>
        read(cursor.Node, cursor.NextQuery, _stop.Token).AsTask();
}
