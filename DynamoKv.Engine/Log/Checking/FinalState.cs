// What the disks hold when a run is at rest.

namespace DynamoKv.Engine.Checking;

/// <summary>What one node's disk holds.</summary>
/// <param name="Node">The node.</param>
/// <param name="Rows">Its rows, in key order.</param>
/// <param name="Hints">What it keeps for others.</param>
internal sealed record DiskState(
    NodeId Node, IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows, IReadOnlyList<Hint> Hints)
{
    private Dictionary<Key, SiblingSet>? _rows; // judges ask for every key
    private ILookup<Key, Hint>? _hints;

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows { get; } = Rows;

    public IReadOnlyList<Hint> Hints { get; } = Hints;

    /// <summary>Its copy of a key.</summary>
    public SiblingSet RowOf(Key key) => (_rows ??= new(Rows)).GetValueOrDefault(key, SiblingSet.Empty);

    /// <summary>What it keeps of a key for others.</summary>
    public IEnumerable<Hint> HintsOf(Key key) => (_hints ??= Hints.ToLookup(hint => hint.Key))[key];
}

/// <summary>The root of one node's Merkle tree over a range (Dynamo 4.7).</summary>
internal readonly record struct TreeRoot(NodeId Node, RingRange Range, string Root);

/// <summary>What all disks hold when a run is at rest, read from the stores and not from the log.</summary>
/// <param name="Nodes">Everybody who is up, members or not.</param>
/// <param name="PrimariesOf">Who has to hold a key.</param>
/// <param name="Trees">The Merkle trees of those who keep any.</param>
/// <param name="IsConverging">Whether anything brings replicas together that differ: read repair or
/// anti-entropy.</param>
internal sealed record FinalState(
    ImmutableArray<DiskState> Nodes, Func<Key, ImmutableArray<NodeId>> PrimariesOf, ImmutableArray<TreeRoot> Trees, bool IsConverging)
{
    /// <summary>
    /// Whether a node has to come to hand its hints over. A former member keeps what is so old that a delete of it may
    /// be forgotten.
    /// </summary>
    public Func<NodeId, bool> HandsHintsOver { get; init; } = _ => true;
}
