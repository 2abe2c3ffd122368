using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Merkle;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Views.Merkle;

/// <summary>Tests what the Merkle picture says about a difference, and how it shows the repair.</summary>
public sealed class MerkleRepairTests() : ComponentTestBase(usesCarts: true)
{
    private readonly RecordingViewHost _host = new();

    [Fact]
    public void Equal_values_of_different_versions_are_labeled_newer_and_older()
    {
        var cluster = StartCluster(nodes: 3, sloppy: false);
        cluster.Put("cart", "apples", via: "A");
        cluster.Crash("C");
        cluster.Put("cart", "apples", via: "A");

        var lines = RenderView<MerkleTreesView>(cluster, "cart").FindAll(".merkle-end text:not(.merkle-key)");

        Assert.Matches(
            "^[AB], newer: apples C, older: apples$", string.Join(' ', lines.Select(one => one.TextContent)));
    }

    [Fact]
    public void The_reported_root_hashes_lead_to_the_stale_replica()
    {
        var replicas = Harness.Main.Ring.PreferenceListOf(CartsScenario.ConflictKey, 3);

        var pair = new ReplicaPairFinder(GetContext()).FindReportedDifference()!.Value;

        Assert.Contains(replicas[^1], (NodeId[])[pair.Left, pair.Right]);
    }

    [Slow]
    [Fact]
    public void The_picture_stays_on_the_key_while_nodes_join()
    {
        var view = BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, GetContext()));
        foreach (var name in "FGH")
        {
            Harness.Controls.Apply(new JoinAction(new NodeId(name.ToString()), 8));
            for (var second = 0; second < 4; second++)
            {
                Advance(seconds: 2);
                view.Render(with => with.Add(it => it.Context, GetContext()));
                Assert.Contains("cart:home", view.FindAll(".merkle-key").Select(key => key.TextContent));
            }
        }
    }

    [Slow]
    [Fact]
    public void Repair_descends_one_level_at_a_time_and_costs_less_than_a_full_copy()
    {
        var view = BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, GetContext()));
        var (run, start) = (Harness.Main, Harness.Main.LastEvent);
        Assert.Contains("Copying the range would send", view.Find(".view-now").TextContent, StringComparison.Ordinal);

        view.Find(".merkle-repair button").Click();
        Harness.Controls.Apply(Assert.Single(_host.Actions));
        Advance(seconds: 3);

        var log = run.ReadLog(start + 1, (int)(run.LastEvent - start));
        var ended = log.Select(entry => entry.What).OfType<TraceEvent.ExchangeEnded>()
            .First(exchange => exchange.Counts.Differing > 0);
        Assert.InRange(ended.Counts.Bytes, 1, ended.FullCopyBytes / 2);
        List<int> drawn = [];
        foreach (var entry in log.Where(one => one.What is WorldEvent.MessageSent { Message: Message.OfAntiEntropy }))
        {
            view.Render(with => with.Add(it => it.Context, GetContext(entry.Number)));
            drawn.Add(view.FindAll(".merkle-box.is-different").Count);
        }

        Assert.Equal([0, 1, 2, 3, 4, 5], drawn.Distinct().Take(6));
    }

    [Fact]
    public void Repair_moves_the_focus_to_the_picture_because_the_button_disappears()
    {
        var view = BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, GetContext()));
        var picture = view.Find(".merkle-view[tabindex]").GetAttribute("blazor:elementreference");

        view.Find(".merkle-repair button").Click();

        var focused = BunitContext.JSInterop.VerifyFocusAsyncInvoke().Arguments[0];
        Assert.Equal(picture, Assert.IsType<ElementReference>(focused).Id);
    }

    private void Advance(double seconds) => Harness.Controls.AdvanceTo(
        Harness.Main.Now + TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);

    private ViewContext GetContext(long cursor = long.MaxValue)
    {
        using var viewer = new RunViewer(Harness.Main, Harness.Time, cursor);
        return new ViewContext(Harness.Main, viewer.State, Selection.None, _host)
        {
            DefaultKey = CartsScenario.ConflictKey,
            HasTools = true,
        };
    }
}
