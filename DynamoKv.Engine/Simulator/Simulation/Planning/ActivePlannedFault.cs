namespace DynamoKv.Engine.Simulation.Planning;

/// <summary>The current state of a manually injected fault.</summary>
/// <param name="EndsAt">The scheduled end time, or null if it is unknown or the fault lasts until healed.</param>
/// <param name="Broken">The actions that are currently in effect, with their nodes resolved.</param>
public sealed record ActivePlannedFault(PlannedFault Fault, Instant? EndsAt, ImmutableArray<ScenarioAction> Broken)
{
    /// <summary>Describes the fault's active effects, or gives its definition if none is active.</summary>
    public string Description => Broken.IsEmpty ? Fault.ToScenarioLine() : string.Join(", ", Broken.Select(Describe));

    private static string Describe(ScenarioAction action) => action switch
    {
        FaultAction fault => fault.Description,
        CrashAction crash => $"a crash of {crash.Node}",
        PauseAction pause => $"a pause of {pause.Node}",
        _ => action.ToScenarioLine(),
    };
}
