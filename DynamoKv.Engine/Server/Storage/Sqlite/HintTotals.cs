namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>The number and size of the hints that are stored for one target node.</summary>
/// <param name="Bytes">The total of <see cref="Hint.Bytes"/>.</param>
/// <param name="DiskBytes">The total of <see cref="Hint.DiskBytes"/>.</param>
internal readonly record struct HintTotals(long Count, long Bytes, long DiskBytes)
{
    /// <summary>Encodes the totals of all targets, as they are at the end of an incarnation.</summary>
    public static byte[] Encode(IReadOnlyDictionary<NodeId, HintTotals> totals, long incarnation)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        writer.Write(incarnation);
        foreach (var (target, total) in totals)
        {
            writer.Write(target.Value);
            writer.Write(total.Count);
            writer.Write(total.Bytes);
            writer.Write(total.DiskBytes);
        }

        return stream.ToArray();
    }

    /// <summary>
    /// Returns the totals, or null if they are from another incarnation. After a rollback to an earlier release, the
    /// node changes its hints without updating the record.
    /// </summary>
    public static SortedDictionary<NodeId, HintTotals>? Decode(byte[] record, long incarnation)
    {
        using var reader = new BinaryReader(new MemoryStream(record));
        if (reader.ReadInt64() != incarnation)
        {
            return null;
        }

        var totals = new SortedDictionary<NodeId, HintTotals>();
        while (reader.BaseStream.Position < record.Length)
        {
            var target = new NodeId(reader.ReadString());
            totals.Add(target, new(reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64()));
        }

        return totals;
    }
}
