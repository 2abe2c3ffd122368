using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>How to run a sweep cell without its faults, or why that would not be a fair comparison.</summary>
/// <param name="File">The scenario to run with the cell's seeds. It is measured over the cell's periods.</param>
/// <param name="Omission">The reason why a cell with faults has no such scenario.</param>
internal sealed record BaselinePlan(ScenarioFile? File, string? Omission)
{
    /// <summary>The plan of a cell that needs no baseline.</summary>
    public static BaselinePlan None { get; } = new(File: null, Omission: null);

    /// <summary>Cells get the same scenario if they differ only in their faults, and not in their times.</summary>
    public static BaselinePlan Create(ScenarioFile cell)
    {
        if (cell is { Workload: null, Background: null } or { Faults.IsEmpty: true, ManualActions.IsEmpty: true })
        {
            return None;
        }

        var file = RemoveFaults(cell);
        return FindDependency(cell, file) is { } omission ? new(File: null, omission) : new(file, Omission: null);
    }

    // Assertions can name a fault, so they are removed too. The time that they add to the run remains.
    private static ScenarioFile RemoveFaults(ScenarioFile cell) => cell with
    {
        Faults = [],
        Assertions = [],
        Hunt = null,
        Settle = ScenarioRunner.GetDuration(cell) - cell.Until,
        RemovedFaults = FaultPeriod.Plan(cell),
    };

    private static string? FindDependency(ScenarioFile cell, ScenarioFile withoutFaults)
    {
        if (cell.Faults.FirstOrDefault(fault => fault.Start is FaultStart.On) is { } triggered)
        {
            return $"The fault '{triggered.Id}' waits for an event, so its period is unknown in a run without it.";
        }

        if (!cell.ManualActions.IsEmpty)
        {
            return "The actions in 'by_hand' can depend on a fault, so they cannot be repeated without it.";
        }

        if (cell.Workload?.Script.FirstOrDefault(WaitsForFailure) is { } step)
        {
            return $"The script step '{step.Id}' waits for a failure, which may not occur without the faults.";
        }

        return ScenarioFileValidator.FindFirstError(withoutFaults) is { } error
            ? $"The scenario is not valid without its faults. {error}"
            : null;
    }

    private static bool WaitsForFailure(ScriptStep step) => step.Start is ScriptStart.After { End: StepEnd.Fail };
}
