using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Latencies;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Describes a scenario's faults in sentences, such as "From 10 s to 20 s: C crashes."</summary>
internal static class ReportFaults
{
    /// <summary>Returns one sentence per fault. A fault that differs between the rows names its rows.</summary>
    public static IEnumerable<string> Describe(ReportSection section)
    {
        var names = section.ListRowNames();
        return
            from row in section.Cells.Index()
            from sentence in Describe(row.Item.File).Distinct()
            group names[row.Index] by sentence into rows
            select rows.Count() == names.Length ? $"{rows.Key}." : $"{rows.Key} ({string.Join("; ", rows)}).";
    }

    private static IEnumerable<string> Describe(ScenarioFile file)
    {
        foreach (var fault in file.Faults)
        {
            yield return $"{DescribeTime(fault, file)}: {DescribeAction(fault)}{DescribeDuration(fault)}";
        }

        if (!file.ManualActions.IsEmpty)
        {
            yield return $"The scenario lists {CountedNoun.Format(file.ManualActions.Length, "action")} under by_hand";
        }
    }

    private static string DescribeTime(PlannedFault fault, ScenarioFile file)
    {
        var times = FaultTiming.GetTimes(fault, file);
        var (start, end) = (FaultPhrases.FormatDuration(times.Start), FaultPhrases.FormatDuration(times.End));
        return fault switch
        {
            { Start: FaultStart.On trigger } => $"After the event {trigger.Event.Kind}",
            { Start: FaultStart.Every } => $"Repeatedly between {start} and {end}",
            { For: null } => $"At {start}",
            _ => $"From {start} to {end}",
        };
    }

    private static string DescribeDuration(PlannedFault fault) => fault switch
    {
        { InTurn: not null, For: { } each } => $", one node at a time for {FaultPhrases.FormatDuration(each)} each",
        { InTurn: not null } => ", one node at a time",
        { Start: not FaultStart.At, For: { } duration } => $" for {FaultPhrases.FormatDuration(duration)}",
        _ => "",
    };

    // The label of a fault's bar is too short for these faults, or is only the fault's ID.
    private static string DescribeAction(PlannedFault fault) => fault.What switch
    {
        PlannedAction.Partition => $"The network is partitioned into {FaultPhrases.Describe(fault)}",
        PlannedAction.ShapedPartition partition =>
            $"The network is partitioned in the shape '{PartitionShapes.NameOf(partition.Shape)}'",
        PlannedAction.Cut cut => $"Messages from {Name(cut.From)} to {Name(cut.To)} are dropped",
        PlannedAction.Link link => DescribeLink(link),
        PlannedAction.Clock clock when clock.Offset != TimeSpan.Zero => $"The clock of {FaultPhrases.Describe(fault)}",
        PlannedAction.SlowDisk disk => $"The disk of {Name(disk.Node)} is slow",
        PlannedAction.FullDisk disk => $"The disk of {Name(disk.Node)} is full",
        PlannedAction.FailCommit disk => $"The disk of {Name(disk.Node)} fails a commit",
        PlannedAction.BitFlip disk => $"The disk of {Name(disk.Node)} corrupts {CountedNoun.Format(disk.Rows, "row")}",
        PlannedAction.Rollback disk => $"The disk of {Name(disk.Node)} is copied, and then restored from that copy",
        _ => FaultPhrases.Describe(fault),
    };

    private static string DescribeLink(PlannedAction.Link link)
    {
        var delay = link.Delay is ConstantLatency constant ? FaultPhrases.FormatDuration(constant.Value) : "random";
        string?[] effects =
        [
            link.Bandwidth is { } rate ? $"a bandwidth of {ByteRateText.Format(rate)}" : null,
            link.Delay.IsZero ? null : $"{delay} delay",
            link.Loss > 0 ? TextTemplate.Format(FaultLaneText.LinkLoss, link.Loss) : null,
            link.Duplicate > 0 ? TextTemplate.Format("{0:0.###%} duplicates", link.Duplicate) : null,
        ];
        var effect = string.Join(" and ", effects.OfType<string>().DefaultIfEmpty("no added delay or loss"));
        return $"Links from {Name(link.From)} to {Name(link.To)} have {effect}";
    }

    private static string Name(NodeSelector? nodes) =>
        nodes is null ? FaultLaneText.EveryNode : NodeWords.Describe(nodes);
}
