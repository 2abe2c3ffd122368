using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Skews a node's clock relative to simulated time. The clock never runs backward; instead, it stops until the time
/// catches up. Timers still fire on simulated time.
/// </summary>
/// <param name="Offset">How far the clock is ahead. A negative value means behind.</param>
/// <param name="DriftPpm">The microseconds gained per second. A negative value slows the clock.</param>
public sealed record ClockAction(string Fault, NodeId Node, TimeSpan Offset, double DriftPpm = 0) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description => DriftPpm == 0
        ? $"a skewed clock on {Node}: offset {FormatDuration(Offset)}"
        : $"a skewed clock on {Node}: offset {FormatDuration(Offset)}, drift {FormatNumber(DriftPpm)} ppm";

    internal override NodeEffect Effect => new NodeEffect.ClockSkew(Node, Offset, DriftPpm);

    /// <inheritdoc/>
    protected override string Words =>
        $"clock: {{ node: {FormatString(Node.Value)}, offset: {FormatDuration(Offset)}, drift_ppm: {FormatNumber(DriftPpm)} }}";
}
