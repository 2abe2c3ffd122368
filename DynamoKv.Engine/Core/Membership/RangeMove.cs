using System.Buffers.Binary;
using System.IO.Hashing;

namespace DynamoKv.Engine.Membership;

/// <summary>
/// The key ranges that one node transfers to another in a membership change (Dynamo paper, section 4.9).
/// </summary>
/// <param name="Source">The node that sends the ranges.</param>
/// <param name="Target">The node that receives the ranges.</param>
/// <param name="Ranges">
/// Disjoint ranges sorted by end position, with adjacent ranges merged. Only the first range may wrap.
/// </param>
/// <param name="Holders">
/// All primary replicas of the ranges before the change, sorted. Each range has at most N.
/// </param>
internal sealed record RangeMove(NodeId Source, NodeId Target, ImmutableArray<RingRange> Ranges, ImmutableArray<NodeId> Holders)
{
    private const int BytesPerRange = 8;

    private ulong _digest;

    /// <summary>The number of ring positions in the transferred ranges.</summary>
    public long Length => Ranges.Sum(range => range.Length);

    /// <summary>The previous replicas of the ranges, excluding the source and the target.</summary>
    public ImmutableArray<NodeId> Others => Holders.Remove(Source).Remove(Target);

    /// <summary>A hash of the source, target and ranges, which identifies this transfer on every node.</summary>
    public ulong Digest => _digest != 0 ? _digest : _digest = ComputeDigest();

    public bool Contains(RingPosition position)
    {
        var (low, high) = (0, Ranges.Length);
        while (low < high)
        {
            var middle = (low + high) >> 1;
            (low, high) = Ranges[middle].End.Value < position.Value ? (middle + 1, high) : (low, middle);
        }

        // A position beyond the last range can belong only to the first range, which may wrap around.
        return Ranges[low == Ranges.Length ? 0 : low].Contains(position);
    }

    private ulong ComputeDigest()
    {
        var hash = new XxHash64();
        hash.Append(Encoding.UTF8.GetBytes($"{Source}:{Target}:"));
        Span<byte> bytes = stackalloc byte[BytesPerRange];
        foreach (var range in Ranges)
        {
            BinaryPrimitives.WriteUInt32BigEndian(bytes, range.Start.Value);
            BinaryPrimitives.WriteUInt32BigEndian(bytes[4..], range.End.Value);
            hash.Append(bytes);
        }

        return hash.GetCurrentHashAsUInt64();
    }
}
