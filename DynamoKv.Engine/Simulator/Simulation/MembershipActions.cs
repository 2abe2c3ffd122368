// Scenario actions that change cluster membership.
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>Starts a new node that knows the seed nodes but does not join the cluster yet.</summary>
public sealed record StartNodeAction(NodeId Node) : ScenarioAction
{
    /// <summary>A founders list that differs from the cluster's, or null. Only random runs use it.</summary>
    internal ImmutableArray<RingMember>? Founders { get; init; }

    /// <inheritdoc/>
    public override string ToScenarioLine() => $"start: {{ node: {FormatString(Node.Value)} }}";
}

/// <summary>Starts a node if necessary and joins it to the cluster through the first live member.</summary>
/// <param name="Rack">The node's failure domain, or null if unknown.</param>
public sealed record JoinAction(NodeId Node, int Tokens, string? Rack = null) : ScenarioAction
{
    /// <inheritdoc/>
    public override string ToScenarioLine() =>
        $"join: {{ node: {FormatString(Node.Value)}, tokens: {Tokens}{(Rack is null ? "" : $", rack: {FormatString(Rack)}")} }}";
}

/// <summary>Decommissions a member by sending the command to the first other live member.</summary>
public sealed record LeaveAction(NodeId Node) : ScenarioAction
{
    /// <inheritdoc/>
    public override string ToScenarioLine() => $"leave: {{ node: {FormatString(Node.Value)} }}";
}
