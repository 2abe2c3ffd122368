using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Describes a planned fault on its bar, such as "C crashes".</summary>
internal static class FaultPhrases
{
    public static bool IsInstant(PlannedFault fault) =>
        fault.What is PlannedAction.Leave or PlannedAction.BitFlip or PlannedAction.Do { Action: JoinAction }
        || ForgetFault.Read(fault.What) is not null;

    public static bool IsRollingRestart(PlannedFault fault) => fault is
    {
        InTurn: not null, For: not null, What: PlannedAction.Crash { Node: NodeSelector.All, Loss: not CrashLoss.Disk },
    };

    public static string FormatDuration(TimeSpan duration) => duration >= TimeSpan.FromSeconds(1) || duration == TimeSpan.Zero
        ? TextTemplate.Format("{0:0.###} s", duration.TotalSeconds)
        : ValueWords.SpaceUnit(ScenarioValueFormatter.FormatDuration(duration));

    /// <summary>Returns the label, or only the kind of fault if the file's sweep varies what the fault does.</summary>
    public static string GetLabel(PlannedFault fault, ScenarioFile file) =>
        file.Sweep.Any(axis => axis.Path.Split('.') is ["faults", var id, not ("at" or "for" or "in_turn"), ..] && id == fault.Id)
            ? TextTemplate.Format(FaultLaneText.Varied, fault.What switch
            {
                _ when IsRollingRestart(fault) => FaultLaneText.AddRollingRestart,
                PlannedAction.Crash { Loss: CrashLoss.Disk }
                    when file.Sweep.All(axis => axis.Path != $"faults.{fault.Id}.crash.lose") => FaultLaneText.AddLostDisk,
                PlannedAction.Crash => FaultLaneText.AddCrash,
                PlannedAction.SlowNode => FaultLaneText.AddSlowNode,
                PlannedAction.SlowDisk => FaultLaneText.SlowDisk,
                PlannedAction.FullDisk => FaultLaneText.FullDisk,
                PlannedAction.Clock => FaultLaneText.AddClockSkew,
                PlannedAction.Link => FaultLaneText.BadLinks,
                _ => fault.Id,
            })
            : Describe(fault);

    public static string Describe(PlannedFault fault) => fault.What switch
    {
        _ when IsRollingRestart(fault) => FaultLaneText.AddRollingRestart,
        PlannedAction.Crash crash => Create(crash.Node, GetCrashLabel(crash)),
        PlannedAction.Pause pause =>
            Create(pause.Node, NodeWords.IsPlural(pause.Node) ? FaultLaneText.NodesPause : FaultLaneText.Pauses),
        PlannedAction.SlowNode slow => Create(slow.Node, GetSlowLabel(slow), slow.Times),
        PlannedAction.Clock clock => Create(clock.Node, GetClockLabel(clock), FormatDuration(clock.Offset.Duration())),
        PlannedAction.SlowDisk disk => DescribeDisk(FaultLaneText.SlowDiskOn, disk.Node),
        PlannedAction.FullDisk disk => DescribeDisk(FaultLaneText.FullDiskOn, disk.Node),
        PlannedAction.FailCommit disk => DescribeDisk(FaultLaneText.FailedCommitOn, disk.Node),
        PlannedAction.BitFlip disk => DescribeDisk(FaultLaneText.DamagedRowsOn, disk.Node),
        PlannedAction.Leave leave => Create(
            leave.Node, NodeWords.IsPlural(leave.Node) ? FaultLaneText.NodesLeave : FaultLaneText.Leaves),
        PlannedAction.Do { Action: JoinAction join } =>
            Create(NodeSelector.Named(join.Node), FaultLaneText.Joins),
        _ when ForgetFault.Read(fault.What) is { } forget =>
            Create(NodeSelector.Named(forget.Node), FaultLaneText.IsDeclaredLost),
        PlannedAction.Partition partition =>
            string.Join(" | ", partition.Groups.Select(group => string.Join(' ', NodeWords.ListNames(group)))),
        PlannedAction.ShapedPartition => FaultLaneText.AddPartition,
        PlannedAction.Link link =>
            link is { Loss: > 0, Delay.IsZero: true, Bandwidth: null } ? TextTemplate.Format(FaultLaneText.LinkLoss, link.Loss)
            : link is { Loss: 0, Delay.IsZero: true, Bandwidth: { } rate } ? ByteSizeText.FormatRate(rate)
            : link.Loss == 0 && (!link.Delay.IsZero || link.Bandwidth is not null) ? FaultLaneText.AddSlowLinks
            : FaultLaneText.BadLinks,
        _ => fault.Id,
    };

    private static string DescribeDisk(string label, NodeSelector target) =>
        TextTemplate.Format(label, NodeWords.Describe(target));

    private static string GetSlowLabel(PlannedAction.SlowNode slow) => NodeWords.IsPlural(slow.Node)
        ? slow.Times is null ? FaultLaneText.AreSlow : FaultLaneText.AreTimesSlower
        : slow.Times is null ? FaultLaneText.IsSlow : FaultLaneText.IsTimesSlower;

    private static string GetClockLabel(PlannedAction.Clock clock) =>
        (clock.Offset.Ticks, NodeWords.IsPlural(clock.Node)) switch
        {
            ( < 0, var isPlural) => isPlural ? FaultLaneText.AreBehind : FaultLaneText.ClockBehind,
            ( > 0, var isPlural) => isPlural ? FaultLaneText.AreAhead : FaultLaneText.ClockAhead,
            (_, var isPlural) => isPlural ? FaultLaneText.ClocksDrift : FaultLaneText.ClockDrifts,
        };

    private static string GetCrashLabel(PlannedAction.Crash crash) => (crash.Node, crash.Loss) switch
    {
        (_, CrashLoss.Disk) when NodeWords.IsPlural(crash.Node) => FaultLaneText.LoseTheirDisks,
        _ when NodeWords.IsPlural(crash.Node) => FaultLaneText.NodesCrash,
        (NodeSelector.Rack, CrashLoss.Disk) => FaultLaneText.LosesItsDisks,
        (_, CrashLoss.Disk) => FaultLaneText.LosesItsDisk,
        _ => FaultLaneText.Crashes,
    };

    private static string Create(NodeSelector target, string label, object? detail = null)
    {
        var name = NodeWords.Describe(target);
        return TextTemplate.Format(label, target is NodeSelector.All ? ValueWords.Capitalize(name) : name, detail);
    }
}
