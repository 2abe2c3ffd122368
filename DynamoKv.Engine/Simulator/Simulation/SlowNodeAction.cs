using DynamoKv.Engine.Simulation.Latencies;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>Adds service time to each request. The node still gossips, so its peers consider it healthy.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SlowNodeAction(string Fault, NodeId Node, Latency By) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description => $"a slow node {Node}: {(By is ConstantLatency constant ? FormatDuration(constant.Value) : By)} more a request";

    internal override NodeEffect? Effect =>
        By is ConstantLatency delay ? new NodeEffect.Slowdown(Node, delay.Value, IsDisk: false) : null;

    /// <inheritdoc/>
    protected override string Words => $"slow: {{ node: {FormatString(Node.Value)}, by: {By} }}";
}
