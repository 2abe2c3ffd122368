using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Reads and changes the time that a fault takes. A rolling fault lasts until its last node is back.</summary>
internal static class FaultTiming
{
    public static (TimeSpan Start, TimeSpan End) GetTimes(PlannedFault fault, ScenarioFile file) => fault switch
    {
        { Start: FaultStart.At at } when FaultPhrases.IsInstant(fault) => (at.Time.SinceStart, at.Time.SinceStart),
        { Start: FaultStart.At at, For: not null } => (at.Time.SinceStart, at.Time.SinceStart + GetLength(fault, file)),
        { Start: FaultStart.At at } => (at.Time.SinceStart, file.Until),
        { Start: FaultStart.Every every } => (every.From.SinceStart, every.To.SinceStart),
        _ => (TimeSpan.Zero, file.Until),
    };

    /// <summary>Moves a fault. A rolling fault keeps the ratio of its downtime to the time between nodes.</summary>
    public static PlannedFault SetTimes(PlannedFault fault, ScenarioFile file, TimeSpan start, TimeSpan end)
    {
        var moved = fault with { Start = new FaultStart.At(Instant.After(start)) };
        if (fault is not { For: { } downtime, InTurn: { } gap })
        {
            return moved with { For = end > start ? end - start : null };
        }

        var factor = (end - start) / GetLength(fault, file);
        return moved with { For = Scale(downtime), InTurn = Scale(gap) };

        TimeSpan Scale(TimeSpan time) => TimeSpan.FromMilliseconds(Math.Floor(time.TotalMilliseconds * factor));
    }

    /// <summary>Keeps a rolling fault's previous end if it would not finish in a resized cluster.</summary>
    public static PlannedFault Refit(PlannedFault fault, ScenarioFile before, ScenarioFile after)
    {
        var (start, end) = GetTimes(fault, before);
        var overruns = end <= before.Until && GetTimes(fault, after).End > after.Until;
        return overruns ? SetTimes(fault, after, start, end) : fault;
    }

    private static TimeSpan GetLength(PlannedFault fault, ScenarioFile file)
    {
        var nodes = fault.What.Selectors is [var target, ..] ? file.Cluster.CountSelected(target) : 1;
        return fault.GetStartDelay(Math.Max(0, nodes - 1)) + fault.For.GetValueOrDefault();
    }
}
