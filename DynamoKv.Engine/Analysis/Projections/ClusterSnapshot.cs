namespace DynamoKv.Engine.Projections;

/// <summary>An immutable view of the cluster, built from the event log up to a given entry.</summary>
/// <param name="EventNumber">The number of the last applied entry, or 0 if none was applied.</param>
/// <param name="Operations">The latest <see cref="MaxOperations"/> operations, oldest first.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterSnapshot(
    long EventNumber,
    Instant Now,
    ImmutableSortedDictionary<NodeId, NodeView> Nodes,
    ImmutableSortedDictionary<long, MessageView> InFlight,
    ImmutableList<OperationView> Operations,
    ImmutableSortedDictionary<string, FaultView> Faults)
{
    public const int MaxOperations = 100;

    /// <summary>The number of recent rows and hints to retain per node, or null to retain all.</summary>
    public int? RowBound { get; init; }

    /// <summary>The most recently delivered message. The receiver's events directly follow it in the log.</summary>
    internal MessageView? LastDelivered { get; private init; }

    /// <summary>The latest abandoned operations. A paused or distant node may receive one of them only later.</summary>
    private ImmutableList<OperationId> Abandoned { get; init; } = [];

    /// <summary>Returns true if neither node is down and no network fault blocks the link.</summary>
    public bool CanReach(NodeId sender, NodeId receiver) =>
        !IsDown(sender) && !IsDown(receiver) && !IsCut(sender, receiver);

    /// <summary>Returns true if a partition or link cut blocks messages from the sender to the receiver.</summary>
    public bool IsCut(NodeId sender, NodeId receiver) =>
        Faults.Values.Any(fault => fault.Barriers.Any(barrier => barrier.IsBetween(sender, receiver)));

    /// <summary>Creates the initial snapshot, in which the state of every node is unknown.</summary>
    public static ClusterSnapshot Before(IEnumerable<NodeId> nodes) => new(
        0,
        Instant.Zero,
        NodeDisplayOrder.AssignByName(nodes.Select(NodeView.Unheard)),
        ImmutableSortedDictionary<long, MessageView>.Empty,
        [],
        ImmutableSortedDictionary.Create<string, FaultView>(StringComparer.Ordinal));

    public ClusterSnapshot Apply(LogEntry entry) => Apply([entry]);

    /// <summary>Applies the entries in order, without allocating intermediate snapshots.</summary>
    public ClusterSnapshot Apply(params ReadOnlySpan<LogEntry> entries)
    {
        if (entries.IsEmpty)
        {
            return this;
        }

        var (nodes, faults, lastDelivered) = (Nodes, Faults, LastDelivered);
        var (inFlight, operations) = (InFlight.ToBuilder(), Operations.ToBuilder());
        var abandoned = Abandoned;
        foreach (var entry in entries)
        {
            nodes = SnapshotRowTrimmer.Trim(NodeViewReducer.Apply(nodes, entry), entry, RowBound);
            lastDelivered = entry.What is WorldEvent.MessageDelivered delivered ? inFlight.GetValueOrDefault(delivered.Number) : lastDelivered;
            InFlightMessageReducer.Apply(inFlight, entry);
            OperationViewReducer.Apply(operations, ref abandoned, entry);
            faults = FaultViewReducer.Apply(faults, entry);
        }

        return new ClusterSnapshot(entries[^1].Number, entries[^1].At, nodes, inFlight.ToImmutable(), operations.ToImmutable(), faults)
        {
            RowBound = RowBound,
            LastDelivered = lastDelivered,
            Abandoned = abandoned,
        };
    }

    private bool IsDown(NodeId node) => Nodes.TryGetValue(node, out var view) && view.Condition == NodeCondition.Down;
}
