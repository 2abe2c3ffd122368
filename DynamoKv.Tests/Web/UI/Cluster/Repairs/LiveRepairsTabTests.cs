using Bunit;
using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Tests.Live;

namespace DynamoKv.Tests.UI.Cluster.Repairs;

/// <summary>Tests the Repairs tab of a real cluster.</summary>
public sealed class LiveRepairsTabTests : LivePageTestBase
{
    private static readonly NodeId[] Members = [LiveClusterHarness.N1, LiveClusterHarness.N2, LiveClusterHarness.N3];

    [Slow]
    [Fact]
    public async Task No_comparison_starts_until_the_user_unlocks_the_page_and_selects_a_pair()
    {
        foreach (var member in Members)
        {
            await SendAsync(member, new NodeCommand.PauseAntiEntropy(default));
        }

        var before = await CountExchangesAsync();
        var page = await OpenAsync("/cluster/repairs");
        page.WaitForElements(".pair-result[disabled]", 3);
        await TypeClusterNameAsync(page);
        page.WaitForElements(".pair-result:not([disabled])", 3);
        Assert.Equal(before, await CountExchangesAsync());

        await page.InteractAsync(it => it.Find("[data-pair='n2 n3']").Click());
        page.WaitForElement(".merkle-box.is-equal");
        page.WaitForElement("[data-pair='n2 n3'][data-outcome=Equal]");
        Assert.Equal(before + 1, await CountExchangesAsync());

        Harness.Network.Isolate(LiveClusterHarness.N3);
        page.WaitForAssertion(
            () => Assert.Equal("unknown n3 is unreachable", page.Find("[data-pair='n2 n3']").TextContent));
        page.WaitForElement(".repair-pair[disabled]");
    }

    [Slow]
    [Fact]
    public async Task Pause_and_resume_reach_every_member()
    {
        var page = await OpenAsync("/cluster/repairs");
        int CountPaused() => page.FindAll(".anti-entropy td").Count(cell => cell.TextContent == RepairText.TreesPaused);
        await TypeClusterNameAsync(page);
        page.WaitForElements(".pair-result:not([disabled])", 3);

        await page.InvokeAsync(() => page.Find(".pause-repairs").ClickAsync(new()));
        page.WaitForAssertion(() => Assert.Equal(3, CountPaused()));
        await page.InvokeAsync(() => page.Find(".pause-repairs").ClickAsync(new()));
        page.WaitForAssertion(() => Assert.Equal(0, CountPaused()));
    }

    [Fact]
    public async Task Another_member_reports_that_its_exchange_was_a_repair()
    {
        await SendAsync(LiveClusterHarness.N2, new NodeCommand.ExchangeWith(default, LiveClusterHarness.N3));

        var state = await QueryAsync(LiveClusterHarness.N2);
        Assert.True(state.Peers.Single(latest => latest.Peer == LiveClusterHarness.N3).IsRepaired);
    }

    private Task<CommandAnswer> SendAsync(NodeId member, NodeCommand command) =>
        Harness[LocalNodeId].SendCommandAsync(member, command, TestContext.Current.CancellationToken);

    private async Task<AntiEntropySnapshot> QueryAsync(NodeId member) =>
        (await Harness[LocalNodeId].QueryNodeStatusAsync(member, TestContext.Current.CancellationToken))!.AntiEntropy!;

    private async Task<long> CountExchangesAsync() => (await Task.WhenAll(Members.Select(QueryAsync)))
        .Sum(state => state.Exchanges + state.Abandoned + (state.ExchangingWith is null ? 0 : 1));
}
