using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

/// <summary>Performs faults and commands as a student would, in the picture and with the step's controls.</summary>
internal sealed class StudentClusterControls(LessonPageDriver driver)
{
    private ILocator Picture => driver.Page.Locator(".lesson-stage");

    public Task PerformAsync(ScenarioAction action) => action switch
    {
        CrashAction crash => ClickNodeButtonAsync(crash.Node, GetCrashButtonName(crash.Loss)),
        RestartAction restart => ClickNodeButtonAsync(restart.Node, FaultText.Restart),
        PauseAction pause => ClickNodeButtonAsync(pause.Node, FaultText.Pause),
        ResumeAction resume => ClickNodeButtonAsync(resume.Node, FaultText.Resume),
        PartitionAction partition => PartitionAsync(partition),
        // The page assigns its own fault names, so the student heals the last fault in the list.
        HealAction => driver.ActAsync(driver.Tools.Locator(".active-fault button").Last),
        StartNodeAction => Task.CompletedTask, // The join form starts the node later.
        CommandAction { Command: var command } commandAction => PerformAsync(commandAction.Node, command),
        _ => throw new NotSupportedException($"The lesson page does not support this action: {action.ToScenarioLine()}"),
    };

    private Task PerformAsync(NodeId node, NodeCommand command) => command switch
    {
        NodeCommand.StageJoin join => StageJoinAsync(join),
        NodeCommand.CommitPlan => driver.ActAsync(driver.GetButton(MembershipText.Commit)),
        NodeCommand.Compare compare => CompareAsync(node, compare.Target, isDryRun: true),
        NodeCommand.ExchangeWith exchange => CompareAsync(node, exchange.Target, exchange.IsDryRun),
        NodeCommand.DeliverHints => driver.ActAsync(driver.Tools.GetByText(MembershipText.HintsDeliver).First),
        _ => throw new NotSupportedException($"The lesson page does not support this command: {command}"),
    };

    private static string GetCrashButtonName(CrashLoss loss) => loss switch
    {
        CrashLoss.Memory => FaultText.Crash,
        CrashLoss.Unsynced => FaultText.CrashUnsynced,
        _ => FaultText.CrashDisk,
    };

    private ILocator GetNode(NodeId node) => Picture.Locator($"svg.ring .node:has(.badge-name:text-is('{node}'))");

    private async Task ClickNodeButtonAsync(NodeId node, string name)
    {
        await GetNode(node).PressAsync("Enter");
        await Expect(Picture.GetByText(TextTemplate.Format(FaultText.SelectedNode, node), new() { Exact = true })).ToBeVisibleAsync();
        await driver.ActAsync(HomePageDriver.GetButton(Picture.Locator(".lesson-views"), name));
    }

    private async Task PartitionAsync(PartitionAction partition)
    {
        Assert.Equal(2, partition.Groups.Length);
        foreach (var node in partition.Groups.MinBy(group => group.Length))
        {
            await GetField(TextTemplate.Format(FaultText.PartitionSide, node)).CheckAsync();
        }

        await driver.ActAsync(driver.GetButton(FaultText.PartitionButton));
    }

    private async Task StageJoinAsync(NodeCommand.StageJoin join)
    {
        await GetField(MembershipText.JoinName).FillAsync(join.Node.Value);
        await GetField(MembershipText.JoinTokens).FillAsync($"{join.Tokens}");
        await driver.ActAsync(driver.GetButton(MembershipText.PlanJoin));
        await Expect(GetNode(join.Node)).ToBeVisibleAsync();
    }

    private async Task CompareAsync(NodeId source, NodeId target, bool isDryRun)
    {
        await driver.GetDropDown(MembershipText.CompareSource).SelectOptionAsync(source.Value);
        await driver.GetDropDown(MembershipText.CompareTarget).SelectOptionAsync(target.Value);
        await driver.ActAsync(driver.GetButton(isDryRun ? MerkleText.Preview : MerkleText.Repair));
    }

    private ILocator GetField(string label) => driver.Tools.GetByLabel(label, new LocatorGetByLabelOptions { Exact = true });
}
