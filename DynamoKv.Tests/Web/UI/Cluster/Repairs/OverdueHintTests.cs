using Bunit;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Cluster;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Cluster.Repairs;

/// <summary>Tests the Repairs tab and the status text while every primary replica of a written key is down.</summary>
public sealed class OverdueHintTests : ComponentTestBase
{
    private const double LifetimeSeconds = 30;

    [Fact]
    public void Repairs_tab_does_not_mark_hints_within_their_lifetime()
    {
        var page = OpenRepairs(WriteDuringOutage());

        Assert.NotEmpty(page.FindAll(".hint-route"));
        Assert.DoesNotContain("overdue", page.Markup, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void Repairs_tab_marks_overdue_hints_in_words()
    {
        var cluster = WriteDuringOutage();
        cluster.Advance(2 * LifetimeSeconds);

        var page = OpenRepairs(cluster);

        Assert.Contains("1 overdue", page.Find(".hint-overdue").TextContent, StringComparison.Ordinal);
        Assert.StartsWith("Overdue hints on ", page.Find(".cluster-health").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Status_has_one_sentence_and_then_one_warning_for_all_overdue_hints()
    {
        var cluster = WriteDuringOutage();
        cluster.Advance(2 * LifetimeSeconds);
        var (session, holders) = (cluster.Session, GetFallbackNodes(cluster));

        var lines = ClusterStatusText.GetLines(session, session.Current.Head, new NodeId(holders[0])).ToList();

        Assert.Matches($"^{holders[0]} is up [(][^.]*[)]; 2 of 5 members are responding[.]$", lines[0]);
        Assert.Matches($"^{holders[0]}, {holders[1]} hold [23] overdue hints .* only copies", lines[1]);
        Assert.Single(lines, line => line.Contains("overdue", StringComparison.Ordinal));
        Assert.Contains($"{holders[0]} cannot reach {string.Join(", ", cluster.ReplicasOf("tea").Order())}.", lines);
    }

    private static string[] GetFallbackNodes(SimulatedCluster cluster) =>
        [.. cluster.Session.Ring.Members.Select(member => member.Id.Value).Except(cluster.ReplicasOf("tea")).Order()];

    private SimulatedCluster WriteDuringOutage()
    {
        var cluster = new SimulatedCluster(Harness.Runs, nodes: 5, isSloppy: true, demo => demo with
        {
            Profile = ProtocolProfile.Production,
            Node = demo.Node with
            {
                Handoff = demo.Node.Handoff! with { MaxAge = TimeSpan.FromSeconds(LifetimeSeconds) },
            },
        });
        cluster.Advance(10);
        Array.ForEach(cluster.ReplicasOf("tea"), cluster.Crash);
        cluster.Advance(60); // Lets the failure detectors mark the replicas as down.
        cluster.Put("tea", "green", via: GetFallbackNodes(cluster)[0]);
        return cluster;
    }

    private IRenderedComponent<ClusterPage> OpenRepairs(SimulatedCluster cluster)
    {
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo($"cluster/repairs?run={cluster.Session.Name}");
        return BunitContext.Render<ClusterPage>();
    }
}
