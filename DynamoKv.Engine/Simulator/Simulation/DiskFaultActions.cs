// Scenario actions that inject disk faults.
using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Engine.Simulation;

/// <summary>Adds a delay to every commit on a node, on top of the normal disk latency.</summary>
public sealed record SlowDiskAction(string Fault, NodeId Node, Latency Delay) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description =>
        $"a slow disk on {Node}: each commit is delayed by {ScenarioValueFormatter.FormatDelay(Delay)}";

    internal override NodeEffect Effect =>
        Delay is ConstantLatency delay ? new NodeEffect.Slowdown(Node, delay.Value, IsDisk: true)
        : new NodeEffect.VariableSlowdown(Node, IsDisk: true);

    /// <inheritdoc/>
    protected override string Words => $"disk: {{ node: {ScenarioValueFormatter.FormatString(Node.Value)}, slow: {Delay} }}";
}

/// <summary>Makes a node reject writes as if its disk were full, until the fault is healed.</summary>
public sealed record FullDiskAction(string Fault, NodeId Node) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description => $"a full disk on {Node}";

    internal override NodeEffect Effect => new NodeEffect.FullDisk(Node);

    /// <summary>How much of its reserve a simulated disk reports as used. Scenario files cannot change it.</summary>
    internal ReserveLevel Level { get; init; } = ReserveLevel.InUse;

    /// <inheritdoc/>
    protected override string Words => $"disk: {{ node: {ScenarioValueFormatter.FormatString(Node.Value)}, full: true }}";
}

/// <summary>
/// Corrupts a stored row until the row is rewritten. The corruption is detected only when the row is read. This action
/// cannot be healed and has no effect if the node does not store the key.
/// </summary>
public sealed record BitFlipAction(NodeId Node, Key Key) : ScenarioAction
{
    /// <inheritdoc/>
    public override string ToScenarioLine() =>
        $"disk: {{ node: {ScenarioValueFormatter.FormatString(Node.Value)}, bitflip: {ScenarioValueFormatter.FormatString(Key.Text)} }}";
}

/// <summary>Makes a node's next commit fail, which stops the node because memory and disk disagree.</summary>
public sealed record FailCommitAction(NodeId Node) : FaultAction($"fail-commit-{Node}")
{
    /// <inheritdoc/>
    public override string Description => $"a failing disk on {Node}: the next commit will fail";

    /// <inheritdoc/>
    protected override string Words => $"disk: {{ node: {ScenarioValueFormatter.FormatString(Node.Value)}, fail_commit: true }}";
}

/// <summary>Takes a snapshot of a node's disk. Healing the fault restores the snapshot.</summary>
internal sealed record RollbackAction(string Fault, NodeId Node) : FaultAction(Fault)
{
    public override string Description => $"a snapshot of the disk of {Node}, to be restored later";

    protected override string Words => $"rollback: {{ node: {ScenarioValueFormatter.FormatString(Node.Value)} }}";
}
