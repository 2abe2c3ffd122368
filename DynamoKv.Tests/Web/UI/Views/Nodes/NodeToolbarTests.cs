// Tests the node toolbar that appears in a view when a node is selected.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Player.Faults;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Nodes;
using Microsoft.AspNetCore.Components;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Nodes;

public sealed class NodeToolbarTests : ViewTestBase
{
    private static readonly NodeId C = new("C");

    private static readonly Selection NodeCSelection = new() { Node = C };

    [Fact]
    public void An_action_that_is_already_in_effect_is_detected_as_redundant()
    {
        var (a, head) = (new NodeId("A"), Harness.Main.Current.Head);
        Assert.True(RedundantActionDetector.IsRedundant(new RestartAction(a), head));
        Assert.True(RedundantActionDetector.IsRedundant(new HealAction("never"), head));
        Assert.False(RedundantActionDetector.IsRedundant(new CrashAction(a, CrashLoss.Memory), head));
        Harness.Controls.Apply(new CrashAction(a, CrashLoss.Memory));
        Assert.True(RedundantActionDetector.IsRedundant(new CrashAction(a, CrashLoss.Memory), Harness.Main.Current.Head));
        Assert.False(RedundantActionDetector.IsRedundant(new RestartAction(a), Harness.Main.Current.Head));
    }

    [Fact]
    public void The_tools_appear_once_a_node_is_selected()
    {
        int CountToolbars(ViewContext context) =>
            BunitContext.Render<NodeToolbar>(with => with.Add(it => it.Context, context)).FindAll(".node-tools").Count;
        Assert.Equal(0, CountToolbars(GetLatestContext() with { HasTools = true }));
        Assert.Equal(1, CountToolbars(GetLatestContext(NodeCSelection) with { HasTools = true }));
        Assert.Equal(0, CountToolbars(GetLatestContext(NodeCSelection))); // A read-only viewer gets no tools.
        BunitContext.Render<SpaceTimeView>(with => with.Add(it => it.Context, GetLatestContext()))
            .FindAll(".flow-marker")[2].KeyDown("Enter");
        Assert.Equal([NodeCSelection], Host.Selections);
    }

    [Fact]
    public void Only_available_tools_apply_their_action()
    {
        var tools = RenderTools(GetLatestContext(NodeCSelection));
        foreach (var name in (string[])["Crash", "Pause", NodeToolText.Isolate, "Cut", "Slow, +100 ms"])
        {
            FindButton(tools, name).Click();
        }

        Assert.Equal(
            [typeof(CrashAction), typeof(PauseAction), typeof(PartitionAction), typeof(CutAction), typeof(LinkAction)], Host.Actions.Select(action => action.GetType()));
        var groups = ((PartitionAction)Host.Actions[2]).Groups;
        Assert.Equal([C], groups[0]);
        Assert.Equal(4, groups[1].Length);
        Assert.Equal((C, new NodeId("A")), (((CutAction)Host.Actions[3]).Sender, ((CutAction)Host.Actions[3]).Receivers.Single()));
        Assert.Equal(TextTemplate.Format(FaultText.IsUp, C), GetDisabledReason(tools, "Restart"));
        Assert.Equal(TextTemplate.Format(FaultText.IsNotPaused, C), GetDisabledReason(tools, "Resume"));
        Assert.Equal(FaultText.NoActiveFaults, GetDisabledReason(tools, NodeToolText.Heal));
    }

    [Fact]
    public void The_button_for_an_active_fault_is_disabled()
    {
        Harness.Controls.Apply(FaultActionFactory.CreatePartition(Snapshot, new HashSet<NodeId> { C }));
        AdvanceTicks(2);
        var tools = RenderTools(GetLatestContext(NodeCSelection));
        Assert.Equal(TextTemplate.Format(NodeToolText.IsIsolated, C), GetDisabledReason(tools, NodeToolText.Isolate));
        Assert.Equal(TextTemplate.Format(NodeToolText.IsCut, "A", C), GetDisabledReason(tools, "Cut"));
        FindButton(tools, NodeToolText.Heal).Click();
        Assert.IsType<HealAction>(Assert.Single(Host.Actions));
    }

    [Fact]
    public void The_heal_button_heals_the_most_recent_fault()
    {
        Harness.Controls.Apply(new CutAction("older", C, [new NodeId("A")]));
        AdvanceTicks(2);
        Harness.Controls.Apply(new CutAction("newer", C, [new NodeId("B")]));
        AdvanceTicks(2);
        FindButton(RenderTools(GetLatestContext(NodeCSelection)), NodeToolText.Heal).Click();
        Assert.Equal(new HealAction("newer"), Assert.Single(Host.Actions));
    }

    [Fact]
    public void Tools_show_the_reason_when_faults_or_writes_are_not_allowed()
    {
        var tools =
            RenderTools(
                GetLatestContext(NodeCSelection with { Key = Key.Of("cart:alice") }) with
                {
                    FaultsDisabledReason =
                        "No faults here.",
                    ProcessControlDisabledReason = "No lives here.",
                    WritesDisabledReason = "Type its name first."
                });
        Assert.Equal("No lives here.", GetDisabledReason(tools, "Crash"));
        Assert.Equal("No faults here.", GetDisabledReason(tools, NodeToolText.Isolate));
        Assert.Equal("No faults here.", GetDisabledReason(tools, "Cut"));
        Assert.Equal("Type its name first.", GetDisabledReason(tools, "Put"));
        Assert.False(FindButton(tools, "Get").HasAttribute("disabled"));
    }

    [Fact]
    public void Tools_not_allowed_in_a_lesson_step_are_disabled_with_a_reason()
    {
        var heal = LessonFiles.Load("always-writeable").Steps.OfType<LessonStep.Do>().First() with { Allow = [ActKind.Restart, ActKind.Get] };
        var tools =
            BunitContext.Render<CascadingValue<LessonActionGate?>>(
                with =>
                    with.Add(it => it.Value, LessonActionGate.ForStep(heal)).AddChildContent<NodeToolbar>(inner => inner
            .Add(it => it.Context, GetLatestContext(NodeCSelection with { Key = Key.Of("cart:alice") }) with { HasTools = true }))).FindComponent<NodeToolbar>();

        foreach (var name in (string[])["Crash", "Pause", NodeToolText.Isolate, "Cut", "Slow, +100 ms", "Put"])
        {
            Assert.Equal(TextTemplate.Format(ActionGateText.NotInThisStep, $"{ActionGateText.ActionRestart}, {ActionGateText.ActionGet}"), GetDisabledReason(tools, name));
        }

        Assert.Equal(TextTemplate.Format(FaultText.IsUp, C), GetDisabledReason(tools, "Restart"));
        Assert.False(FindButton(tools, "Get").HasAttribute("disabled"));
    }

    [Theory]
    [InlineData("missed")] // This step allows no actions.
    [InlineData("even-out")] // This step allows only a repair.
    public void The_toolbar_is_hidden_in_a_lesson_step_that_allows_none_of_its_tools(string id)
    {
        var step = LessonFiles.Load("merkle-trees").Steps.First(one => one.Id == id);
        var tools =
            BunitContext.Render<CascadingValue<LessonActionGate?>>(
                with =>
                    with.Add(it => it.Value, LessonActionGate.ForStep(step)).AddChildContent<NodeToolbar>(inner => inner
            .Add(it => it.Context, GetLatestContext(NodeCSelection) with { HasTools = true })));
        Assert.Empty(tools.FindAll(".node-tools"));
    }

    [Fact]
    public async Task A_put_uses_the_context_of_the_previous_get()
    {
        var memory = new CausalContextCache();
        var context = new CausalContext(VectorClock.Empty, null);
        Host.RequestHandler = request => Task.FromResult<ClientResponse?>(null);
        var tools = RenderTools(GetLatestContext(NodeCSelection with { Key = Key.Of("cart:alice") }) with { Contexts = memory });
        Assert.Equal("cart:alice", tools.FindAll("input")[0].GetAttribute("value"));
        await FindButton(tools, "Get").ClickAsync(new());
        memory.RecordResponse(Key.Of("cart:alice"), new ClientResponse.NothingToDelete(new OperationId(C, 1), C, Participation.None, context));
        tools.FindAll("input")[1].Input("tea");
        await tools.Find("form").SubmitAsync();

        Assert.Equal([C, C], Host.Requests.Select(request => request.Via!.Value));
        Assert.IsType<ClientRequest.Get>(Host.Requests[0].Request);
        var put = Assert.IsType<ClientRequest.Put>(Host.Requests[1].Request);
        Assert.Equal(Key.Of("cart:alice"), put.Key);
        Assert.Same(context, put.Context);
    }

    [Theory]
    [InlineData("C", 1)]
    [InlineData("D", 0)]
    public async Task A_late_response_is_shown_only_for_its_node(string node, int expected)
    {
        var response = new TaskCompletionSource<ClientResponse?>();
        Host.RequestHandler = _ => response.Task;
        var tools = RenderTools(GetLatestContext(NodeCSelection with { Key = Key.Of("cart") }));
        var get = FindButton(tools, "Get").ClickAsync(new());
        await tools.Find("form [aria-disabled=true]:not([disabled])").ClickAsync(new());
        Assert.Single(Host.Requests);

        var next = GetLatestContext(new Selection { Node = new NodeId(node), Key = Key.Of("cart") });
        tools.Render(with => with.Add(it => it.Context, next with { HasTools = true }));
        response.SetResult(null);
        await get;

        Assert.Equal(expected, tools.FindAll(".answer-line").Count);
    }

    [Fact]
    public void Get_is_disabled_with_a_reason_when_no_key_is_entered() =>
        Assert.Equal(NodeToolText.NoKey, GetDisabledReason(RenderTools(GetLatestContext(NodeCSelection)), "Get"));

    private static string? GetDisabledReason(IRenderedComponent<NodeToolbar> tools, string name)
    {
        var button = FindButton(tools, name);
        Assert.True(button.HasAttribute("disabled"), name);
        return button.GetAttribute("title");
    }

    private static IElement FindButton(IRenderedComponent<NodeToolbar> tools, string name) => tools.FindAll(".tool-button").Single(button => button.TextContent.Trim() == name);

    private IRenderedComponent<NodeToolbar> RenderTools(ViewContext context) =>
        BunitContext.Render<NodeToolbar>(with => with.Add(it => it.Context, context with { HasTools = true }));
}
