using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Drops client requests to some nodes, or the responses from those nodes. Clients that are still waiting when the
/// fault ends get a connection error.
/// </summary>
/// <param name="Clients">The names of the affected clients, or empty for all clients.</param>
/// <param name="IsOfAnswers">True to drop responses, false to drop requests.</param>
public sealed record ClientCutAction(string Fault, ImmutableArray<string> Clients, ImmutableArray<NodeId> Nodes, bool IsOfAnswers = false) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description => IsOfAnswers
        ? $"a one-way network cut: {string.Join(", ", Nodes)} cannot send to {ClientListText}"
        : $"a one-way network cut: {ClientListText} cannot send to {string.Join(", ", Nodes)}";

    /// <inheritdoc/>
    protected override string Words =>
        $"client_cut: {{ clients: [{string.Join(", ", Clients.Select(FormatString))}], nodes: {FormatNodeList(Nodes)}, answers: {(IsOfAnswers ? "true" : "false")} }}";

    private string ClientListText => Clients.IsEmpty ? "clients" : string.Join(", ", Clients);
}
