// What the nodes of a run say of themselves, and what their disks hold.

namespace DynamoKv.Engine.Simulation;

public sealed partial class SimulationRun
{
    /// <summary>Whether a node's process runs; it may be paused.</summary>
    /// <exception cref="ArgumentException">When there is no such node.</exception>
    public bool IsUp(NodeId node) => _world.Processes[PositionOf(node)].IsUp;

    /// <summary>Whether a node's process is frozen.</summary>
    /// <exception cref="ArgumentException">When there is no such node.</exception>
    public bool IsPaused(NodeId node) => _world.Processes[PositionOf(node)].IsPaused;

    /// <summary>When a planned fault of the scenario was over; null: it never began, or goes on.</summary>
    public Instant? EndOfFault(string fault) => _world.Plan.EndOf(fault);

    /// <summary>What a node says of itself; null while it is down.</summary>
    /// <exception cref="ArgumentException">When there is no such node.</exception>
    public NodeSnapshot? Inspect(NodeId node) => _world.Processes[PositionOf(node)].Snapshot();

    /// <summary>
    /// A node's Merkle tree over the range that has a position; null: the node is down, or replicates no such range,
    /// or is still building.
    /// </summary>
    /// <param name="levels">How many levels below the root are shown.</param>
    /// <exception cref="ArgumentException">When there is no such node, or the levels are negative.</exception>
    public MerkleNode? MerkleTree(NodeId node, RingPosition position, int levels) =>
        _world.Processes[PositionOf(node)].MerkleTree(position, levels);

    /// <summary>
    /// What a node's disk holds (committed rows, in key order), straight from its store: the oracle for projections.
    /// </summary>
    /// <exception cref="ArgumentException">When there is no such node.</exception>
    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows(NodeId node) =>
        _world.Processes[PositionOf(node)].ReadRows();

    /// <summary>One of those rows, without a walk through the others; empty: there is none.</summary>
    internal SiblingSet Row(NodeId node, Key key) => _world.Processes[PositionOf(node)].ReadRow(key);

    /// <summary>
    /// What a node's disk keeps for others, sorted by target, the oldest first; a batch under way included.
    /// </summary>
    /// <exception cref="ArgumentException">When there is no such node.</exception>
    public IReadOnlyList<Hint> Hints(NodeId node) => _world.Processes[PositionOf(node)].ReadHints();
}
