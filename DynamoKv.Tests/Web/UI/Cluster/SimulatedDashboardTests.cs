// Tests the dashboard's claims against a simulated cluster.
using Bunit;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Cluster.Keys;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Player.Health;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Cluster;

public sealed class SimulatedDashboardTests : ComponentTestBase
{
    [Theory]
    [InlineData(5, "Any one node can be stopped.")]
    [InlineData(2, "Stopping a node would make keys unavailable.")]
    public void A_healthy_cluster_allows_a_stop_only_if_its_quorums_tolerate_it(int nodes, string advice)
    {
        var cluster = StartCluster(nodes);
        cluster.Advance(1);

        var statuses = StopSafety.GetStatuses(cluster.Session, cluster.Session.Current.Head);
        Assert.Empty(StopSafety.FindBlockers(statuses, cluster.Session.Now));
        Assert.StartsWith(
            $"All {nodes} nodes are up. Every key can be read and written. {advice}", Observe(cluster).Health.Text,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("BC", "Every key can be read and written.")]
    [SlowData("BCD", "Some keys cannot be read.")]
    [SlowData("BCDE", "No key can be read or written.")]
    public void The_sentence_predicts_the_outcome_of_requests(string crashed, string claim)
    {
        var cluster = StartCluster(5);
        var keys = Enumerable.Range(0, 40).Select(number => $"key-{number}").ToList();
        keys.ForEach(key => cluster.Put(key, "old", via: "A"));
        crashed.ToList().ForEach(node => cluster.Crash($"{node}"));
        cluster.Advance(30);

        Assert.EndsWith(
            $" down. {claim} Do not stop another node yet.", Observe(cluster).Health.Text, StringComparison.Ordinal);
        Assert.Equal(
            claim == DashboardText.AllKeysAvailable,
            keys.All(key => cluster.Get(key, via: "A") is ClientResponse.Read { Versions.HasLiveValue: true }));
        Assert.Equal(
            !claim.Contains("or written", StringComparison.Ordinal),
            keys.All(key => cluster.Put(key, "new", via: "A") is ClientResponse.Written));
    }

    [Fact]
    public void A_partition_names_the_nodes_that_cannot_serve_requests()
    {
        var cluster = StartCluster(5);
        cluster.Advance(10);
        cluster.Partition(["A"], ["B", "C", "D", "E"]);
        cluster.Advance(60); // Without requests, only missing heartbeats reveal the partition.

        Assert.Equal(
            "The network is split: A cannot reach B, C, D and E. No key can be read or written through A. "
            + "Do not stop a node yet.",
            Observe(cluster).Health.Text);
    }

    [Fact]
    public void Just_after_two_crashes_the_sentence_warns_that_requests_may_fail()
    {
        var cluster = StartCluster(5);
        var replicas = cluster.ReplicasOf("cart");
        cluster.Crash(replicas[1]);
        cluster.Crash(replicas[2]);

        Assert.Contains(
            "are down. Some requests may fail until", Observe(cluster).Health.Text, StringComparison.Ordinal);
        Assert.IsType<ClientResponse.TimedOut>(cluster.Get("cart", via: replicas[0]));
    }

    [Theory]
    [InlineData("CDE AB", "A and B cannot reach C, D and E")]
    [InlineData("AB CD E", "E cannot reach A, B, C and D; A and B cannot reach C and D")]
    [InlineData(
        "A B C D E",
        "A cannot reach B, C, D and E; B cannot reach C, D and E; C cannot reach D and E, among other cut links")]
    public void A_partition_is_described_by_its_sides(string sides, string expected)
    {
        var cluster = StartCluster(5);
        cluster.Partition([.. sides.Split(' ').Select(side => side.Select(node => $"{node}").ToArray())]);

        Assert.StartsWith($"The network is split: {expected}.", Observe(cluster).Health.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_healed_partition_stays_in_the_traffic_chart_and_restarts_no_node()
    {
        var cluster = StartCluster(3);
        cluster.Advance(9.5);
        var starts = Observe(cluster).Nodes.Select(node => node.View.UpSince).ToArray();
        cluster.Partition(["A"], ["B", "C"]);
        cluster.Advance(20);
        cluster.HealPartition();
        cluster.Advance(10);
        var model = Observe(cluster);

        var band = Assert.Single(new TrafficPlots(model.Traffic).FindBands(model.Outages, model.Journal.Cuts));
        Assert.Equal(("A could not reach B and C", 20.0), (band.What, band.Until - band.From));
        Assert.Equal(starts, model.Nodes.Select(node => node.View.UpSince));
    }

    [Fact]
    public void A_joining_node_is_listed_first()
    {
        var cluster = StartCluster(8);
        cluster.Advance(5);
        cluster.Crash("C"); // The join waits for this member.
        cluster.Apply(new JoinAction(new NodeId("Z"), Tokens: 8));
        cluster.Advance(3);

        Assert.Equal(
            ["Z joining", "C down"],
            Observe(cluster).Nodes.Take(2).Select(node => $"{node.View.Id} {node.Health.Words}"));
    }

    [Fact]
    public void A_join_does_not_repeat_a_departure_that_the_journal_skipped()
    {
        const int Backlog = 1_000;
        var cluster = StartCluster(5);
        cluster.Advance(5);
        cluster.Apply(new LeaveAction(new NodeId("C")));
        cluster.Advance(120);
        Assert.Contains(Observe(cluster).Journal.Items, item => item.Text == "C left the cluster.");
        var journal = new ClusterJournal(cluster.Session, Backlog);

        cluster.Apply(new JoinAction(new NodeId("F"), Tokens: 8));
        for (var second = 0; second < 30; second++)
        {
            cluster.Advance(1);
            journal.Update(cluster.Session.Current.Head);
        }

        Assert.Contains(journal.Items, item => item.Text == "F joined the cluster.");
        Assert.DoesNotContain(journal.Items, item => item.Text == "C left the cluster.");
    }

    [Fact]
    public void An_outage_appears_in_the_nodes_the_traffic_and_the_events()
    {
        var cluster = StartCluster(8);
        var replicas = cluster.ReplicasOf("cart").Order().ToArray();
        cluster.Advance(70);
        cluster.Crash(replicas[2]);
        cluster.Advance(20);
        cluster.Put("cart", "milk", via: replicas[0]);
        cluster.Advance(4);
        var model = Observe(cluster);

        Assert.Equal((replicas[2], 1L), (model.Nodes[0].View.Id.Value, model.Nodes[0].HintsForIt));
        Assert.Equal(1, model.Traffic[^1].PendingHints);
        Assert.Equal(0.5, model.Traffic.Sum(sample => sample.WritesPerSecond));

        cluster.Restart(replicas[2]);
        cluster.Advance(20);
        model.Update(cluster.Session.Current);

        Assert.Equal(HealthLevel.Good, model.Health.Level);
        Assert.Equal(0, model.Traffic[^1].PendingHints);
        Assert.Equal(
            $"{replicas[2]} was down", Assert.Single(new TrafficPlots(model.Traffic).FindBands(model.Outages)).What);
        Assert.Contains(
            model.Journal.Items, item => item.Text.EndsWith($"handed 1 hint to {replicas[2]}.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_dashboard_and_the_keys_show_the_run_that_was_last_open()
    {
        var cluster = StartCluster(7);
        cluster.Put("only-here", "tea", via: "A");
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo($"lab/{cluster.Session.Name}");
        BunitContext.Render<LabPage>(parameters => parameters.Add(lab => lab.Run, cluster.Session.Name));
        await BunitContext.DisposeComponentsAsync();

        navigation.NavigateTo("cluster");
        Assert.Equal(7, BunitContext.Render<ClusterPage>().FindAll("tr[data-node]").Count);
        await BunitContext.DisposeComponentsAsync();

        navigation.NavigateTo("keys");
        var keys = BunitContext.Render<KeysPage>();
        Assert.Equal("only-here", keys.WaitForElement("th.key a").TextContent);
        Assert.EndsWith($"/keys?run={cluster.Session.Name}", navigation.Uri, StringComparison.Ordinal);

        Harness.Runs.Close(cluster.Session.Name);
        AdvanceTicks(5);
        Assert.Equal(KeyText.OpenMain, keys.WaitForElement("a[href='keys?run=main']").TextContent.Trim());
    }

    [Fact]
    public void The_dashboard_shows_the_run_of_a_reloaded_key_list()
    {
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo(KeyLinks.GetUrl(StartCluster(7).Session));
        var keys = BunitContext.Render<KeysPage>();

        keys.Interact(_ => navigation.NavigateTo("cluster"));

        Assert.EndsWith("/cluster", navigation.Uri, StringComparison.Ordinal);
        Assert.Equal(7, BunitContext.Render<ClusterPage>().FindAll("tr[data-node]").Count);
    }

    [Fact]
    public async Task On_a_shared_server_the_address_names_the_main_run_so_that_a_reload_keeps_it()
    {
        BunitContext.Services.AddSingleton(new HostingMode(AllowsRemoteClients: true));
        var navigation = BunitContext.Services.GetRequiredService<NavigationManager>();
        navigation.NavigateTo("lab/main");
        BunitContext.Render<LabPage>(parameters => parameters.Add(lab => lab.Run, "main"));
        await BunitContext.DisposeComponentsAsync();

        navigation.NavigateTo("cluster");
        BunitContext.Render<ClusterPage>().WaitForAssertion(
            () => Assert.EndsWith("/cluster?run=main", navigation.Uri, StringComparison.Ordinal));
    }

    [Fact]
    public void Stopping_a_node_that_has_left_is_not_an_outage()
    {
        var cluster = StartCluster(5);
        cluster.Advance(5);
        cluster.Apply(new LeaveAction(new NodeId("C")));
        cluster.Advance(60);
        cluster.Crash("C");
        cluster.Crash("D");

        Assert.Equal("D", Assert.Single(Observe(cluster).Outages).Node.Value);
    }

    [Theory]
    [InlineData("/tools/dynamokv", "/tools/.store/dynamokv/tools/net11.0/any/", "dynamokv")]
    [InlineData("/usr/bin/dotnet", "/src/", "dotnet DynamoKv.Web.dll")]
    [InlineData("/my apps/dynamokv", "/my apps/", "\"/my apps/dynamokv\"")]
    [InlineData("DynamoKv.Web", "/src/DynamoKv.Web/bin/Release/net11.0/", "dotnet run --project DynamoKv.Web --")]
    public void Commands_start_the_program_in_the_way_that_it_was_started(
        string executable, string folder, string command) =>
        Assert.Equal(command, LaunchCommand.Find(executable, folder, "/src"));

    private static DashboardModel Observe(SimulatedCluster cluster)
    {
        var model = new DashboardModel(cluster.Session);
        model.Update(cluster.Session.Current);
        return model;
    }
}
