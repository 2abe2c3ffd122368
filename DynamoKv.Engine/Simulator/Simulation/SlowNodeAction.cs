using DynamoKv.Engine.Simulation.Latencies;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>Increases a node's service time. The node still gossips, so its peers consider it healthy.</summary>
public sealed record SlowNodeAction(string Fault, NodeId Node, Latency By) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description => Times is null
        ? $"a slowdown of node {Node}: each request is delayed by {FormatDelay(By)}"
        : $"a slowdown of node {Node}: {MultipliedTimeText}";

    /// <summary>The factor for request and background service times, or null. It does not multiply the delay.</summary>
    internal double? Times { get; init; }

    internal override NodeEffect Effect =>
        Times is not null ? new NodeEffect.MultipliedServiceTime(Node, MultipliedTimeText)
        : By is ConstantLatency delay ? new NodeEffect.Slowdown(Node, delay.Value, IsDisk: false)
        : new NodeEffect.VariableSlowdown(Node, IsDisk: false);

    /// <inheritdoc/>
    protected override string Words => $"slow: {{ node: {FormatString(Node.Value)}, {FormatAmounts(By, Times)} }}";

    private string MultipliedTimeText =>
        $"{FormatNumber(Times ?? 1)} times the service time{(By.IsZero ? "" : $", plus {FormatDelay(By)} per request")}";

    /// <summary>Formats the 'by' and 'times' fields of a scenario file.</summary>
    internal static string FormatAmounts(Latency by, double? times) =>
        times is not { } factor ? $"by: {by}"
        : by is ConstantLatency { IsZero: true } ? $"times: {FormatNumber(factor)}"
        : $"by: {by}, times: {FormatNumber(factor)}";
}
