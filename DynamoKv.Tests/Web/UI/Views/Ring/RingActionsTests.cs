// Tests the actions that the user starts on the ring picture.
using Bunit;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingActionsTests : ViewTestBase
{
    [Fact]
    public void The_node_menu_offers_only_the_actions_that_the_step_allows()
    {
        var view = Render(ActKind.Crash, ActKind.Restart);
        view.FindAll(".node")[2].Click();
        Assert.Equal(["Crash", "Power off"], view.FindAll(".node-menu button").Select(button => button.TextContent));
        Assert.Equal(
            [NodeToolText.CrashEffect, NodeToolText.PowerOffEffect],
            view.FindAll(".node-menu button").Select(button => button.GetAttribute("aria-description")));

        view.Find(".node-menu button").Click();
        Assert.Equal([new CrashAction(new NodeId("C"), CrashLoss.Memory)], Host.Actions);
        Assert.Empty(view.FindAll(".node-menu"));
    }

    [Fact]
    public async Task A_step_without_a_task_allows_no_action_on_the_picture()
    {
        var view = Render();
        view.FindAll(".node")[2].Click();
        await DragAsync(view, 0.6);
        Assert.Empty(view.FindAll(".node-menu, .can-partition, .ring-hint"));
        Assert.Empty(Host.Actions);
    }

    [Fact]
    public async Task A_dragged_line_partitions_the_nodes_on_its_two_sides()
    {
        var view = Render(ActKind.Partition);
        await DragAsync(view, 0.99);
        Assert.Empty(Host.Actions);

        await DragAsync(view, 0.6);
        AssertPartitionIsolates("C", "D");
    }

    [Fact]
    public void The_node_menu_partitions_the_network_without_a_pointer()
    {
        var view = Render(ActKind.Partition);
        view.FindAll(".node")[0].KeyDown("Enter");
        view.FindAll(".node-menu button").Single(button => button.TextContent == NodeToolText.ChoosePartition).Click();
        view.FindAll(".node-menu input")[1].Change(true);
        view.Find(".node-menu button").Click();
        AssertPartitionIsolates("A", "C");
    }

    [Fact]
    public void A_partition_can_be_healed_on_the_picture()
    {
        Assert.Empty(Render(ActKind.Partition).FindAll(".ring-heal"));
        Harness.Controls.Apply(new CutAction("cut", new NodeId("B"), [new NodeId("D")]));
        AdvanceTicks(1);
        Assert.Empty(Render(ActKind.Crash).FindAll(".ring-heal"));

        Render(ActKind.Partition).Find(".ring-heal").Click();
        Assert.Equal([new HealAction("cut")], Host.Actions);
    }

    private static Task DragAsync(IRenderedComponent<RingView> view, double y) =>
        view.InvokeAsync(() => view.FindComponent<RingPicture>().Instance.SplitAsync(0, y, 1, y));

    private void AssertPartitionIsolates(string first, string second)
    {
        Harness.Controls.Apply(Assert.Single(Host.Actions));
        AdvanceTicks(1);
        Assert.Equal([first, second],
            Snapshot.Nodes.Keys.Where(node => !Snapshot.IsCut(new NodeId(first), node)).Select(node => node.Value));
    }

    private IRenderedComponent<RingView> Render(params ActKind[] allowed) => BunitContext.Render<RingView>(with => with
        .Add(it => it.Context, GetLatestContext() with { Stage = StageOptions.Default, HasTools = true })
        .AddCascadingValue(new LessonActionGate(allowed)));
}
