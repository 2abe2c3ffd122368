using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Listings;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Tests.Sessions.Queries;

/// <summary>Tests the answers of key listings, the rows that they receive, and their budgets.</summary>
public sealed class KeyListingTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private NodeId[] Nodes => [.. _harness.Main.Current.Head.Nodes.Keys.Order()];

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData(VersionMode.Dotted)]
    [InlineData(VersionMode.VectorClock)]
    [InlineData(VersionMode.LastWriteWins)]
    public async Task Filtered_pages_list_the_same_keys_as_a_merge_of_whole_rows(VersionMode mode)
    {
        await _harness.Main.RefreshAsync(Token); // Starts the nodes.
        var (rules, emptyPages, listedKeys) = (VersionRules.For(mode), 0, 0);
        for (var seed = 1UL; seed <= 60; seed++)
        {
            var random = new DeterministicRandom(seed);
            var rows = CreateRandomRows(random, rules);
            NodeId[] down = [.. Nodes.Where(_ => random.NextBool(0.1))];
            var stub = new PreparedDisks(node => rows[node])
            {
                Mode = mode,
                NextBudget = () => new(1 + random.NextInt32(30), long.MaxValue),
                Deliver = (node, _, page) => down.Contains(node) ? null : page,
            }.Attach(_harness.Main);
            stub.Options = stub.Options with { VersionMode = mode };
            var (prefix, limit) = (random.NextBool(0.3) ? "k1" : "", 1 + random.NextInt32(20));
            var period = random.NextBool(0.4) ? new ChangePeriod(new Instant(-6), new Instant(-3)) : null;
            var budget = random.NextBool(0.5) ? ListingBudget.Unlimited : new(1 + random.NextInt32(30), 50);

            var pages = await ListAllAsync(stub, prefix, period, limit, budget);

            var now = period is null ? _harness.Main.Now : Instant.Zero;
            var expected = Nodes.Except(down).SelectMany(node => rows[node])
                .Where(row => row.Key.Text.StartsWith(prefix, StringComparison.Ordinal))
                .GroupBy(row => row.Key, row => row.Versions).OrderBy(copies => copies.Key, Utf8KeyOrder.Instance)
                .Select(copies => new NodeRow(copies.Key, copies.Aggregate(rules.Merge).AsOf(now)))
                .Where(row => row.Versions.IsEmpty
                    || (period is null ? row.Versions.HasLiveValue : period.FindLatest(row.Versions) is not null))
                .Select(Describe).ToList();
            Assert.Equal(expected, pages.SelectMany(page => page.Rows).Select(Describe));
            Assert.All(pages, page => Assert.Equal(down, page.UnresponsiveNodes.ToArray()));
            Assert.True(budget != ListingBudget.Unlimited || pages[..^1].TrueForAll(page => page.Rows.Length == limit));
            emptyPages += pages[..^1].Count(page => page.Rows.IsEmpty);
            listedKeys += expected.Count;
        }

        Assert.NotEqual(0, emptyPages);
        Assert.NotEqual(0, listedKeys);
    }

    [Fact]
    public async Task Nodes_send_neither_values_nor_the_dead_rows_on_which_they_agree()
    {
        var rows = PreparedDisks.CreateAroundExpired(6_000);

        var page = await ListAsync(rows.Attach(_harness.Main), "", ListingBudget.Unlimited);

        Assert.Equal(["a", "z"], page.Rows.Select(row => row.Key.Text));
        Assert.Equal(2 * Nodes.Length, rows.Pages.Count);
        Assert.All(rows.Pages, sent => Assert.Equal(0, Assert.Single(sent.Rows).Versions.TotalValueBytes));
    }

    [Fact]
    public async Task A_node_is_asked_again_only_about_the_keys_that_it_omitted()
    {
        // Each key is on two nodes, and every tenth is deleted. A third node has a stray tombstone of a live key.
        var (value, stray) = (TestRows.CreateValue("v"), Key.Of("k503"));
        var tombstone = VersionRules.For(VersionMode.Dotted).Put(
            value, null, WriteContent.Text(""), true, new Dot(new VersionActor(Nodes[0], 7), 1), Instant.Zero);
        var rows = new PreparedDisks(node =>
        [
            .. Enumerable.Range(100, 900).Where(number => (number + Array.IndexOf(Nodes, node)) % 5 < 2)
                .Select(number => new NodeRow(Key.Of($"k{number}"), number % 10 == 0 ? tombstone : value)),
            .. node == Nodes[0] ? [new NodeRow(stray, tombstone)] : Array.Empty<NodeRow>(),
        ]);

        var page = await ListAsync(rows.Attach(_harness.Main), "", ListingBudget.Unlimited);

        Assert.Equal(809, page.Rows.Length);
        Assert.DoesNotContain(page.Rows, row => row.Key == stray);
        Assert.Equal([stray], rows.Queries.SelectMany(query => query.Keys ?? []));
    }

    [Fact]
    public async Task A_node_that_fails_before_it_supplies_an_omitted_row_does_not_count()
    {
        var (value, tombstone) = (TestRows.CreateValue("v"), TestRows.CreateTombstone(2));
        var rows = new PreparedDisks(node => [new NodeRow(Key.Of("k"), node == Nodes[0] ? tombstone : value)])
        {
            Deliver = (_, query, page) => query.Keys is null ? page : null,
        };

        var page = await ListAsync(rows.Attach(_harness.Main), "", ListingBudget.Unlimited);

        Assert.Equal(Nodes[0], Assert.Single(page.UnresponsiveNodes));
    }

    [Theory]
    [Limit("Work per short page of keys")]
    [InlineData(20_000, 1, "m004999")]
    [InlineData(100, 1 << 20, "m000015")]
    public async Task A_short_page_ends_after_5000_keys_or_16_MiB(int keys, int valueBytes, string last)
    {
        var rows = PreparedDisks.CreateAroundExpired(keys, valueBytes);

        var page = await ListAsync(rows.Attach(_harness.Main), "m", ListingBudget.Bounded);

        Assert.Empty(page.Rows);
        Assert.Equal(Key.Of(last), page.NextAfter);
        Assert.Equal(Nodes.Length, rows.Pages.Count);
    }

    [Fact]
    public async Task A_page_with_values_ends_after_16_MiB()
    {
        var value = TestRows.CreateValue(new string('v', 1 << 20));
        NodeRow[] rows = [.. Enumerable.Range(10, 20).Select(number => new NodeRow(Key.Of($"k{number}"), value))];
        var session = new PreparedDisks(_ => rows).Attach(_harness.Main);
        await session.RefreshAsync(Token);

        var page = await KeyListing.ListWithValuesAsync(session, session.Current.Head, "", null, 50, Token);

        Assert.Equal(rows[..16], page.Rows.ToArray());
        Assert.Equal(rows[15].Key, page.NextAfter);
    }

    private static string Describe(NodeRow row) => $"{row.Key}: " + string.Join(
        ", ", row.Versions.Siblings.Select(one => $"{one} {one.WrittenAt} {one.IsTombstone} {one.ExpiresAt}"));

    private static async Task<KeyListPage> ListAsync(ScriptedSession session, string prefix, ListingBudget budget)
    {
        await session.RefreshAsync(Token); // Starts the nodes.
        return await KeyListing.ListAsync(session, session.Current.Head, prefix, null, null, 1_000, budget, Token);
    }

    private static async Task<List<KeyListPage>> ListAllAsync(
        ScriptedSession session, string prefix, ChangePeriod? period, int limit, ListingBudget budget)
    {
        var (pages, after) = (new List<KeyListPage>(), (Key?)null);
        do
        {
            var head = session.Current.Head;
            pages.Add(await KeyListing.ListAsync(session, head, prefix, period, after, limit, budget, Token));
            Assert.True(after is null || after != pages[^1].NextAfter);
            after = pages[^1].NextAfter;
        }
        while (after is not null);
        return pages;
    }

    // Each write starts from one node's copy and reaches random nodes. An empty set stands for a corrupt row.
    private Dictionary<NodeId, NodeRow[]> CreateRandomRows(DeterministicRandom random, VersionRules rules)
    {
        var (nodes, deleteShare) = (Nodes, 0.5);
        var rows = nodes.ToDictionary(node => node, _ => new List<NodeRow>());
        for (var number = 0; number < 150; number++)
        {
            deleteShare = random.NextBool(0.1) ? random.NextInt32(3) / 2.0 : deleteShare;
            var copies = Array.ConvertAll(nodes, _ => SiblingSet.Empty);
            for (var (counter, writes) = (1, random.NextInt32(5)); counter <= writes; counter++)
            {
                var writer = random.NextInt32(nodes.Length);
                TimeSpan?[] lives = [null, null, TimeSpan.FromMicroseconds(1), TimeSpan.FromDays(1)];
                var content = WriteContent.Text("value") with { TimeToLive = lives[random.NextInt32(lives.Length)] };
                var written = rules.Put(
                    copies[writer], null, content, random.NextBool(deleteShare),
                    new Dot(new VersionActor(nodes[writer], 1), counter), new Instant(-2 - random.NextInt32(8)));
                copies = [.. copies.Select(
                    (copy, index) => index == writer || random.NextBool(0.5) ? rules.Merge(copy, written) : copy)];
            }

            foreach (var (node, copy) in nodes.Zip(copies).Where(one => !one.Second.IsEmpty || random.NextBool(0.05)))
            {
                rows[node].Add(new NodeRow(Key.Of($"k{number:000}"), copy));
            }
        }

        return rows.ToDictionary(entry => entry.Key, entry => entry.Value.ToArray());
    }
}
