using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Describes a planned fault on its bar, and as the start of a sentence about its effect.</summary>
/// <param name="Label">What happens, such as "C crashes".</param>
/// <param name="During">The clause for the time of the fault, such as "While C is down".</param>
/// <param name="After">The clause for the time after it, such as "After C returns".</param>
internal sealed record FaultPhrases(string Label, string During, string After)
{
    public static FaultPhrases Several { get; } = new("", FaultLaneText.DuringFaults, FaultLaneText.AfterFaults);

    public static bool IsInstant(PlannedFault fault) =>
        fault.What is PlannedAction.Leave or PlannedAction.BitFlip or PlannedAction.Do { Action: JoinAction };

    public static string FormatDuration(TimeSpan duration) => duration >= TimeSpan.FromSeconds(1) || duration == TimeSpan.Zero
        ? TextTemplate.Format("{0:0.###} s", duration.TotalSeconds)
        : ValueWords.SpaceUnit(ScenarioValueFormatter.FormatDuration(duration));

    /// <summary>Returns the label, or only the kind of fault if the file's sweep varies what the fault does.</summary>
    public static string GetLabel(PlannedFault fault, ScenarioFile file) =>
        file.Sweep.Any(axis => axis.Path.Split('.') is ["faults", var id, not ("at" or "for"), ..] && id == fault.Id)
            ? TextTemplate.Format(FaultLaneText.Varied, fault.What switch
            {
                PlannedAction.Crash => FaultLaneText.AddCrash,
                PlannedAction.SlowNode => FaultLaneText.AddSlowNode,
                PlannedAction.Clock => FaultLaneText.AddClockSkew,
                PlannedAction.Link => FaultLaneText.BadLinks,
                _ => fault.Id,
            })
            : Describe(fault).Label;

    public static FaultPhrases Describe(PlannedFault fault) => fault.What switch
    {
        PlannedAction.Crash { Node: NodeSelector.Several { Parts.Length: > 1 } } crash =>
            Create(crash.Node, FaultLaneText.NodesCrash, FaultLaneText.WhileNodesDown, FaultLaneText.AfterNodesReturn),
        PlannedAction.Crash { Loss: CrashLoss.Disk } crash =>
            Create(crash.Node, FaultLaneText.LosesItsDisk, FaultLaneText.WhileDown, FaultLaneText.AfterEmptyReturn),
        PlannedAction.Crash crash => Create(crash.Node, FaultLaneText.Crashes, FaultLaneText.WhileDown, FaultLaneText.AfterReturn),
        PlannedAction.Pause pause => Create(pause.Node, FaultLaneText.Pauses, FaultLaneText.WhilePaused, FaultLaneText.AfterResume),
        PlannedAction.SlowNode slow => Create(
            slow.Node, slow.Times is null ? FaultLaneText.IsSlow : FaultLaneText.IsTimesSlower, FaultLaneText.WhileSlow,
            FaultLaneText.AfterSlow, slow.Times),
        PlannedAction.Clock clock => Create(
            clock.Node, clock.Offset < TimeSpan.Zero ? FaultLaneText.ClockBehind : clock.Offset > TimeSpan.Zero ? FaultLaneText.ClockAhead : FaultLaneText.ClockDrifts,
            FaultLaneText.WhileClockWrong, FaultLaneText.AfterClock, FormatDuration(clock.Offset.Duration())),
        PlannedAction.Leave leave => Create(leave.Node, FaultLaneText.Leaves, Several.During, FaultLaneText.AfterLeave),
        PlannedAction.Do { Action: JoinAction join } =>
            Create(NodeSelector.Named(join.Node), FaultLaneText.Joins, Several.During, FaultLaneText.AfterJoin),
        PlannedAction.Partition partition => new(
            string.Join(" | ", partition.Groups.Select(group => string.Join(' ', GetNames(group)))),
            FaultLaneText.DuringPartition, FaultLaneText.AfterPartition),
        PlannedAction.ShapedPartition => new(FaultLaneText.AddPartition, FaultLaneText.DuringPartition, FaultLaneText.AfterPartition),
        PlannedAction.Link link => new(
            link is { Loss: > 0, Delay.IsZero: true } ? TextTemplate.Format(FaultLaneText.LinkLoss, link.Loss)
            : link.Loss == 0 && !link.Delay.IsZero ? FaultLaneText.AddSlowLinks : FaultLaneText.BadLinks,
            FaultLaneText.WhileLinksBad, FaultLaneText.AfterLinks),
        _ => new(fault.Id, FaultLaneText.DuringFault, FaultLaneText.AfterFault),
    };

    private static FaultPhrases Create(NodeSelector target, string label, string during, string after, object? detail = null)
    {
        var names = GetNames(target);
        var name = names.Length < 2 ? string.Concat(names)
            : TextTemplate.Format(FaultLaneText.ListAnd, string.Join(", ", names[..^1]), names[^1]);
        return new(
            TextTemplate.Format(label, target is NodeSelector.All ? ValueWords.Capitalize(name) : name, detail),
            TextTemplate.Format(during, name), TextTemplate.Format(after, name));
    }

    private static string[] GetNames(NodeSelector selector) => selector switch
    {
        NodeSelector.Several several => [.. several.Parts.SelectMany(GetNames)],
        NodeSelector.All => [FaultLaneText.EveryNode],
        _ => [selector.ToString()],
    };
}
