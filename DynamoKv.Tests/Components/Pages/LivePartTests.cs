using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.States;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Components.Pages;
using DynamoKv.Web.Components.Ring;
using DynamoKv.Web.Components.States;
using DynamoKv.Web.Components.Texts;
using DynamoKv.Web.Live;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Components.Pages;

/// <summary>A real cluster holds more keys than its picture: what the picture lacks is asked for, or not counted.</summary>
public sealed class LivePartTests : LivePageBench
{
    [Fact]
    public async Task A_chosen_key_that_was_written_before_anybody_watched_shows_its_siblings()
    {
        var first = Assert.IsType<ClientResponse.Written>(await Bench.SubmitAsync(Self, LiveBench.Put("zebra", "milk")));
        await Bench.SubmitAsync(Self, LiveBench.Put("zebra", "milk, ham", first.Context));
        await Bench.SubmitAsync(Self, LiveBench.Put("zebra", "milk, eggs", first.Context));

        var page = await OpenFullAsync("/lab/main?v=versions,state&k=zebra");

        page.WaitForAssertion(() => Assert.Equal(4, page.FindAll(".state-grid .is-chosen ~ td .state-value").Count)); // two at each replica
        Assert.Contains(TextTemplate.Fill(VersionsText.ReconcileTake, "v"), page.Find(".reconcile").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_a_key_that_nobody_shows_nothing_is_claimed()
    {
        var page = await OpenFullAsync("/lab/main?v=versions&k=unicorn");

        page.WaitForAssertion(() => Assert.Equal(TextTemplate.Fill(VersionsText.NothingSeen, "unicorn"), page.Find(".versions-view .empty-view").TextContent));
        Assert.Empty(page.FindAll(".reconcile"));
    }

    [Fact]
    public async Task Where_a_replica_has_not_shown_a_key_its_cell_says_so_and_that_of_a_stranger_is_empty()
    {
        var page = await OpenFullAsync("/lab/main?v=state&k=unicorn");

        var stranger = Bench.PlacesOf("unicorn").Stranger;
        page.WaitForAssertion(() => Assert.Equal(
            Bench.Founders.Members.Select(member => member.Id == stranger ? "" : StateText.Unseen),
            page.FindAll(".state-grid .is-chosen ~ td").Select(cell => cell.TextContent.Trim())));
    }

    [Fact]
    public async Task Replicas_that_show_different_parts_of_the_same_rows_do_not_differ()
    {
        var page = await OpenFullAsync("/lab/main?v=plots");
        await Bench.SubmitAsync(Self, LiveBench.Get("tea"));

        page.WaitForAssertion(() => Assert.StartsWith("1 request in", page.Find(".plots-view .view-now").TextContent, StringComparison.Ordinal));
        Assert.DoesNotContain("differ", page.Find(".plots-view .view-now").TextContent, StringComparison.Ordinal);
        Assert.Contains(PlotsText.SeenKeys, page.Find(".plots").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task How_many_keys_a_member_has_that_never_answered_is_unknown()
    {
        await using var cluster = new LiveBench();
        cluster.Network.Cut(LiveBench.N3);

        var tick = await cluster.UntilAsync(Self, now => now.Head.Nodes.Count == 3 && now.Head.Nodes.Values.Count(node => node.Told is not null) == 2);

        Assert.Equal(["0 keys", "0 keys", PlayText.KeysUnknown], tick.Head.Nodes.Values.Select(ConditionText.Keys));
        Assert.Equal(["0", "0", "unknown"], tick.Head.Nodes.Values.Select(node => ConditionText.IfKnown(node, node.KeyCount)));

        Page.Services.AddSingleton<IRunRegistry>(new LiveRegistry(cluster[Self]));
        Page.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?v=state");
        var page = Page.Render<Routes>();
        page.WaitForElement(".state-node[data-node=n3]");
        await page.ActAsync(it => it.Find(".state-node[data-node=n3]").Click());
        page.WaitForAssertion(() => Assert.Equal(
            (TextTemplate.Fill(StateText.Unheard, "n3"), "unknown"),
            (page.Find(".state-view > :last-child").TextContent, page.Find(".inspected > :last-child dd").TextContent)));
    }

    [Fact]
    public void The_disk_of_a_member_is_not_counted_by_the_part_that_was_seen()
    {
        var member = NodeView.Unheard(Self) with { Told = new NodeAccount(Instant.Zero, 5_000, []) { Tombstones = 1_200 } };

        var lines = LinesOf(member with { Rows = member.Rows.Add(Storage.Rows.K("cart"), Storage.Rows.Value("milk")) });

        Assert.Equal(("1,200", TextTemplate.Fill(StateText.AmongSeen, 0, 1)), (lines[StateText.Tombstones], lines[StateText.Siblings]));
    }

    [Fact]
    public async Task The_list_of_members_counts_no_deleted_key()
    {
        await Bench.SubmitAsync(Self, LiveBench.Delete("tea"));

        var page = await OpenToolsAsync();

        await Bench.UntilAsync(Self, tick => tick.Head.Nodes.Values.Sum(node => node.Told!.Tombstones) == 2);
        page.WaitForAssertion(() => Assert.Equal(["0 keys", "0 keys", "0 keys"], page.FindAll(".node-keys").Select(keys => keys.TextContent)));
    }

    [Theory]
    [InlineData("/keys/tea")]
    [InlineData("/lab/main?v=ring,versions,state&k=tea&sel=node:n1")]
    [InlineData("/lab/main?v=flow,log,topology&k=tea")]
    public async Task Of_a_long_value_a_page_has_the_beginning(string address)
    {
        var value = "begin " + string.Concat(Enumerable.Repeat("é ", 100_000)) + "finis";
        await Bench.SubmitAsync(Self, LiveBench.Put("tea", value));
        var page = await OpenAsync(address);
        await Bench.SubmitAsync(Self, LiveBench.Put("tea", value));
        await Bench.SubmitAsync(Self, LiveBench.Get("tea"));

        page.WaitForAssertion(() => Assert.Contains("begin é", page.Markup, StringComparison.Ordinal));
        await Bench.UntilAsync(Self, tick => tick.Head.Operations is [.., { Kind: OperationKind.Get, State: Engine.Projections.OperationState.Succeeded }]);
        page.Render();
        Assert.DoesNotContain("finis", page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain('\uFFFD', page.Markup);
    }

    private async Task<IRenderedComponent<Routes>> OpenFullAsync(string address)
    {
        await Task.WhenAll(Enumerable.Range(0, 300).Select(number => Bench.SubmitAsync(Self, LiveBench.Put($"key-{number}", "milk"))));
        return await OpenAsync(address);
    }

    private static Dictionary<string, string> LinesOf(NodeView node) =>
        StateLines.Of(node, new NodeMemory(node.Id), [], new NodeOptions(), Instant.Zero).ToDictionary(line => line.Name, line => line.Value);
}
