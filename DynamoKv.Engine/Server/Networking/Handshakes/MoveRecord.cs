namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>How often a member's data folder has moved with --moved, and where it moved last.</summary>
/// <param name="Lineage">
/// A random ID that a folder shares with its copies, so that a new disk or a restored backup is never compared with
/// them. It is 0 for a folder that an earlier release created.
/// </param>
/// <param name="Address">The node's host and port after its latest move, or empty if it has never moved.</param>
internal sealed record MoveRecord(NodeId Node, ulong Lineage, long Count, string Address)
{
    /// <summary>Compares two copies of one folder. The address breaks a tie, so that all peers agree.</summary>
    public bool Supersedes(MoveRecord other) => IsSameLineage(other)
        && (Count == other.Count ? string.CompareOrdinal(Address, other.Address) > 0 : Count > other.Count);

    public bool IsSameLineage(MoveRecord other) => Node == other.Node && Lineage == other.Lineage;

    public MoveRecord MoveTo(string address) => this with { Count = Count + 1, Address = address };
}
