using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation.Planning;

/// <summary>A fault action whose nodes are resolved when the fault starts. All subtypes are defined here.</summary>
public closed record PlannedAction
{
    internal abstract string ScenarioFields { get; }

    /// <summary>The action's node selectors, in resolution order.</summary>
    internal abstract ImmutableArray<NodeSelector> Selectors { get; }

    /// <summary>True if the action stays in effect until it is healed, and can therefore have a duration.</summary>
    internal virtual bool HasDuration => true;

    /// <summary>Crashes nodes and restarts them when the fault ends.</summary>
    public sealed record Crash(NodeSelector Node, CrashLoss Loss) : PlannedAction
    {
        internal override string ScenarioFields => $"crash: {{ node: {Node.ToScenarioText()}, lose: {Loss.ToString().ToLowerInvariant()} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    /// <summary>Pauses nodes and resumes them when the fault ends.</summary>
    public sealed record Pause(NodeSelector Node) : PlannedAction
    {
        internal override string ScenarioFields => $"pause: {{ node: {Node.ToScenarioText()} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    /// <summary>
    /// Partitions the nodes into groups. A node in no group can reach every node, and a node listed twice stays in its
    /// first group.
    /// </summary>
    public sealed record Partition(ImmutableArray<NodeSelector> Groups) : PlannedAction
    {
        internal override string ScenarioFields => $"partition: {{ groups: [{string.Join(", ", Groups.Select(FormatGroup))}] }}";

        internal override ImmutableArray<NodeSelector> Selectors => Groups;

        private static string FormatGroup(NodeSelector group) =>
            group is NodeSelector.Several ? group.ToScenarioText() : $"[{group.ToScenarioText()}]";
    }

    /// <summary>Partitions the network into a predefined topology.</summary>
    /// <param name="Node">The isolated node or the bridge node, or null to pick one at random.</param>
    public sealed record ShapedPartition(PartitionShape Shape, NodeSelector? Node = null) : PlannedAction
    {
        internal override string ScenarioFields =>
            $"partition: {{ shape: {PartitionShapes.NameOf(Shape)}{(Node is null ? "" : $", node: {Node.ToScenarioText()}")} }}";

        internal override ImmutableArray<NodeSelector> Selectors => Node is null ? [] : [Node];
    }

    /// <summary>Drops messages from the senders to the receivers, in that direction only.</summary>
    public sealed record Cut(NodeSelector From, NodeSelector To) : PlannedAction
    {
        internal override string ScenarioFields => $"cut: {{ from: {From.ToScenarioText()}, to: {To.ToScenarioText()} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [From, To];
    }

    /// <summary>Degrades the links from each sender to each receiver. A null selector matches every node.</summary>
    public sealed record Link(NodeSelector? From, NodeSelector? To, Latency Delay, double Loss = 0, double Duplicate = 0) : PlannedAction
    {
        /// <inheritdoc cref="LinkAction.Bandwidth"/>
        internal long? Bandwidth { get; init; }

        internal override string ScenarioFields =>
            $"link: {{ {FormatEndpoint("from", From)}{FormatEndpoint("to", To)}delay: {Delay}, loss: {FormatNumber(Loss)}, duplicate: {FormatNumber(Duplicate)}"
            + $"{LinkAction.FormatBandwidthField(Bandwidth)} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [.. new[] { From, To }.OfType<NodeSelector>()];

        private static string FormatEndpoint(string name, NodeSelector? node) =>
            node is null ? "" : $"{name}: {node.ToScenarioText()}, ";
    }

    public sealed record SlowDisk(NodeSelector Node, Latency Delay) : PlannedAction
    {
        internal override string ScenarioFields => $"disk: {{ node: {Node.ToScenarioText()}, slow: {Delay} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    /// <summary>Increases the service time of nodes.</summary>
    public sealed record SlowNode(NodeSelector Node, Latency By) : PlannedAction
    {
        /// <inheritdoc cref="SlowNodeAction.Times"/>
        internal double? Times { get; init; }

        internal override string ScenarioFields =>
            $"slow: {{ node: {Node.ToScenarioText()}, {SlowNodeAction.FormatAmounts(By, Times)} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    public sealed record FullDisk(NodeSelector Node) : PlannedAction
    {
        internal override string ScenarioFields => $"disk: {{ node: {Node.ToScenarioText()}, full: true }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    public sealed record FailCommit(NodeSelector Node) : PlannedAction
    {
        internal override string ScenarioFields => $"disk: {{ node: {Node.ToScenarioText()}, fail_commit: true }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    /// <summary>Corrupts the given key's row on each disk, or random rows if no key is given.</summary>
    public sealed record BitFlip(NodeSelector Node, int Rows = 1, Key? Key = null) : PlannedAction
    {
        internal override string ScenarioFields => $"disk: {{ node: {Node.ToScenarioText()}, bitflip: "
            + (Key is { } key ? $"{{ key: {FormatString(key.Text)} }} }}" : $"{{ keys: {FormatNumber(Rows)} }} }}");

        internal override ImmutableArray<NodeSelector> Selectors => [Node];

        internal override bool HasDuration => false;
    }

    public sealed record Clock(NodeSelector Node, TimeSpan Offset, double DriftPpm = 0) : PlannedAction
    {
        internal override string ScenarioFields =>
            $"clock: {{ node: {Node.ToScenarioText()}, offset: {FormatDuration(Offset)}, drift_ppm: {FormatNumber(DriftPpm)} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    /// <summary>Takes a snapshot of each disk, and restores it when the fault ends.</summary>
    internal sealed record Rollback(NodeSelector Node) : PlannedAction
    {
        internal override string ScenarioFields => $"rollback: {{ node: {Node.ToScenarioText()} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];
    }

    public sealed record Leave(NodeSelector Node) : PlannedAction
    {
        internal override string ScenarioFields => $"leave: {{ node: {Node.ToScenarioText()} }}";

        internal override ImmutableArray<NodeSelector> Selectors => [Node];

        internal override bool HasDuration => false;
    }

    /// <summary>Runs a scenario action unchanged, such as a join, a command or a request.</summary>
    public sealed record Do(ScenarioAction Action) : PlannedAction
    {
        internal override string ScenarioFields =>
            Action is CommandAction { Command: NodeCommand.ForgetMember { By: null } lost, Node: var via }
                ? $"forget: {{ node: {FormatString(lost.Node.Value)}, via: {FormatString(via.Value)} }}"
                : Action.ToScenarioLine();

        internal override ImmutableArray<NodeSelector> Selectors => [];

        internal override bool HasDuration => Action is FaultAction or CrashAction or PauseAction;
    }
}
