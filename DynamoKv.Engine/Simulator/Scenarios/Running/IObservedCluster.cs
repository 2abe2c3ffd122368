using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// What assertions and metrics can observe of a cluster at one time. The cluster is either a running simulation or a
/// replay of a real cluster's events.
/// </summary>
internal interface IObservedCluster
{
    Scenario Scenario { get; }

    Instant Now { get; }

    /// <summary>The events up to <see cref="Now"/>. Event n is at index n - 1.</summary>
    IReadOnlyList<LogEntry> Log { get; }

    /// <inheritdoc cref="SimulationRun.Nodes"/>
    ImmutableArray<NodeId> Nodes { get; }

    /// <inheritdoc cref="SimulationRun.Ring"/>
    HashRing Ring { get; }

    /// <inheritdoc cref="SimulationRun.Quorum"/>
    Quorum Quorum { get; }

    /// <summary>True if no fault is active and no node is down or paused.</summary>
    bool IsFaultFree { get; }

    /// <summary>Returns true if the event at an index is routine traffic, which the checkers may skip.</summary>
    bool IsTraffic(int index);

    /// <inheritdoc cref="SimulationRun.IsUp"/>
    bool IsUp(NodeId node);

    /// <summary>Returns a node's committed rows in key order.</summary>
    IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows(NodeId node);

    /// <inheritdoc cref="SimulationRun.ReadRow"/>
    SiblingSet ReadRow(NodeId node, Key key);

    IReadOnlyList<Hint> Hints(NodeId node);

    /// <inheritdoc cref="SimulationRun.PlacementAt"/>
    Placement PlacementAt(long eventNumber);
}
