// The base type for faults, and the action that heals a fault.

namespace DynamoKv.Engine.Simulation;

/// <summary>A fault that stays active until it is healed by name.</summary>
/// <param name="Fault">The name, which is unique among the active faults.</param>
public closed record FaultAction(string Fault) : ScenarioAction
{
    /// <summary>The description, without a trailing period. Details follow a colon or are in parentheses.</summary>
    public abstract string Description { get; }

    /// <summary>The links that this fault blocks, or empty if the fault blocks none.</summary>
    public virtual ImmutableArray<LinkBarrier> Barriers => [];

    /// <summary>The link that this fault degrades, or null if this is not a link fault.</summary>
    public virtual BadLink? Link => null;

    internal virtual NodeEffect? Effect => null;

    /// <inheritdoc/>
    public sealed override string ToScenarioLine() => $"id: {ScenarioValueFormatter.FormatString(Fault)}, {Words}";

    /// <summary>The fault in scenario file syntax, without its name.</summary>
    protected abstract string Words { get; }
}

public sealed record HealAction(string Fault) : ScenarioAction
{
    /// <inheritdoc/>
    public override string ToScenarioLine() => $"heal: {{ fault: {ScenarioValueFormatter.FormatString(Fault)} }}";
}
