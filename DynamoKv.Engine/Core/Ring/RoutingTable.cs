using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Ring;

/// <summary>
/// The ranges of a ring and their primary replicas, with which a client sends a request straight to a replica (Dynamo
/// paper, section 6.4). Immutable.
/// </summary>
/// <remarks>
/// During a membership change, the table is that of the current ring, whose replicas coordinate until the change ends.
/// </remarks>
internal sealed class RoutingTable
{
    /// <summary>Nodes offer no table for a ring with more tokens, because every client would load megabytes.</summary>
    public const int MaxOfferedTokens = 100_000;

    public RoutingTable(HashRing ring, int replicas)
    {
        Ranges = [.. ring.Partitions().Select(range => (range.End, ring.PreferenceList(range.End, replicas)))];
        Version = ComputeVersion();
    }

    /// <summary>The ranges in ascending order. Each starts after the end of the previous one.</summary>
    public ImmutableArray<(RingPosition End, ImmutableArray<NodeId> Replicas)> Ranges { get; }

    /// <summary>A hash of the ranges. Unlike an epoch, it also tells the rings of two clusters apart.</summary>
    public string Version { get; }

    /// <summary>Returns the table that a node offers to its clients, or null if they should not fetch one.</summary>
    /// <remarks>
    /// With at most N members, every member is a replica of every key. A node that has left receives no more gossip,
    /// so its ring may be out of date.
    /// </remarks>
    public static RoutingTable? FindOffered(NodeId node, HashRing ring, int replicas) =>
        ring.Members.Length > replicas && ring.Tokens.Length <= MaxOfferedTokens && ring.HasMember(node)
            ? ring.GetRoutingTable(replicas)
            : null;

    private string ComputeVersion()
    {
        var hash = new XxHash64();
        foreach (var (end, replicas) in Ranges)
        {
            hash.Append(MemoryMarshal.AsBytes<uint>([end.Value]));
            foreach (var node in replicas)
            {
                hash.Append(MemoryMarshal.AsBytes(node.Value.AsSpan()));
                hash.Append(" "u8);
            }
        }

        return hash.GetCurrentHashAsUInt64().ToString("x16", CultureInfo.InvariantCulture);
    }
}
