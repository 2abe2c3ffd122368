using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Measures and scales a fault that affects its nodes in turn.</summary>
internal static class RollingFaults
{
    /// <summary>Returns the time from the start of a fault until its last node is back.</summary>
    public static TimeSpan GetLength(PlannedFault fault, ScenarioFile file)
    {
        var nodes = fault.What.Selectors is [var target, ..] ? file.Cluster.CountSelected(target) : 1;
        return fault.GetStartDelay(Math.Max(0, nodes - 1)) + fault.For.GetValueOrDefault();
    }

    /// <summary>Changes a fault's length, and keeps the ratio of its downtime to the time between nodes.</summary>
    public static PlannedFault Scale(PlannedFault fault, ScenarioFile file, TimeSpan length)
    {
        var factor = length / GetLength(fault, file);
        return fault with { For = Multiply(fault.For), InTurn = Multiply(fault.InTurn) };

        TimeSpan Multiply(TimeSpan? time) =>
            TimeSpan.FromMilliseconds(Math.Floor(time.GetValueOrDefault().TotalMilliseconds * factor));
    }

    /// <summary>Keeps a rolling fault's previous end if it would not finish in a resized cluster.</summary>
    public static PlannedFault Refit(PlannedFault fault, ScenarioFile before, ScenarioFile after)
    {
        if (fault is not { Start: FaultStart.At start, For: not null, InTurn: not null })
        {
            return fault;
        }

        var (length, timeLeft) = (GetLength(fault, before), before.Until - start.Time.SinceStart);
        return length <= timeLeft && GetLength(fault, after) > timeLeft ? Scale(fault, after, length) : fault;
    }
}
