using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Injects a planned fault, which may have node selectors, a duration and a delayed start. Healing the fault by name
/// undoes its effects and cancels its remaining occurrences.
/// </summary>
public sealed record PlanFaultAction(PlannedFault Fault) : ScenarioAction
{
    /// <inheritdoc/>
    public override string ToScenarioLine() => $"fault: {Fault.ToScenarioLine()}";
}
