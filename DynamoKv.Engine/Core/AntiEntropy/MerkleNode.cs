namespace DynamoKv.Engine.AntiEntropy;

/// <summary>A snapshot of a Merkle tree node and its children, for display.</summary>
/// <param name="Hash">The hash as 16 hexadecimal digits, all zeros if the subtree has no keys.</param>
/// <param name="Level">The distance from the root, which is at level 0.</param>
/// <param name="Position">The zero-based index of the node within its level, counted clockwise.</param>
/// <param name="Children">The two children. Empty for a leaf and at the depth limit of the snapshot.</param>
public sealed record MerkleNode(
    string Hash, bool IsLeaf, int Level, int Position, RingRange Range, int KeyCount, ImmutableArray<MerkleNode> Children);
