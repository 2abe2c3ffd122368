using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Reads and changes the time that a fault takes. A rolling fault lasts until its last node is back.</summary>
internal static class FaultTiming
{
    public static (TimeSpan Start, TimeSpan End) GetTimes(PlannedFault fault, ScenarioFile file) => fault switch
    {
        { Start: FaultStart.At at } when FaultPhrases.IsInstant(fault) => (at.Time.SinceStart, at.Time.SinceStart),
        { Start: FaultStart.At at, For: not null } =>
            (at.Time.SinceStart, at.Time.SinceStart + RollingFaults.GetLength(fault, file)),
        { Start: FaultStart.At at } => (at.Time.SinceStart, file.Until),
        { Start: FaultStart.Every every } => (every.From.SinceStart, every.To.SinceStart),
        _ => (TimeSpan.Zero, file.Until),
    };

    /// <summary>Moves a fault. A rolling fault keeps the ratio of its downtime to the time between nodes.</summary>
    public static PlannedFault SetTimes(PlannedFault fault, ScenarioFile file, TimeSpan start, TimeSpan end)
    {
        var moved = fault with { Start = new FaultStart.At(Instant.After(start)) };
        return fault is { For: not null, InTurn: not null }
            ? RollingFaults.Scale(moved, file, end - start)
            : moved with { For = end > start ? end - start : null };
    }
}
