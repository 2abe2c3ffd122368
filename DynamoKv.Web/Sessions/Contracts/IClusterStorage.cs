namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Reads what each node stores, bypassing coordinators and quorums. Thread-safe.</summary>
public interface IClusterStorage : IClusterState
{
    /// <summary>The reader for the nodes' rows. In a simulation, it reads from an immutable snapshot.</summary>
    IClusterRowReader Rows { get; }

    /// <summary>The number of distinct keys. For a real cluster, this is an estimate.</summary>
    long KeyCount { get; }

    /// <summary>The folder that contains the nodes' databases, or null if they are in memory.</summary>
    string? DataFolder { get; }

    /// <summary>
    /// Returns a node's Merkle tree for the range that contains a ring position. Returns null if the node is down, is
    /// still building its trees, or has no such range.
    /// </summary>
    ValueTask<MerkleNode?> GetMerkleTreeAsync(
        NodeId node, RingPosition position, int levels, CancellationToken cancellation);
}
