using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Gossip;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.UI.Views.Gossip;

/// <summary>Tests the gossip grid and its table, for simulated and real clusters.</summary>
public sealed class GossipViewTests : ViewTestBase
{
    [Fact]
    public void Rewinding_shows_a_suspicion_before_it_spread()
    {
        var run = RunWithCrash("nodes: [A, B, C, D, E]", "C", seconds: 60);
        var verdicts = run.ReadLog(1, (int)run.LastEvent)
            .Where(entry => entry.What is TraceEvent.PeerStatusChanged { Status: PeerStatus.Down }).ToArray();
        string Read(long cursor) => Render(run, cursor).Find(".view-now").TextContent;

        Assert.Equal(GossipText.NoViews, Read(0));
        Assert.Equal("One of four nodes has marked C as down.", Read(verdicts[0].Number));
        Assert.Equal("Two of four nodes have marked C as down.", Read(verdicts[1].Number));
    }

    [Theory]
    [InlineData("D", 0, "Four of four nodes have marked C as down.", "No responding node suspects D yet.")]
    [InlineData("D", 60, "Four of four nodes have marked C and D as down.")]
    [InlineData("ADE", 60, "Two of two nodes have marked A, C, D and E as down.")]
    public void The_summary_names_every_node_that_is_down(string others, int seconds, params string[] sentences)
    {
        var run = RunWithCrash("nodes: [A, B, C, D, E, F]", "C", seconds: 60);
        foreach (var node in others)
        {
            run.Controls!.Apply(new CrashAction(new NodeId($"{node}"), CrashLoss.Memory));
        }

        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);

        Assert.Equal(string.Join(' ', sentences), GossipGrid.Create(run, run.SnapshotAt(run.LastEvent)).Summary);
    }

    [Fact]
    public void The_table_lists_each_nodes_peers_by_state()
    {
        var run = RunWithCrash("nodes: [A, B, C, D]", "C", seconds: 60);

        var table = Render(run, run.LastEvent, isTable: true);

        Assert.Equal(["C", "–", "B, D"], table.FindAll("[data-node=A] td").Select(cell => cell.TextContent));
        Assert.Equal(GossipText.NoViewWhileDown, table.Find("[data-node=C] td").TextContent);
    }

    [Fact]
    public void Without_gossip_or_requests_a_crash_goes_unnoticed()
    {
        var run = RunWithCrash("nodes: [A, B, C], gossip: off", "C", seconds: 60);

        Assert.Equal(
            "No responding node suspects C yet.", GossipGrid.Create(run, run.SnapshotAt(run.LastEvent)).Summary);
    }

    [Fact]
    public void A_removed_node_stays_in_the_grid_until_it_learns_of_its_removal()
    {
        var run = Harness.Runs.Create(ScenarioReader.Require("""
            dynamokv: 1
            name: removal
            until: 1h
            cluster: { nodes: [A, B, C, D], ring: { tokens: 1 }, anti_entropy: off }
            faults: [ { id: cut, at: 5s, for: 55s, partition: { groups: [[A], [B, C, D]] } } ]
            by_hand: [ { at: 40s, command: { node: B, forget: { node: A } } } ]
            """), seed: 1);
        GossipGrid GetGridAt(int seconds)
        {
            run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(seconds)), TestContext.Current.CancellationToken);
            return GossipGrid.Create(run, run.SnapshotAt(run.LastEvent));
        }

        Assert.Equal("The other nodes have removed A, but A does not know that yet.", GetGridAt(59).Summary);
        Assert.Equal(["B", "C", "D"], GetGridAt(90).Rows.Select(row => row.Node.Value));
    }

    [Fact]
    [Slow]
    public void A_grid_of_50_nodes_is_compact_and_names_the_unhealthy_node_first()
    {
        var names = string.Join(", ", Enumerable.Range(1, 50).Select(number => $"n{number}"));
        var run = RunWithCrash($"nodes: [{names}], ring: {{ tokens: 1 }}", "n37", seconds: 11);

        var view = Render(run, run.LastEvent);

        Assert.Equal("n37", view.Find(".badge-name").TextContent);
        Assert.Equal(50, view.FindAll(".gossip-row").Count);
        Assert.InRange(view.FindAll("rect").Count, 50, 250);
    }

    [Fact]
    public async Task An_unreachable_member_has_no_view_but_keeps_its_earlier_one_in_the_past()
    {
        await using var cluster = new LiveClusterHarness();
        GossipGrid GetGrid(SessionTick tick) => GossipGrid.Create(cluster[N1], tick.Head);
        var healthy = await cluster.WaitUntilAsync(N1, tick => GetGrid(tick).Summary == GossipText.AllUp);

        cluster.Network.Isolate(N3);
        var grid = GetGrid(await cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes[N3].IsSilent));

        Assert.Equal([null, null, GossipText.NoResponse], grid.Rows.Select(row => row.MissingReason));
        Assert.Empty(grid.Rows[2].Cells);
        Assert.Equal(
            GetGrid(healthy), GossipGrid.Create(cluster[N1], cluster[N1].SnapshotAt(healthy.Head.EventNumber)));
    }

    private IClusterSession RunWithCrash(string cluster, string node, int seconds)
    {
        var file = $"dynamokv: 1\nname: crash\nuntil: 1h\ncluster: {{ {cluster}, anti_entropy: off }}";
        var run = Harness.Runs.Create(ScenarioReader.Require(file), seed: 1);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(10)), TestContext.Current.CancellationToken);
        run.Controls.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
        run.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(seconds)), TestContext.Current.CancellationToken);
        return run;
    }

    private IRenderedComponent<GossipView> Render(IClusterSession run, long cursor, bool isTable = false)
    {
        using var viewer = new RunViewer(run, Harness.Time, cursor);
        var context = new ViewContext(run, viewer.State, Selection.None, Host) { IsTableView = isTable };
        return BunitContext.Render<GossipView>(with => with.Add(it => it.Context, context));
    }
}
