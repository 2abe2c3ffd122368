using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.States;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared;
using DynamoKv.Web.UI.Views.State;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI;

/// <summary>
/// Tests pages when a real cluster has more keys than the live view holds. Missing keys must be fetched on demand or
/// left out of the counts.
/// </summary>
public sealed class LivePartialViewTests : LivePageTestBase
{
    [Slow]
    [Fact]
    public async Task Shows_the_siblings_of_a_key_written_before_the_page_opened()
    {
        var first = Assert.IsType<ClientResponse.Written>(await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put("zebra", "milk")));
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put("zebra", "milk, ham", first.Context));
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put("zebra", "milk, eggs", first.Context));

        var page = await OpenWithManyKeysAsync("/lab/main?v=versions,state&k=zebra");

        // Each of the two replicas holds two siblings.
        page.WaitForAssertion(() => Assert.Equal(4, page.FindAll(".state-grid .is-chosen ~ td .value-chip").Count));
        page.OpenDrawer(LabControlText.TabViews);
        Assert.Matches(@"Use v\d “milk, ham”", page.Find(".reconcile").TextContent);
    }

    [Fact]
    public async Task A_key_that_no_member_reported_is_shown_as_not_seen()
    {
        var page = await OpenWithManyKeysAsync("/lab/main?v=versions&k=unicorn");

        page.WaitForAssertion(() => Assert.Equal(TextTemplate.Format(VersionsText.NotReported, "unicorn"), page.Find(".versions-view .empty-view").TextContent));
        Assert.Empty(page.FindAll(".reconcile"));
    }

    [Fact]
    public async Task An_unreported_key_is_marked_as_not_seen_only_on_its_replicas()
    {
        var page = await OpenWithManyKeysAsync("/lab/main?v=state&k=unicorn");

        var nonReplica = Harness.GetPlacement("unicorn").Stranger;
        page.WaitForAssertion(() => Assert.Equal(
            Harness.InitialRing.Members.Select(member => member.Id == nonReplica ? "" : StateText.NotObserved),
            page.FindAll(".state-grid .is-chosen ~ td").Select(cell => cell.TextContent.Trim())));
    }

    [Slow]
    [Fact]
    public async Task Partial_reports_do_not_make_identical_replicas_appear_divergent()
    {
        var page = await OpenWithManyKeysAsync("/lab/main?v=plots");
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Get("tea"));

        page.WaitForAssertion(() => Assert.StartsWith("1 request in", page.Find(".plots-view .view-now").TextContent, StringComparison.Ordinal));
        Assert.DoesNotContain("differ", page.Find(".plots-view .view-now").TextContent, StringComparison.Ordinal);
        Assert.Contains(PlotsText.ObservedKeysOnly, page.Find(".plots").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_key_count_of_a_member_that_never_responded_is_unknown()
    {
        await using var cluster = new LiveClusterHarness();
        cluster.Network.Isolate(LiveClusterHarness.N3);

        var tick = await cluster.WaitUntilAsync(LocalNodeId, now => now.Head.Nodes.Count == 3 && now.Head.Nodes.Values.Count(node => node.Told is not null) == 2);

        Assert.Equal(["0 keys", "0 keys", RunPageText.KeysUnknown], tick.Head.Nodes.Values.Select(NodeConditionFormatter.FormatKeyCount));
        Assert.Equal(["0", "0", "unknown"], tick.Head.Nodes.Values.Select(node => NodeConditionFormatter.FormatIfKnown(node, node.KeyCount)));

        BunitContext.Services.AddSingleton<IRunRegistry>(new LiveRunRegistry(cluster[LocalNodeId]));
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/lab/main?v=state");
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(".state-node[data-node=n3]");
        page.OpenDrawer(LabControlText.TabViews);
        await page.InteractAsync(it => it.Find(".state-node[data-node=n3]").Click());
        page.WaitForAssertion(() => Assert.Equal(
            (TextTemplate.Format(StateText.NoResponseYet, "n3"), "unknown"),
            (page.Find(".state-view > :last-child").TextContent, page.Find(".inspected > :last-child dd").TextContent)));
    }

    [Fact]
    public void The_tombstone_count_includes_keys_outside_the_sample()
    {
        var member = NodeView.Unheard(LocalNodeId) with { Told = new NodeStatusReport(Instant.Zero, 5_000, []) { Tombstones = 1_200 } };

        var lines = GetStateFields(member with { Rows = member.Rows.Add(Storage.TestRows.ToKey("cart"), Storage.TestRows.CreateValue("milk")) });

        Assert.Equal(("1,200", TextTemplate.Format(StateText.AmongObserved, 0, 1)), (lines[StateText.Tombstones], lines[StateText.Siblings]));
    }

    [Slow]
    [Fact]
    public async Task The_member_list_does_not_count_deleted_keys()
    {
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Delete("tea"));

        var page = RenderLabDrawer(LabControlText.TabNodes);

        await Harness.WaitUntilAsync(LocalNodeId, tick => tick.Head.Nodes.Values.Sum(node => node.Told!.Tombstones) == 2);
        page.WaitForAssertion(() => Assert.Equal(["0 keys", "0 keys", "0 keys"], page.FindAll(".node-keys").Select(keys => keys.TextContent)));
    }

    [Slow]
    [Theory]
    [InlineData("/keys/tea?history=1")]
    [InlineData("/lab/main?v=ring,versions,state&k=tea&sel=node:n1")]
    [InlineData("/lab/main?v=flow,log,topology&k=tea")]
    [Limit("Displayed bytes per value")]
    public async Task Pages_show_only_the_start_of_a_long_value(string address)
    {
        var value = "begin " + string.Concat(Enumerable.Repeat("é ", 100_000)) + "finis";
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put("tea", value));
        var page = await OpenAsync(address);
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put("tea", value));
        await Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Get("tea"));

        page.WaitForAssertion(() => Assert.Contains("begin é", page.Markup, StringComparison.Ordinal));
        await Harness.WaitUntilAsync(LocalNodeId, tick => tick.Head.Operations is [.., { Kind: OperationKind.Get, State: Engine.Projections.OperationState.Succeeded }]);
        page.Render();
        Assert.DoesNotContain("finis", page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain('\uFFFD', page.Markup);
    }

    private async Task<IRenderedComponent<Routes>> OpenWithManyKeysAsync(string address)
    {
        await Task.WhenAll(Enumerable.Range(0, 300).Select(number => Harness.SubmitAsync(LocalNodeId, LiveClusterHarness.Put($"key-{number}", "milk"))));
        return await OpenAsync(address);
    }

    private static Dictionary<string, string> GetStateFields(NodeView node) =>
        NodeStateRowBuilder.Build(node, new NodeMemory(node.Id), [], new NodeOptions(), Instant.Zero).ToDictionary(line => line.Name, line => line.Value);
}
