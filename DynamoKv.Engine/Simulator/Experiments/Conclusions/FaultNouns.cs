using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Refers to an experiment's faults and their periods in a sentence.</summary>
/// <param name="Noun">A name such as "the partition".</param>
internal sealed record FaultNouns(string Noun, string During, string After)
{
    public static FaultNouns Create(ImpactTable table)
    {
        var files = table.Rows.Select(row => row.Cell.File).ToList();
        var faults = files.SelectMany(file => file.Faults).ToList();
        var noun = files.Exists(file => file.Faults.Length > 1 || !file.ManualActions.IsEmpty) ? "the faults"
            : faults.Select(GetNoun).Distinct().ToList() is [var only] ? only
            : "the fault";

        // The shared period is longer than some rows' own faults.
        var periods = table.Rows.Select(row => row.During).DistinctBy(period => (period?.From, period?.Until)).ToList();
        if (files.Exists(file => file.SharedFaultPeriod is not null) && periods is [{ } during])
        {
            var (from, until) = (FormatTime(during.From), FormatTime(during.Until));
            return new(noun, $"between {from} and {until}", $"after {noun}");
        }

        var isInstant = faults.Count > 0 && faults.TrueForAll(fault => !fault.What.HasDuration);
        return new(noun, isInstant ? $"following {noun}" : $"during {noun}", $"after {noun}");
    }

    public string GetTime(RunPeriod period) => period == RunPeriod.After ? After : During;

    private static string FormatTime(double seconds) => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.###} s");

    private static string GetNoun(PlannedFault fault) => fault.What switch
    {
        _ when fault.Start is FaultStart.Every => "the faults",
        PlannedAction.Crash { Loss: not CrashLoss.Disk } when fault.InTurn is not null => "the rolling restart",
        PlannedAction.Crash => "the outage",
        PlannedAction.Pause => "the pause",
        PlannedAction.Partition or PlannedAction.ShapedPartition => "the partition",
        PlannedAction.SlowNode or PlannedAction.SlowDisk => "the slowdown",
        PlannedAction.Clock => "the clock skew",
        PlannedAction.Leave => "the departure",
        PlannedAction.Do { Action: JoinAction } => "the join",
        _ => "the fault",
    };
}
