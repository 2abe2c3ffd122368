using Bunit;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Health;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Cluster.Repairs;

/// <summary>Tests the claims and commands of the Repairs tab against a simulated cluster.</summary>
public sealed class RepairsTabTests : ComponentTestBase
{
    private const string PairAC = "[data-pair='A C']";

    [Fact]
    public void A_pair_is_unknown_until_one_of_its_nodes_has_compared_it()
    {
        var cluster = StartWithStaleC();
        Exchange(cluster, "B", "A");
        cluster.Advance(7);

        var page = Open(cluster);
        Assert.Equal(["equal 7 s ago", "unknown no result", "unknown no result"], GetTexts(page, ".pair-result"));
    }

    [Theory]
    [InlineData(true, SyncMode.Both, "≠ 1 key")]
    [InlineData(false, SyncMode.Pull, "≠ 1 key")]
    [InlineData(false, SyncMode.Both, "1 repaired")]
    public void Only_an_exchange_in_both_directions_counts_as_a_repair(bool isDryRun, SyncMode mode, string verdict)
    {
        var cluster = StartWithStaleC();
        Exchange(cluster, "A", "C", isDryRun, mode);

        Assert.Equal(verdict, Open(cluster).Find(PairAC + " b").TextContent);
    }

    [Fact]
    public void A_dry_run_that_finds_differences_does_not_mark_the_pair_as_in_sync()
    {
        var cluster = StartWithStaleC();
        Exchange(cluster, "A", "B");
        Exchange(cluster, "A", "C");

        var peers = cluster.Session.GetNodeStatus(new NodeId("A"))!.AntiEntropy!.Peers;
        Assert.Equal(["B"], peers.Where(peer => peer.EvenAt is not null).Select(peer => peer.Peer.Value));
    }

    [Fact]
    public void The_newer_result_is_shown_even_if_a_clock_is_wrong()
    {
        var cluster = StartWithStaleC();
        cluster.Apply(new ClockAction("skew", new NodeId("A"), TimeSpan.FromSeconds(30)));
        Exchange(cluster, "A", "C");
        Exchange(cluster, "C", "A", isDryRun: false);
        cluster.Advance(1);

        Assert.Equal("1 repaired 1 s ago", Open(cluster).Find(PairAC).TextContent);
    }

    [Fact]
    public void A_comparison_across_a_partition_is_reported_as_failed()
    {
        var cluster = StartWithStaleC();
        cluster.Partition(["A", "B"], ["C"]);
        Exchange(cluster, "A", "C");
        cluster.HealPartition();

        Assert.Equal(RepairText.Failed, Open(cluster).Find(PairAC + " b").TextContent);
    }

    [Fact]
    public void A_pair_that_a_partition_separates_has_no_result()
    {
        var cluster = StartCluster(3);
        Exchange(cluster, "A", "B");
        Exchange(cluster, "A", "C");
        cluster.Partition(["A", "B"], ["C"]);

        var page = Open(cluster);

        Assert.Equal(["equal", "unknown", "unknown"], GetTexts(page, ".pair-result b"));
        Assert.Equal("unknown partitioned", page.Find(PairAC + "[disabled]").TextContent);
        Assert.Equal(TextTemplate.Format(RepairText.PairsSeparated, 2), page.Find(".cluster-health").TextContent);
    }

    [Fact]
    public void A_crashed_node_has_no_result_and_the_hint_count_of_the_overview()
    {
        var cluster = StartCluster(5);
        Exchange(cluster, "A", "C");
        cluster.Crash("C");
        foreach (var key in FindKeys(cluster, "A", "C").Take(3))
        {
            cluster.Put(key, "milk", via: "A");
        }

        var page = Open(cluster);
        Assert.Equal(3, DashboardNode.List(cluster.Session, cluster.Session.Current.Head).Sum(node => node.HintsForIt));
        Assert.Equal("3 hints are waiting for C, which is down.", page.Find(".cluster-health").TextContent);
        Assert.Equal("unknown C is down", page.Find(PairAC + "[disabled]").TextContent);
        Assert.Equal("Waiting for C", page.Find(".hint-wait").TextContent);
    }

    [Fact]
    public void Selecting_a_pair_shows_its_differences_and_only_repair_removes_them()
    {
        var cluster = StartWithStaleC();
        string ReadOnC() =>
            cluster.Session.Current.Head.Nodes[new NodeId("C")].Rows[Key.Of("cart")].Siblings.Single().ValueAsText();
        var page = Open(cluster);

        page.Interact(it => it.Find(PairAC).Click());
        AdvanceUntil(page, ".merkle-box.is-different");
        Assert.Equal(["<b>eggs</b>", "milk"], GetTexts(page, ".value-chip"));
        Assert.Equal(["milk"], GetTexts(page, ".value-chip.is-stale"));
        Assert.Equal("milk", ReadOnC());

        page.Interact(it => it.Find(".repair-pair").Click());
        AdvanceUntil(page, ".merkle-box .ink-good");
        Assert.Empty(GetTexts(page, ".differing-keys"));
        Assert.Equal("<b>eggs</b>", ReadOnC());
    }

    [Fact]
    public void A_comparison_that_fails_does_not_show_the_result_of_the_one_before()
    {
        var cluster = StartWithStaleC();
        var page = Open(cluster);
        page.Interact(it => it.Find(PairAC).Click());
        AdvanceUntil(page, ".differing-keys");

        page.Interact(it =>
        {
            it.Find(PairAC).Click();
            cluster.Session.Controls!.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        });
        cluster.Advance(30);
        AdvanceUntil(page, ".pair-comparison [role=alert]");

        Assert.Empty(GetTexts(page, ".differing-keys, .merkle"));
    }

    [Fact]
    public void A_double_click_sends_one_command()
    {
        var cluster = StartWithStaleC();
        var page = Open(cluster);
        var actionsBefore = cluster.Session.Controls!.ScenarioLines.Count;

        page.Interact(it => it.Find(PairAC).Click());
        page.Interact(it => it.Find(PairAC).Click());
        AdvanceUntil(page, ".merkle");
        Assert.Equal(actionsBefore + 1, cluster.Session.Controls.ScenarioLines.Count);
    }

    [Slow]
    [Fact]
    public void A_large_cluster_lists_only_the_pairs_that_need_attention_and_can_compare_any_other()
    {
        var cluster = StartWithStaleC(nodes: 8);
        Exchange(cluster, "A", "B");
        Exchange(cluster, "A", "C");

        var page = Open(cluster);
        Assert.Equal("A C", Assert.Single(page.FindAll(".pair-result")).GetAttribute("data-pair"));

        page.Interact(it => it.Find(".pair-chooser select").Change("B"));
        Assert.Equal(RepairText.SameNode, page.Find(".pair-chooser button[disabled]").GetAttribute("title"));
        page.Interact(it => it.Find(".pair-chooser select").Change("D"));
        page.Interact(it => it.Find(".pair-chooser button").Click());
        AdvanceUntil(page, ".merkle");
        Assert.Equal(["D and B"], GetTexts(page, "#pair-comparison-title"));
    }

    [Slow]
    [Fact]
    public void The_Lab_drawer_shows_the_same_cards()
    {
        var page = RenderLabDrawer(LabControlText.TabCluster);
        Assert.Equal(10, page.FindAll(".pair-result").Count);
        Assert.Equal(5, page.FindAll(".anti-entropy tbody tr").Count);
        Assert.Single(page.FindAll(".hints"));
    }

    private static string[] GetTexts(IRenderedComponent<ClusterPage> page, string selector)
    {
        string[] texts = [];
        page.Interact(it => texts = [.. it.FindAll(selector).Select(element => element.TextContent)]);
        return texts;
    }

    private static IEnumerable<string> FindKeys(SimulatedCluster cluster, params string[] replicas) =>
        Enumerable.Range(0, 1_000).Select(number => $"cart:{number}").Prepend("cart")
            .Where(key => !replicas.Except(cluster.ReplicasOf(key)).Any());

    private static void Exchange(
        SimulatedCluster cluster, string source, string target, bool isDryRun = true, SyncMode mode = SyncMode.Both)
    {
        var command = new NodeCommand.ExchangeWith(default, new NodeId(target), isDryRun, mode);
        cluster.Apply(new CommandAction(new NodeId(source), command));
        while (cluster.Session.GetNodeStatus(new NodeId(source))!.AntiEntropy!.ExchangingWith is not null)
        {
            cluster.Advance(0.1);
        }
    }

    /// <summary>Starts a cluster in which C has missed one of A's writes, with anti-entropy paused.</summary>
    private SimulatedCluster StartWithStaleC(int nodes = 3)
    {
        var cluster = StartCluster(nodes, sloppy: false);
        var members = cluster.Session.Current.Head.Nodes.Keys.ToList();
        members.ForEach(node => cluster.Apply(new CommandAction(node, new NodeCommand.PauseAntiEntropy(default))));
        var key = FindKeys(cluster, "A", "C").First();
        cluster.Put(key, "milk", via: "A");
        cluster.Partition([.. members.Select(node => node.Value).Where(name => name != "C")], ["C"]);
        cluster.Put(key, "<b>eggs</b>", via: "A");
        cluster.HealPartition();
        cluster.Advance(3);
        return cluster;
    }

    private IRenderedComponent<ClusterPage> Open(SimulatedCluster cluster)
    {
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo($"cluster/repairs?run={cluster.Session.Name}");
        return BunitContext.Render<ClusterPage>();
    }

    private void AdvanceUntil(IRenderedComponent<ClusterPage> page, string selector)
    {
        bool AdvanceAndFind()
        {
            AdvanceTicks(1);
            return GetTexts(page, selector).Length > 0;
        }

        Assert.True(SpinWait.SpinUntil(AdvanceAndFind, Eventually.Timeout), $"{selector} did not appear.");
    }
}
