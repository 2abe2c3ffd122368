using Bunit;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Serialization;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Health;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.UI.Cluster;

/// <summary>Tests the shares and the warnings in the dashboard's table of nodes.</summary>
public sealed class NodeTableTests : ComponentTestBase
{
    private static readonly NodeSnapshot Healthy = CreateSnapshot();

    [Fact]
    public async Task Each_of_three_nodes_stores_every_key_but_is_the_first_replica_for_only_some()
    {
        var cluster = StartCluster(3);
        var page = RenderDashboard(cluster);

        Assert.Equal(["100%", "100%", "100%"], page.FindAll("td.share").Select(cell => cell.TextContent.Trim()));
        await page.InteractAsync(it => it.Find("#details-of-A").Click());
        Assert.Equal(
            TextTemplate.Format("{0:0%} of keys", cluster.Session.Ring.Shares()[0].Share),
            page.Find($"[data-fact='{DashboardText.FirstReplica}']").TextContent);
    }

    [Fact]
    public void The_share_of_keys_matches_the_placement_of_sample_keys()
    {
        const int Keys = 5_000;
        var cluster = StartCluster(5);
        var replicas = Enumerable.Range(0, Keys).SelectMany(number => cluster.ReplicasOf($"key-{number}")).ToList();

        Assert.All(DashboardNode.List(cluster.Session, cluster.Session.Current.Head), node => Assert.Equal(
            (double)replicas.Count(name => name == node.View.Id.Value) / Keys, node.StoredShare, tolerance: 0.03));
    }

    [Fact]
    public async Task A_node_with_a_full_disk_is_not_shown_as_healthy()
    {
        var cluster = StartCluster(5);
        cluster.Apply(new FullDiskAction("full", new NodeId("B")));
        var page = RenderDashboard(cluster);

        Assert.Contains(
            "full", page.Find(".health-warning[data-node=B] .member-state").TextContent, StringComparison.Ordinal);
        Assert.Contains("Warning on B: disk full.", page.Find(".health-banner").TextContent, StringComparison.Ordinal);
        Assert.Equal(4, page.FindAll(".health-good[data-node]").Count);
        await page.InteractAsync(it => it.Find("#details-of-B").Click());
        Assert.Contains("has a full disk", page.Find(".node-health").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData((int)NodeWarningKinds.LowDiskSpace, "Up, low disk space")]
    [InlineData((int)NodeWarningKinds.Overload, "Up, overloaded")]
    [InlineData((int)NodeWarningKinds.CertificateExpiry, "Up, certificate expiry")]
    [InlineData((int)NodeWarningKinds.BrokenLink, "Up, broken link")]
    [InlineData((int)NodeWarningKinds.ConflictingSettings, "Up, settings differ")]
    [InlineData((int)(NodeWarningKinds.CertificateExpiry | NodeWarningKinds.Overload), "Up, overloaded (+1)")]
    public void A_warning_in_the_report_of_another_member_is_named(int kinds, string label)
    {
        var status = Healthy with { WarningKinds = (NodeWarningKinds)kinds };
        var sent = MemberReport.FromSnapshot(status, Instant.Zero, null);

        AssertWarns(label, LiveJson.Deserialize<MemberReport>(LiveJson.Serialize(sent)).Said);
    }

    [Fact]
    public void A_broken_link_is_named_only_if_its_peer_responds()
    {
        var status = Healthy with { WarningKinds = NodeWarningKinds.BrokenLink };
        var report = MemberReport.FromSnapshot(status, Instant.Zero, null);
        var sent = report with { Warnings = ["text"], BrokenLinks = [NodeB, NodeC] };
        var received = LiveJson.Deserialize<MemberReport>(LiveJson.Serialize(sent)).ToSnapshot(new RingCache());

        Assert.Empty(NodeWarningNames.List(received, new HashSet<NodeId> { NodeB, NodeC }));
        Assert.Equal(
            HealthText.WarningBrokenLink,
            Assert.Single(NodeWarningNames.List(received, new HashSet<NodeId> { NodeB })));
    }

    [Fact]
    public void A_problem_with_its_own_field_is_named_once()
    {
        var overdue = new HintTargetView(NodeB, 1, 1, Instant.Zero, false, 0) { Overdue = 1 };

        AssertWarns("Up, overdue hints", Healthy with { Handoff = new HandoffSnapshot([overdue], 0, 0) });
        AssertWarns("Up, secrets not reloaded", Healthy with { Secrets = new(true, [], ["text"]) });
        AssertWarns("Up, corrupt rows", Healthy with { CorruptRows = 1, Warnings = ["text"] });
        AssertWarns("Up, duplicate ID", Healthy with { DuplicateWarnings = ["text"], Warnings = ["text"] });
        var low = Healthy with { WarningKinds = NodeWarningKinds.LowDiskSpace, ResourceWarnings = ["text"] };
        AssertWarns("Up, disk full", low with { IsDiskFull = true });
    }

    [Fact]
    public void Warnings_of_an_unknown_kind_are_named_by_their_category()
    {
        AssertWarns("Up, low resources", Healthy with { ResourceWarnings = ["text"] });
        AssertWarns("Up, link or setting error", Healthy with { Warnings = ["text"] });
    }

    [Fact]
    public void The_banner_starts_with_the_warnings_that_make_it_amber()
    {
        var session = StartCluster(3).Session;
        var (head, nodes) = (session.Current.Head, DashboardNode.List(session, session.Current.Head));
        var keys = AvailabilityAssessor.Assess(session, head, nodes);
        var status = nodes[1].Status! with { CorruptRows = 1, WarningKinds = NodeWarningKinds.ConflictingSettings };
        nodes[1] = nodes[1] with { Status = status, Warnings = NodeWarningNames.List(status) };

        var (level, text) = HealthSentence.Describe(session, head, nodes, keys);

        Assert.Equal(HealthLevel.Warning, level);
        Assert.StartsWith("Warning on B: corrupt rows. Warning on B: settings differ.", text, StringComparison.Ordinal);
    }

    private static void AssertWarns(string label, NodeSnapshot status)
    {
        var row = new DashboardNode(NodeView.Unheard(NodeA), new(HealthLevel.Good, HealthText.StateUp), null)
        {
            Warnings = NodeWarningNames.List(status),
        };

        Assert.Equal((HealthLevel.Warning, label), (row.RowState.Level, row.RowState.Label));
    }

    private IRenderedComponent<ClusterPage> RenderDashboard(SimulatedCluster cluster)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo($"cluster?run={cluster.Session.Name}");
        return BunitContext.Render<ClusterPage>();
    }
}
