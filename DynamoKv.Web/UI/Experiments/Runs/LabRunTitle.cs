using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>Names a run by its faults and the changes that took effect.</summary>
internal static class LabRunTitle
{
    private const int MaxChanges = 3;
    private const int MaxNamedSideSize = 5;

    /// <param name="file">The run's scenario, including the user's actions.</param>
    /// <param name="members">The members that the run has reached, or null if they are unknown.</param>
    /// <param name="quorum">The N, R and W that the run has reached.</param>
    public static string Create(ScenarioFile file, IReadOnlyList<NodeId>? members, Quorum? quorum)
    {
        var faults = file.Faults.Concat(GetUserActions(file).SelectMany(GetFaults)).Where(fault => !IsRequest(fault));
        var changes = (members is null ? [] : DescribeChanges(file, members, quorum))
            .Concat(faults.Select(DescribeFault)).Distinct().ToArray();
        var title = changes.Length == 0 ? RunsText.NoChanges : string.Join(" · ", changes.Take(MaxChanges));
        return changes.Length > MaxChanges
            ? TextTemplate.Format(RunsText.MoreChanges, title, changes.Length - MaxChanges)
            : title;
    }

    /// <summary>Describes the cluster that the run has reached, or its first one if the members are unknown.</summary>
    public static string DescribeSettings(ScenarioFile file, IReadOnlyList<NodeId>? members, Quorum? quorum)
    {
        var (options, count) = (file.Cluster.Node, members?.Count ?? file.Cluster.Nodes.Length);
        var settings = string.Join(
            ", ",
            count == 1 ? RunsText.OneNode : TextTemplate.Format(CompareText.LabelNodes, count),
            RunListItem.FormatQuorum(quorum ?? options.Quorum),
            options.Handoff is { IsSloppy: true } ? CompareText.LabelSloppy : CompareText.LabelStrict);
        settings = members is null ? TextTemplate.Format(RunsText.StartedWith, settings) : settings;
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

    // A run also records the requests that the cluster rejected, so a change is read from its result.
    private static IEnumerable<string> DescribeChanges(ScenarioFile file, IReadOnlyList<NodeId> members, Quorum? quorum)
    {
        var founders = file.Cluster.Members.Select(member => member.Id).ToArray();
        var changes = members.Except(founders).Select(node => TextTemplate.Format(RunsText.Joined, node))
            .Concat(founders.Except(members).Select(node => TextTemplate.Format(RunsText.Left, node)));
        var first = file.Cluster.Node.Quorum;
        return quorum is { } latest && (latest.N, latest.R, latest.W) != (first.N, first.R, first.W)
            ? changes.Append(TextTemplate.Format(RunsText.QuorumChanged, RunListItem.FormatQuorum(latest)))
            : changes;
    }

    private static IEnumerable<PlannedFault> GetFaults(ScenarioAction action) => action is PlanFaultAction planned
        ? [planned.Fault]
        : ManualFaultReader.Convert(action).Select(what => new PlannedFault("", new FaultStart.Now(), what));

    private static bool IsRequest(PlannedFault fault) =>
        fault.What is PlannedAction.Leave or PlannedAction.Do { Action: JoinAction or LeaveAction or CommandAction };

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
