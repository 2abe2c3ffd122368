// The addresses and hashes that two nodes exchange when they compare Merkle trees.
namespace DynamoKv.Engine.AntiEntropy;

/// <summary>Identifies a tree node within the Merkle trees that two replicas share.</summary>
/// <param name="Range">The index of the shared range, or -1 for the summary tree above the range roots.</param>
/// <param name="Node">The index of the tree node, in binary heap order.</param>
public readonly record struct MerkleAddress(int Range, int Node);

/// <summary>One replica's hash at a Merkle tree address.</summary>
public readonly record struct MerkleHashAt(MerkleAddress Address, ulong Hash);

/// <summary>A tree node whose hash differs on the peer, with the peer's child hashes (0 for a leaf).</summary>
public readonly record struct MerkleDifference(MerkleAddress Address, ulong Left, ulong Right);
