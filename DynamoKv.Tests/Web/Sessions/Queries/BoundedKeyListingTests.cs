using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Tests.Sessions.Queries;

/// <summary>Tests key listings whose pages end when their budget is spent.</summary>
public sealed class BoundedKeyListingTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("", null)]
    [SlowData("", "B")]
    [SlowData("k1", null)]
    [SlowData("k2", "C")]
    public async Task Bounded_and_unbounded_pages_list_the_same_keys(string prefix, string? downNode)
    {
        var emptyPages = 0;
        for (var seed = 1UL; seed <= 25; seed++)
        {
            var random = new DeterministicRandom(seed);
            var (rows, liveKeys) = CreateRandomRows(random);
            var session = new ListingRows(node => node.Value == downNode ? null : [.. rows[node]])
                .Attach(_harness.Main);
            var limit = 1 + random.NextInt32(20);
            var budget = new ListingBudget(Keys: 1 + random.NextInt32(30), Bytes: 1 + random.NextInt32(200));

            var bounded = await ListAllAsync(session, prefix, limit, budget);
            var unbounded = await ListAllAsync(session, prefix, limit, ListingBudget.Unlimited);

            var expected = liveKeys.Where(key => key.Text.StartsWith(prefix, StringComparison.Ordinal)).ToList();
            Assert.Equal(expected, bounded.SelectMany(page => page.Rows).Select(row => row.Key));
            Assert.Equal(expected, unbounded.SelectMany(page => page.Rows).Select(row => row.Key));
            Assert.All(unbounded[..^1], page => Assert.Equal(limit, page.Rows.Length));
            Assert.All(bounded, page => Assert.Equal(downNode, page.UnresponsiveNodes.Select(node => node.Value)
                .SingleOrDefault()));
            emptyPages += bounded[..^1].Count(page => page.Rows.IsEmpty);
        }

        Assert.NotEqual(0, emptyPages);
    }

    [Fact]
    [Limit("Work per short page of keys")]
    public async Task A_bounded_page_ends_after_5000_keys()
    {
        var rows = ListingRows.CreateAroundExpired(20_000);

        var page = await ListAsync(rows.Attach(_harness.Main), "m", null, 1_000, ListingBudget.Bounded);

        Assert.Empty(page.Rows);
        Assert.Equal(Key.Of("m004999"), page.NextAfter);

        // The scan of a node is at most two of its pages ahead of the merge.
        Assert.Equal(5, rows.RowsRead.Count);
        Assert.All(rows.RowsRead.Values, count => Assert.InRange(count, 5_000, 5_000 + (2 * 1_001)));
    }

    [Fact]
    [Limit("Work per short page of keys")]
    public async Task A_bounded_page_ends_after_16_MiB_of_expired_values()
    {
        var session = ListingRows.CreateAroundExpired(100, valueBytes: 1 << 20).Attach(_harness.Main);

        var page = await ListAsync(session, "m", null, 1_000, ListingBudget.Bounded);

        Assert.Equal(Key.Of("m000015"), page.NextAfter);
    }

    private static async Task<KeyListPage> ListAsync(
        IClusterSession session, string prefix, Key? after, int limit, ListingBudget budget)
    {
        var token = TestContext.Current.CancellationToken;
        await session.RefreshAsync(token); // Starts the nodes.
        return await KeyListing.ListAsync(session, session.Current.Head, prefix, after, limit, budget, token);
    }

    private static async Task<List<KeyListPage>> ListAllAsync(
        IClusterSession session, string prefix, int limit, ListingBudget budget)
    {
        List<KeyListPage> pages = [await ListAsync(session, prefix, null, limit, budget)];
        while (pages[^1].NextAfter is { } after)
        {
            pages.Add(await ListAsync(session, prefix, after, limit, budget));
            Assert.NotEqual(after, pages[^1].NextAfter);
        }

        return pages;
    }

    // Creates runs of live, expired and deleted keys. Two of a key's three replicas have its latest version.
    private (Dictionary<NodeId, List<NodeRow>> Rows, List<Key> LiveKeys) CreateRandomRows(DeterministicRandom random)
    {
        var nodes = _harness.Main.Current.Head.Nodes.Keys.Order().ToArray();
        var rows = nodes.ToDictionary(node => node, _ => new List<NodeRow>());
        var value = TestRows.CreateValue("value");
        var deleted = SiblingSet.Of([new Sibling(
            new Dot(new VersionActor(TestRows.NodeA, 1), 2), value.Context, Array.Empty<byte>(),
            WriteContent.TextContentType, Instant.Zero, true)]);
        SiblingSet[] kinds = [value, ListingRows.CreateExpired(bytes: 10), deleted];
        var (liveKeys, kind) = (new List<Key>(), 0);
        for (var number = 0; number < 300; number++)
        {
            kind = random.NextBool(0.1) ? random.NextInt32(kinds.Length) : kind;
            var (key, first) = (Key.Of($"k{number:000}"), random.NextInt32(nodes.Length));
            rows[nodes[first]].Add(new(key, kinds[kind]));
            rows[nodes[(first + 1) % nodes.Length]].Add(new(key, kinds[kind]));
            rows[nodes[(first + 2) % nodes.Length]].Add(new(key, kind == 2 ? value : kinds[kind]));
            if (kind == 0)
            {
                liveKeys.Add(key);
            }
        }

        return (rows, liveKeys);
    }
}
