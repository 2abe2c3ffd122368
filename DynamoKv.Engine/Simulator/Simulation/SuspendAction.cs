namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Postpones the pending timers, messages and commits of all nodes, as if the machine that runs the whole cluster were
/// asleep. The clocks keep running, so time passes without events.
/// </summary>
internal sealed record SuspendAction(TimeSpan Duration) : ScenarioAction
{
    public override string ToScenarioLine() => $"suspend: {{ for: {ScenarioValueFormatter.FormatDuration(Duration)} }}";
}
