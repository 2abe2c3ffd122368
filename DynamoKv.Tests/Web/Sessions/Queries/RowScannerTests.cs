// Tests paging and prefetching during a scan of a node's rows.
using DynamoKv.Engine.Listings;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Tests.Sessions.Queries;

public sealed class RowScannerTests
{
    private const int PageSize = 2;

    [Theory]
    [InlineData(2, 1)] // A listing rarely needs more than one page.
    [InlineData(3, 3)]
    [InlineData(5, 4)]
    [InlineData(8, 4)] // Nothing is prefetched after the last page.
    public async Task Row_scan_starts_prefetching_at_the_second_page(int rowsToRead, int expectedRequests)
    {
        var node = new FakePagedNode(rows: 8);

        var keys = await EnumerateRows(node).Take(rowsToRead).Select(row => row.Key.Text).ToListAsync(TestContext.Current.CancellationToken);

        Assert.Equal(Enumerable.Range(0, rowsToRead).Select(number => $"{number}"), keys);
        Assert.Equal(expectedRequests, node.RequestedLimits.Count);
    }

    [Fact]
    public async Task Row_scan_requests_large_pages_after_a_small_first_page()
    {
        var node = new FakePagedNode(rows: 8);

        await EnumerateRows(node).Take(3).ToListAsync(TestContext.Current.CancellationToken);

        Assert.Equal([PageSize, 1_000, 1_000], node.RequestedLimits);
    }

    [Fact]
    public async Task Row_scan_throws_if_the_node_stops_responding()
    {
        var node = new FakePagedNode(rows: 8) { ThirdPageOverride = _ => Task.FromResult<RowPage?>(null) };
        var keys = new List<string>();

        await Assert.ThrowsAsync<NodeUnresponsiveException>(async () =>
        {
            await foreach (var row in EnumerateRows(node))
            {
                keys.Add(row.Key.Text);
            }
        });

        Assert.Equal(["0", "1", "2", "3"], keys);
    }

    [Fact]
    public async Task Ending_a_row_scan_early_cancels_the_prefetch()
    {
        var never = new TaskCompletionSource<RowPage?>();
        Task<RowPage?>? third = null;
        var node = new FakePagedNode(rows: 8) { ThirdPageOverride = cancellation => third = never.Task.WaitAsync(cancellation) };

        await EnumerateRows(node).Take(3).ToListAsync(TestContext.Current.CancellationToken);

        Assert.True(third?.IsCanceled);
    }

    private static IAsyncEnumerable<NodeRow> EnumerateRows(FakePagedNode node) => RowScanner.ScanNodeAsync(
        new ClusterRowsStub((_, query, cancellation) => node.ReadAsync(query, cancellation)), TestRows.NodeA, new RowQuery(null, "", PageSize), CancellationToken.None);

    /// <summary>A fake node that always returns small pages of rows. Its keys are "0", "1" and so on.</summary>
    private sealed class FakePagedNode(int rows)
    {
        /// <summary>The row limit of each page request, in order.</summary>
        public List<int> RequestedLimits { get; } = [];

        /// <summary>If set, supplies the response to the third page request.</summary>
        public Func<CancellationToken, Task<RowPage?>>? ThirdPageOverride { get; init; }

        public Task<RowPage?> ReadAsync(RowQuery query, CancellationToken cancellation)
        {
            RequestedLimits.Add(query.Limit);
            if (RequestedLimits.Count == 3 && ThirdPageOverride is not null)
            {
                return ThirdPageOverride(cancellation);
            }

            var first = query.After is { } last ? last.Text[0] - '0' + 1 : 0;
            var page = Enumerable.Range(first, PageSize).Select(number => new NodeRow(TestRows.ToKey($"{number}"), TestRows.CreateValue("v")));
            return Task.FromResult<RowPage?>(new RowPage([.. page], IsLast: first + PageSize == rows));
        }
    }
}
