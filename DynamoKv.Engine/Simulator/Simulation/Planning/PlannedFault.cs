namespace DynamoKv.Engine.Simulation.Planning;

/// <summary>
/// A fault that starts at a given time or event. Its selectors are resolved and logged when it starts. Actions that do
/// not apply at that point are skipped, and the reason is logged.
/// </summary>
/// <param name="Id">The name. Repeated and per-node instances are named like "name#2" and "name/B".</param>
/// <param name="For">The duration, or null to last until the fault or the whole run is healed.</param>
public sealed record PlannedFault(string Id, FaultStart Start, PlannedAction What, TimeSpan? For = null)
{
    public const int MaxIdLength = 40;

    /// <summary>For a rolling fault, the pause between nodes. If null, all nodes are affected at once.</summary>
    public TimeSpan? InTurn { get; init; }

    /// <summary>True if the start time or the target nodes depend on events in the run.</summary>
    public bool IsBoundToEvents => Start is FaultStart.On || What.Selectors.Any(ReferencesCoordinator);

    /// <summary>The earliest possible start time, or null if the time is not known in advance.</summary>
    internal Instant? EarliestStart => Start switch { FaultStart.At at => at.Time, FaultStart.Every every => every.From, _ => null };

    /// <summary>Returns how long after the first node a rolling fault reaches the given node.</summary>
    internal TimeSpan GetStartDelay(int nodeIndex) => InTurn is { } pause ? ((For ?? TimeSpan.Zero) + pause) * nodeIndex : TimeSpan.Zero;

    public string ToScenarioLine()
    {
        var durationField = For is { } duration ? $", for: {ScenarioValueFormatter.FormatDuration(duration)}" : "";
        var inTurnField = InTurn is { } pause ? $", in_turn: {ScenarioValueFormatter.FormatDuration(pause)}" : "";
        var start = Start.ScenarioFields is { Length: > 0 } fields ? $", {fields}" : "";
        return $"{{ id: {ScenarioValueFormatter.FormatString(Id)}{start}{durationField}{inTurnField}, {What.ScenarioFields} }}";
    }

    private static bool ReferencesCoordinator(NodeSelector selector) => selector switch
    {
        NodeSelector.Coordinator => true,
        NodeSelector.Several several => several.Parts.Any(ReferencesCoordinator),
        NodeSelector.AllExcept except => except.Others.Any(ReferencesCoordinator),
        _ => false,
    };
}
