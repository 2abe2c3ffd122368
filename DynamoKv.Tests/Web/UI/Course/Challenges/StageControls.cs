using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Lessons.Acts;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Course.Challenges;

/// <summary>Makes moves with the controls of a lesson or a challenge. Fails if a control is not offered.</summary>
internal sealed class StageControls(IRenderedComponent<IComponent> page)
{
    public void Click(string name, string within = "") => Use($"{within} button", name, button => button.Click());

    public void Choose(string label, string value) => Use("label > span", label, span =>
    {
        var select = span.NextElementSibling!;
        Assert.NotNull(select.QuerySelector($"option[value='{value}']:not([disabled])"));
        select.Change(value);
    });

    public void Send(LessonAct.Ask request)
    {
        page.Interact(it => it.Find("#request-key").Input(request.Key.Text));
        if (request.Kind == OperationKind.Put)
        {
            page.Interact(it => it.Find("#request-value").Input(request.Value));
        }

        if (request.Via is not null || Has("label > span", RequestText.Via))
        {
            Choose(RequestText.Via, request.Via?.Value ?? "");
        }

        Assert.Equal(RequestOptions.None, request.Options with { Read = null, Write = null });
        ChooseQuorum(RequestText.Read, request.Options.Read);
        ChooseQuorum(RequestText.Write, request.Options.Write);
        if (!request.HasContext && !Has(".context .tool-text", RequestText.ContextNone))
        {
            Click(RequestText.Forget);
        }

        Click(request.Kind switch
        {
            OperationKind.Get => RequestText.Get,
            OperationKind.Put => RequestText.Put,
            _ => RequestText.Delete,
        });
    }

    public void Apply(ScenarioAction action)
    {
        switch (action)
        {
            case CrashAction { Loss: CrashLoss.Memory } crash:
                ClickInMenu(crash.Node, FaultText.Crash);
                break;
            case CrashAction crash:
                ClickInMenu(crash.Node, crash.Loss == CrashLoss.Disk ? FaultText.CrashDisk : FaultText.CrashUnsynced);
                break;
            case RestartAction restart:
                ClickInMenu(restart.Node, FaultText.Restart);
                break;
            case PauseAction pause:
                ClickInMenu(pause.Node, FaultText.Pause);
                break;
            case ResumeAction resume:
                ClickInMenu(resume.Node, FaultText.Resume);
                break;
            case PartitionAction { Groups: [var side, var rest] }:
                Assert.Equal(page.FindAll("label.tick").Count, side.Length + rest.Length);
                side.ToList().ForEach(node => Use("label.tick", node.Value, label => label.Children[0].Change(true)));
                Click(FaultText.PartitionButton);
                break;
            case CutAction { Receivers: [var target] } cut:
                Select(cut.Sender);
                Click(target.Value, ".challenge-cuts");
                break;
            case HealAction:
                // The page assigns its own fault names.
                page.Interact(it => it.FindAll(".active-fault button")[^1].Click());
                break;
            case StartNodeAction:
                break; // The join form starts the node.
            case CommandAction command:
                Send(command.Node, command.Command);
                break;
            default:
                Assert.Fail($"No control makes this move: {action.ToScenarioLine()}");
                break;
        }
    }

    private void Send(NodeId node, NodeCommand command)
    {
        if (command is NodeCommand.Compare or NodeCommand.ExchangeWith)
        {
            Choose(MembershipText.CompareSource, node.Value);
        }

        Click(command switch
        {
            NodeCommand.StageJoin => MembershipText.PlanJoin,
            NodeCommand.CommitPlan => MembershipText.Commit,
            NodeCommand.Compare or NodeCommand.ExchangeWith { IsDryRun: true } => MerkleText.Preview,
            NodeCommand.ExchangeWith => MerkleText.Repair,
            NodeCommand.DeliverHints => MembershipText.HintsDeliver,
            _ => throw new NotSupportedException($"No control sends this command: {command}"),
        });
    }

    private void ChooseQuorum(string label, int? size)
    {
        if (size is not null)
        {
            Choose(label, $"{size}");
        }
    }

    private void Select(NodeId node) => Use(".badge-name", node.Value, letter => letter.Closest(".node")!.Click());

    private void ClickInMenu(NodeId node, string name)
    {
        Select(node);
        Click(name, ".node-menu");
    }

    private bool Has(string selector, string text) => page.FindAll(selector).Any(one => one.TextContent.Trim() == text);

    private void Use(string selector, string text, Action<IElement> use) => page.Interact(it =>
    {
        var control = it.FindAll(selector).FirstOrDefault(one => one.TextContent.Trim() == text);
        Assert.True(control is not null && !control.HasAttribute("disabled"), $"The page does not offer '{text}'.");
        use(control);
    });
}
