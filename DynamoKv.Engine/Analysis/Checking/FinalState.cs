// Snapshots of the nodes' disks at the end of a run.

namespace DynamoKv.Engine.Checking;

/// <summary>A snapshot of the rows (in key order) and hints on one node's disk.</summary>
internal sealed record DiskState(
    NodeId Node, IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows, IReadOnlyList<Hint> Hints)
{
    private Dictionary<Key, SiblingSet>? _rowsByKey; // Indexed because the checkers look up every key.
    private ILookup<Key, Hint>? _hintsByKey;

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows { get; } = Rows;

    public IReadOnlyList<Hint> Hints { get; } = Hints;

    public IReadOnlyList<KeyVersions> SetAside { get; init; } = [];

    public SiblingSet GetRow(Key key) => (_rowsByKey ??= new(Rows)).GetValueOrDefault(key, SiblingSet.Empty);

    public IEnumerable<Hint> GetHints(Key key) => (_hintsByKey ??= Hints.ToLookup(hint => hint.Key))[key];
}

/// <summary>The root hash of one node's Merkle tree for a range (Dynamo paper, section 4.7).</summary>
internal readonly record struct TreeRoot(NodeId Node, RingRange Range, string Root);

/// <summary>The contents of all disks after a run is quiescent, read from the stores rather than the log.</summary>
/// <param name="Nodes">All running nodes, including non-members.</param>
/// <param name="GetPrimaryReplicas">Returns the primary replicas of a key.</param>
/// <param name="MerkleRoots">The Merkle tree roots of the nodes that maintain trees.</param>
/// <param name="IsConverging">True if read repair or anti-entropy is enabled.</param>
internal sealed record FinalState(
    ImmutableArray<DiskState> Nodes, Func<Key, ImmutableArray<NodeId>> GetPrimaryReplicas, ImmutableArray<TreeRoot> MerkleRoots, bool IsConverging)
{
    /// <summary>
    /// Returns true if a node must eventually deliver its hints. The cluster refuses a former member's old hints,
    /// because they could resurrect deleted keys. Their writes must still be served, or be exempt.
    /// </summary>
    public Func<NodeId, bool> MustDeliverHints { get; init; } = _ => true;

    public IReadOnlyDictionary<Key, ForgottenKey> ForgottenKeys { get; init; } = ImmutableDictionary<Key, ForgottenKey>.Empty;
}
