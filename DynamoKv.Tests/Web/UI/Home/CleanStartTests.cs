using Bunit;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Home;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Home;

/// <summary>Tests that the tour starts on a healthy cluster, whatever has happened in the shared run.</summary>
public sealed class CleanStartTests : HomePageTestBase
{
    private static readonly NodeId NodeA = new("A");
    private static readonly NodeId NodeC = new("C");

    public static TheoryData<string> Disturbances => ["crash", "pause", "partition", "loss", "join", "quorum", "cart"];

    [Theory]
    [MemberData(nameof(Disturbances))]
    public void The_first_frame_shows_a_new_run_if_the_shared_run_is_disturbed(string disturbance)
    {
        Disturb(disturbance);
        var actions = Harness.Controls.ScenarioLines;

        var page = BunitContext.Render<HomePage>();

        var shown = page.Instance.Workspace.Run.Session;
        Assert.NotSame(Harness.Main, shown);
        Assert.Empty(shown.Controls!.ScenarioLines);
        Assert.EndsWith($"/?run={shown.Name}", CurrentUrl, StringComparison.Ordinal);
        Assert.Equal(actions, Harness.Controls.ScenarioLines);
    }

    [Fact]
    public void An_open_tour_leaves_the_shared_run_when_a_node_crashes_there()
    {
        var page = BunitContext.Render<HomePage>();
        Assert.Same(Harness.Main, page.Instance.Workspace.Run.Session);

        Disturb("crash");

        AdvanceUntil(page, () => !page.Instance.Workspace.Run.IsShared && page.FindAll(".node.is-up").Count == 5);
    }

    [Slow]
    [Fact]
    public async Task A_fault_on_the_tours_ring_does_not_reach_the_shared_run()
    {
        var page = BunitContext.Render<HomePage>();

        await page.InteractAsync(it => it.FindAll(".node")[1].Click());
        await page.InteractAsync(it => it.Find(".node-menu button").Click());

        AdvanceUntil(page, () => page.FindAll(".node.is-down").Count == 1);
        Assert.Empty(Harness.Controls.ScenarioLines);
    }

    [Fact]
    public void A_link_to_the_shared_run_shows_its_faults()
    {
        Disturb("crash");
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("?run=main");

        Assert.Single(BunitContext.Render<HomePage>().FindAll(".node.is-down"));
    }

    [Fact]
    public void Without_a_free_run_the_tour_says_why_it_shows_the_shared_run()
    {
        Disturb("crash");
        while (Harness.Runs.All.Count <= new SimulationOptions().MaxRuns)
        {
            Harness.Runs.Create(null);
        }

        var page = BunitContext.Render<HomePage>();

        Assert.Contains("limit", page.Find(".play-note").TextContent, StringComparison.Ordinal);
    }

    private void Disturb(string disturbance)
    {
        var put = SessionTestHarness.CreatePut(TourCluster.Key.Text, "jam") with { Operation = new(NodeA, 9_000) };
        ScenarioAction[] actions = disturbance switch
        {
            "crash" => [new CrashAction(NodeC, CrashLoss.Memory)],
            "pause" => [new PauseAction(NodeC)],
            "partition" => [new PartitionAction("split", [[NodeA], [.. Snapshot.Nodes.Keys.Except([NodeA])]])],
            "loss" => [new LinkAction("lossy", null, null, Latency.Constant(TimeSpan.Zero), 0.3, 0)],
            "join" => [new JoinAction(new NodeId("F"), 8)],
            "quorum" =>
            [
                new CommandAction(NodeA, new NodeCommand.StageQuorum(default, new Quorum(4, 2, 2))),
                new CommandAction(NodeA, new NodeCommand.CommitPlan(default)),
            ],
            _ => [new RequestAction(NodeA, put)],
        };
        foreach (var action in actions)
        {
            Harness.Controls.Apply(action);
            AdvanceTicks(10);
        }
    }
}
