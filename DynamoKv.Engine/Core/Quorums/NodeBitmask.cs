using System.Numerics;
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Quorums;

/// <summary>Encodes a subset of a node list as a 64-bit mask, in which bit i represents node i.</summary>
internal static class NodeBitmask
{
    /// <summary>Returns the bit for a node, or 0 if the node is not in the list.</summary>
    public static ulong GetMask(ImmutableArray<NodeId> list, NodeId node)
    {
        for (var i = 0; i < list.Length; i++)
        {
            if (list[i] == node)
            {
                return 1UL << i;
            }
        }

        return 0;
    }

    public static ulong GetMask(ImmutableArray<NodeId> list, ImmutableArray<NodeId> nodes)
    {
        var bits = 0UL;
        foreach (var node in nodes)
        {
            bits |= GetMask(list, node);
        }

        return bits;
    }

    public static ulong GetFullMask(ImmutableArray<NodeId> list) => list.Length == QuorumCounter.MaxAsked ? ulong.MaxValue : (1UL << list.Length) - 1;

    public static ImmutableArray<NodeId> ToNodes(ImmutableArray<NodeId> list, ulong bits)
    {
        if (bits == 0)
        {
            return [];
        }

        var chosen = new NodeId[BitOperations.PopCount(bits)];
        for (var index = 0; bits != 0; bits &= bits - 1)
        {
            chosen[index++] = list[BitOperations.TrailingZeroCount(bits)];
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(chosen);
    }
}
