using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Presents a simulation to assertions and metrics, reading the nodes' stores rather than the log.</summary>
internal sealed class ObservedSimulation(SimulationRun run) : IObservedCluster
{
    public Scenario Scenario => run.Scenario;

    public Instant Now => run.Now;

    public IReadOnlyList<LogEntry> Log => run.Entries;

    public ImmutableArray<NodeId> Nodes => run.Nodes;

    public HashRing Ring => run.Ring;

    public Quorum Quorum => run.Quorum;

    public bool IsFaultFree => run.ActiveFaults.IsEmpty && run.Nodes.All(node => run.IsUp(node) && !run.IsPaused(node));

    public bool IsTraffic(int index) => run.Entries.IsTraffic(index);

    public bool IsUp(NodeId node) => run.IsUp(node);

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows(NodeId node) => run.Rows(node);

    public SiblingSet ReadRow(NodeId node, Key key) => run.ReadRow(node, key);

    public IReadOnlyList<Hint> Hints(NodeId node) => run.Hints(node);

    public Placement PlacementAt(long eventNumber) => run.PlacementAt(eventNumber);
}
