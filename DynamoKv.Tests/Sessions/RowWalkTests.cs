// When the pages of a node's rows are asked for.
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Sessions;

public sealed class RowWalkTests
{
    private const int PageRows = 2;

    [Theory]
    [InlineData(2, 1)] // a listing seldom wants more than one page
    [InlineData(3, 3)]
    [InlineData(5, 4)]
    [InlineData(8, 4)] // there is no page after the last
    public async Task From_the_second_page_on_the_next_one_is_asked_for_ahead(int taken, int asked)
    {
        var node = new PagedRows(rows: 8);

        var keys = await Walk(node).Take(taken).Select(row => row.Key.Text).ToListAsync(TestContext.Current.CancellationToken);

        Assert.Equal(Enumerable.Range(0, taken).Select(number => $"{number}"), keys);
        Assert.Equal(asked, node.Limits.Count);
    }

    [Fact]
    public async Task Who_wanted_few_rows_and_needs_more_gets_them_in_large_pages()
    {
        var node = new PagedRows(rows: 8);

        await Walk(node).Take(3).ToListAsync(TestContext.Current.CancellationToken);

        Assert.Equal([PageRows, 500, 500], node.Limits);
    }

    [Fact]
    public async Task A_node_that_falls_silent_ends_the_walk_after_the_rows_that_it_gave()
    {
        var node = new PagedRows(rows: 8) { Third = _ => Task.FromResult<RowPage?>(null) };
        var keys = new List<string>();

        await Assert.ThrowsAsync<NodeSilentException>(async () =>
        {
            await foreach (var row in Walk(node))
            {
                keys.Add(row.Key.Text);
            }
        });

        Assert.Equal(["0", "1", "2", "3"], keys);
    }

    [Fact]
    public async Task A_page_that_nobody_wants_any_more_is_not_waited_for()
    {
        var never = new TaskCompletionSource<RowPage?>();
        Task<RowPage?>? third = null;
        var node = new PagedRows(rows: 8) { Third = cancellation => third = never.Task.WaitAsync(cancellation) };

        await Walk(node).Take(3).ToListAsync(TestContext.Current.CancellationToken);

        Assert.True(third?.IsCanceled);
    }

    private static IAsyncEnumerable<HeldRow> Walk(PagedRows node) => RowWalk.OfAsync(
        new ScriptedRows((_, query, cancellation) => node.ReadAsync(query, cancellation)), Rows.NodeA, new RowQuery(null, "", PageRows), CancellationToken.None);

    /// <summary>A node whose keys are the digits from 0, and whose pages are small whatever is asked.</summary>
    private sealed class PagedRows(int rows)
    {
        /// <summary>How many rows it was asked for, each time.</summary>
        public List<int> Limits { get; } = [];

        /// <summary>What it answers in place of its third page.</summary>
        public Func<CancellationToken, Task<RowPage?>>? Third { get; init; }

        public Task<RowPage?> ReadAsync(RowQuery query, CancellationToken cancellation)
        {
            Limits.Add(query.Limit);
            if (Limits.Count == 3 && Third is not null)
            {
                return Third(cancellation);
            }

            var first = query.After is { } last ? last.Text[0] - '0' + 1 : 0;
            var page = Enumerable.Range(first, PageRows).Select(number => new HeldRow(Rows.K($"{number}"), Rows.Value("v")));
            return Task.FromResult<RowPage?>(new RowPage([.. page], IsLast: first + PageRows == rows));
        }
    }
}
