// Tests live cluster pages after a batch of writes has evicted earlier events and rows.
using Bunit;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.UI;

public sealed class LivePagesAfterBatchTests() : LivePageTestBase(FastLiveOptions with { MaxLogEntries = 2_000, MaxRowsShown = 20 })
{
    [Fact]
    public async Task The_flow_view_shows_a_batch_as_one_request_until_it_is_expanded()
    {
        var page = await OpenAsync("/lab/main?v=flow&sel=flow:all");
        Assert.Empty(page.FindAll(".flow-unfold"));

        await PutBatchAsync(GetKeysNotStoredOn(N3).Take(20));

        // If the replica's trace arrives more than a tick late, its acknowledgement is inferred as a plain response.
        page.WaitForAssertion(() => Assert.Matches("^(ack|response) ×20, write ×20$", string.Join(
            ", ", page.FindAll(".flow-word:not([data-of=own])").Select(word => word.TextContent).Order())));
        page.WaitForAssertion(() => Assert.EndsWith(" and 19 more ✓", Assert.Single(page.FindAll(".flow-call text")).TextContent, StringComparison.Ordinal));
        await page.InteractAsync(it => it.Find(".flow-unfold input").Change(true));
        page.WaitForAssertion(() => Assert.Equal((20, 40), (page.FindAll(".flow-call").Count, page.FindAll(".flow-message").Count)));
    }

    [Slow]
    [Fact]
    public async Task Plots_still_report_an_unreachable_member_after_the_log_overflows()
    {
        using var watch = await WatchAllMembersAsync();
        Harness.Network.Isolate(N3);
        await Harness.WaitUntilAsync(N1, tick => !tick.Head.Nodes[N3].IsTraced);
        await OverflowLogAsync(excludedNode: N3);

        var page = Open("/lab/main?v=plots");

        Assert.Contains("no trace from n3", page.WaitForElement("section[aria-labelledby=plot-gaps]").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task The_key_page_reports_when_history_has_been_evicted()
    {
        using var watch = await WatchAllMembersAsync();
        await Harness.SubmitAsync(N1, Put("tea", "black"));
        await OverflowLogAsync(excludedNode: N3);

        var page = Open("/keys/tea?history=1");

        page.WaitForAssertion(() => Assert.Contains(KeyText.NoneInRetainedLog, page.Markup, StringComparison.Ordinal));
        Assert.DoesNotContain(KeyText.NoOperationsSeen, page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(KeyText.NoVersionsSeen, page.Markup, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task The_key_shown_on_the_ring_is_never_evicted_from_the_view()
    {
        var page = await OpenAsync("/lab/main?v=ring");
        var key = GetKeysNotStoredOn(N2).First();
        await Harness.SubmitAsync(N1, Put(key, "ham"));
        page.WaitForAssertion(() => Assert.Contains($"Replicas for {key}:", page.Markup, StringComparison.Ordinal));

        await OverflowLogAsync(excludedNode: N3);

        var tick = await Harness.WaitUntilAsync(N1, now => now.Head.Nodes[N1].Rows.ContainsKey(Storage.TestRows.ToKey(key)));
        Assert.Equal(tick.Head.Nodes[N3].Rows[Storage.TestRows.ToKey(key)], tick.Head.Nodes[N1].Rows[Storage.TestRows.ToKey(key)]);
    }

    private async Task<IDisposable> WatchAllMembersAsync()
    {
        var watch = Harness[N1].KeepAwake();
        await Harness.WaitUntilAsync(N1, tick => tick.Head.Nodes.Values.All(node => node.IsTraced));
        return watch;
    }

    // Writes in small chunks so that the page misses no events.
    private async Task OverflowLogAsync(NodeId excludedNode)
    {
        foreach (var keys in GetKeysNotStoredOn(excludedNode).Take(400).Chunk(80))
        {
            var last = (await PutBatchAsync(keys))[^1].Operation;
            await Harness.WaitUntilAsync(N1, tick => tick.Head.Operations.Any(one => one.Id == last && one.IsHeard));
        }

        Assert.True(Harness[N1].FirstEvent > 1);
    }

    private IEnumerable<string> GetKeysNotStoredOn(NodeId excludedNode) =>
        Enumerable.Range(0, 10_000).Select(number => $"key-{number}").Where(key => Harness.GetPlacement(key).Stranger == excludedNode);

    private Task<ClientResponse[]> PutBatchAsync(IEnumerable<string> keys) =>
        WithTimeout(Harness.GetHost(N1).SubmitBatchAsync(keys.Select(key => Put(key, "milk"))));
}
