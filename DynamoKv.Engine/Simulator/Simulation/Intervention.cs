namespace DynamoKv.Engine.Simulation;

/// <summary>A manual action, with the simulated time and step count needed to replay it.</summary>
public sealed record Intervention(Instant At, long AfterStep, ScenarioAction Action)
{
    /// <summary>True if the action came from <see cref="Scenario.ManualActions"/> rather than from the user.</summary>
    public bool IsPlanned { get; init; }

    public ManualAction ToHand() => new(At, AfterStep, Action);
}
