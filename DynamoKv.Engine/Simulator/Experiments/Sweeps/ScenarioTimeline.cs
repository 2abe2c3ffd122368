using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Determines which part of a scenario is measured over time.</summary>
internal static class ScenarioTimeline
{
    /// <summary>Returns the grid for the time in which clients and faults are active.</summary>
    public static TimelineGrid CreateGrid(ScenarioFile file)
    {
        var duration = ScenarioRunner.GetDuration(file);
        var active = file.Workload?.Stop is { } stop && stop > file.Until ? stop : file.Until;
        return TimelineGrid.Create(active > TimeSpan.Zero && active < duration ? active : duration);
    }
}
