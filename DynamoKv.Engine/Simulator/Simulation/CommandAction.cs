using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>Sends an administrative command to a node.</summary>
public sealed record CommandAction(NodeId Node, NodeCommand Command) : ScenarioAction
{
    /// <inheritdoc/>
    public override string ToScenarioLine() => $"command: {{ node: {FormatString(Node.Value)}, {NodeCommandFormatter.Format(Command)} }}";
}
