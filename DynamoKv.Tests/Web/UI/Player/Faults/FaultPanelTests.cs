// Tests the fault panel and the node list, including the reasons shown for disabled actions.
using Bunit;
using DynamoKv.Web.UI.Player.Faults;
using DynamoKv.Web.UI.Views.Nodes;

namespace DynamoKv.Tests.UI.Player.Faults;

public sealed class FaultPanelTests : ComponentTestBase
{
    private static readonly NodeId C = new("C");
    private readonly List<ScenarioAction> _actions = [];

    [Fact]
    public void The_crash_button_crashes_the_selected_node()
    {
        FindButton(RenderPanel(), "Crash").Click();
        Assert.Equal([new CrashAction(C, CrashLoss.Memory)], _actions);
    }

    [Fact]
    public void An_unavailable_action_is_disabled_with_a_reason()
    {
        var restart = FindButton(RenderPanel(), "Restart");
        Assert.True(restart.HasAttribute("disabled"));
        Assert.Equal(TextTemplate.Format(FaultText.IsUp, C), restart.ParentElement!.GetAttribute("title"));
    }

    [Fact]
    public void A_partition_needs_nodes_on_both_sides()
    {
        var panel = RenderPanel();
        Assert.True(FindButton(panel, FaultText.PartitionButton).HasAttribute("disabled"));
        panel.FindAll("input[type=checkbox]")[0].Change(true);
        FindButton(panel, FaultText.PartitionButton).Click();
        var partition = Assert.IsType<PartitionAction>(Assert.Single(_actions));
        Assert.Equal(["A"], partition.Groups[0].Select(node => node.Value));
        Assert.Equal(["B", "C", "D", "E"], partition.Groups[1].Select(node => node.Value));
    }

    [Fact]
    public void An_active_fault_can_be_healed()
    {
        Harness.Controls.Apply(FaultActionFactory.CreateSlowDisk(Snapshot, C));
        AdvanceTicks(1);
        RenderPanel().Find(".fault-list button").Click();
        Assert.IsType<HealAction>(Assert.Single(_actions));
    }

    [Fact]
    public void Node_actions_appear_once_a_node_is_selected_in_the_panel()
    {
        NodeId? selected = null;
        var panel = BunitContext.Render<FaultPanel>(with => with
            .Add(it => it.Snapshot, Snapshot).Add(it => it.OnSelect, node => selected = node).Add(it => it.OnAction, _actions.Add));
        Assert.Contains(FaultText.ChooseNode, panel.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(panel.FindAll("button"), button => button.TextContent == "Crash");

        panel.Find(".which select").Change("C");
        FindButton(panel, "Crash").Click();

        Assert.Equal(C, selected);
        Assert.Equal([new CrashAction(C, CrashLoss.Memory)], _actions);
    }

    [Fact]
    public void Crashed_and_paused_nodes_are_listed_with_start_and_resume_buttons()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("E"), CrashLoss.Memory));
        Harness.Controls.Apply(new PauseAction(new NodeId("B")));
        AdvanceTicks(1);
        var panel = RenderPanel();
        Assert.Equal(["Not running: B", "Not running: E"], panel.FindAll(".still-list span").Select(still => still.TextContent));

        FindButton(panel, "Resume B").Click();
        FindButton(panel, "Restart E").Click();

        Assert.Equal([new ResumeAction(new NodeId("B")), new RestartAction(new NodeId("E"))], _actions);
    }

    [Fact]
    public void The_node_list_shows_how_long_each_node_has_been_up_paused_or_down()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("E"), CrashLoss.Memory));
        AdvanceTicks(30);
        Harness.Controls.Apply(new PauseAction(new NodeId("B")));
        AdvanceTicks(40);

        var list = BunitContext.Render<NodeList>(with => with.Add(it => it.Snapshot, Snapshot).Add(it => it.Session, Harness.Main));

        var up = $"● up {Snapshot.Now.Microseconds / 1_000_000.0:0} s";
        var shown = list.FindAll(".node-life").Select(uptime => string.Join(' ', uptime.TextContent.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries)));
        Assert.Equal([up, "‖ paused 4 s", up, up, "✕ down 7 s"], shown);
        // Time passes without any new events.
        list.Render(with => with.Add(it => it.Now, Snapshot.Now + TimeSpan.FromSeconds(9)));
        var later = $"{(Snapshot.Now.Microseconds / 1_000_000.0) + 9:0} s";
        Assert.Equal([later, "13 s", later, later, "16 s"], list.FindAll(".node-age").Select(age => age.TextContent));
        Assert.Contains(list.FindAll(".node-suspects"), silent => silent.TextContent.StartsWith(TextTemplate.Format(FaultText.Suspects, ""), StringComparison.Ordinal));
    }

    [Fact]
    public void The_node_list_shows_each_nodes_state_and_supports_selection()
    {
        NodeId? chosen = null;
        var list = BunitContext.Render<NodeList>(with => with.Add(it => it.Snapshot, Snapshot).Add(it => it.OnSelect, node => chosen = node));
        Assert.Equal(5, list.FindAll(".node-state.is-up").Count);
        list.FindAll(".node-row")[2].Click();
        Assert.Equal(C, chosen);
    }

    private static AngleSharp.Dom.IElement FindButton(IRenderedComponent<FaultPanel> panel, string name) =>
        panel.FindAll("button").Single(button => button.TextContent.Trim() == name);

    private IRenderedComponent<FaultPanel> RenderPanel() => BunitContext.Render<FaultPanel>(with => with
        .Add(it => it.Snapshot, Snapshot).Add(it => it.Selected, C).Add(it => it.OnAction, _actions.Add));
}
