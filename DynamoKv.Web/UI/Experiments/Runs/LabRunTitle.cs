using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>Names a run by its faults and the changes that were requested.</summary>
internal static class LabRunTitle
{
    private const int MaxChanges = 3;
    private const int MaxNamedSideSize = 5;

    /// <param name="file">The run's scenario, including the user's actions.</param>
    public static string Create(ScenarioFile file)
    {
        var changes = file.Faults.Select(DescribeFault)
            .Concat(GetUserActions(file).SelectMany(DescribeAction)).Distinct().ToArray();
        var title = changes.Length == 0 ? RunsText.NoChanges : string.Join(" · ", changes.Take(MaxChanges));
        return changes.Length > MaxChanges
            ? TextTemplate.Format(RunsText.MoreChanges, title, changes.Length - MaxChanges)
            : title;
    }

    public static string DescribeSettings(ScenarioFile file)
    {
        var options = file.Cluster.Node;
        var settings = string.Join(
            ", ",
            file.Cluster.Nodes.Length == 1
                ? RunsText.OneNode
                : TextTemplate.Format(CompareText.LabelNodes, file.Cluster.Nodes.Length),
            RunListItem.FormatQuorum(options.Quorum),
            options.Handoff is { IsSloppy: true } ? CompareText.LabelSloppy : CompareText.LabelStrict);
        return file.Cluster.Profile == ProtocolProfile.Production
            ? $"{settings}, {ScenarioAssumptions.NameProtocol(file.Cluster)}"
            : settings;
    }

    // The default run starts with a scripted crash, which does not tell runs apart.
    private static IEnumerable<ScenarioAction> GetUserActions(ScenarioFile file)
    {
        var script = file.Name == CartsScenario.Name
            ? CartsScenario.CreateLinkBase(file.Seed, file.Cluster.Node.Quorum, file.Cluster.Nodes.Length).ManualActions
            : [];
        return file.ManualActions
            .Where(line => !script.Any(scripted => scripted.At == line.At && scripted.Action == line.Action))
            .Select(line => line.Action);
    }

    // A run also records the commands that the cluster refused, so a command is described only as a request.
    private static IEnumerable<string> DescribeAction(ScenarioAction action) => action switch
    {
        CommandAction { Command: NodeCommand.StageQuorum change } =>
            [TextTemplate.Format(RunsText.QuorumRequested, RunListItem.FormatQuorum(change.Quorum))],
        CommandAction { Command: NodeCommand.StageJoin join } =>
            [TextTemplate.Format(RunsText.JoinRequested, join.Node)],
        CommandAction { Command: NodeCommand.StageLeave leave } =>
            [TextTemplate.Format(RunsText.LeaveRequested, leave.Node)],
        PlanFaultAction planned => [DescribeFault(planned.Fault)],
        _ => ManualFaultReader.Convert(action)
            .Select(what => DescribeFault(new PlannedFault("", new FaultStart.Now(), what))),
    };

    private static string DescribeFault(PlannedFault fault) => fault.What switch
    {
        PlannedAction.Partition partition when partition.Groups.Any(IsLargeSide) => FaultLaneText.AddPartition,
        PlannedAction.Partition => $"{FaultLaneText.AddPartition} {FaultPhrases.Describe(fault)}",
        PlannedAction.Cut => RunsText.CutLinks,
        PlannedAction.SlowDisk or PlannedAction.FullDisk or PlannedAction.FailCommit or PlannedAction.BitFlip =>
            TextTemplate.Format(RunsText.DiskFault, fault.What.Selectors[0]),
        _ => FaultPhrases.Describe(fault),
    };

    private static bool IsLargeSide(NodeSelector side) =>
        side is NodeSelector.Several { Parts.Length: > MaxNamedSideSize };
}
