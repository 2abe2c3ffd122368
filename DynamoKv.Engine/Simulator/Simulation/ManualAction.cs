namespace DynamoKv.Engine.Simulation;

/// <summary>
/// A recorded manual action to replay. Operation IDs and command numbers are assigned during the replay. An action that
/// no longer applies, for example after the file was edited, is skipped.
/// </summary>
/// <param name="AfterStep">
/// The step after which to apply the action, or null to wait for all steps due at that time.
/// </param>
public sealed record ManualAction(Instant At, long? AfterStep, ScenarioAction Action)
{
    /// <summary>Formats the action, for example "{ at: 12.3s, crash: { node: C, lose: memory } }".</summary>
    public string ToScenarioLine()
    {
        var step = AfterStep is { } after ? string.Create(CultureInfo.InvariantCulture, $", step: {after}") : "";
        return $"{{ at: {ScenarioValueFormatter.FormatDuration(At.SinceStart)}{step}, {Action.ToScenarioLine()} }}";
    }
}
