namespace DynamoKv.Engine.Membership;

/// <summary>The facts that members store and gossip to recognize each other's disks (docs/adr/0068).</summary>
/// <param name="ClusterId">The cluster's random identity, or 0 if it is not known yet.</param>
/// <param name="ReapedUntil">The time of the latest delete whose tombstone any member has reaped, or zero.</param>
/// <param name="Disks">One record per member, sorted by node ID.</param>
internal sealed record DiskRegistry(ulong ClusterId, Instant ReapedUntil, ImmutableArray<DiskRecord> Disks)
{
    private const string Header = "history/1";

    private static readonly Comparer<DiskRecord> NodeOrder =
        Comparer<DiskRecord>.Create((left, right) => left.Node.CompareTo(right.Node));

    public static DiskRegistry Empty { get; } = new(0, Instant.Zero, []);

    public DiskRecord Find(NodeId node)
    {
        foreach (var disk in Disks)
        {
            if (disk.Node == node)
            {
                return disk;
            }
        }

        return new DiskRecord(node, DiskRecord.MaybeReplaced, Revision: 0);
    }

    public bool IsFromOtherCluster(ulong clusterId) => ClusterId != 0 && clusterId != 0 && ClusterId != clusterId;

    /// <summary>
    /// Returns true if this cluster remembers a node that has since formed a cluster of its own, and has had no peers.
    /// </summary>
    /// <param name="own">The node's own registry.</param>
    public bool RemembersEarlierDisk(NodeId node, DiskRegistry own) => IsFromOtherCluster(own.ClusterId)
        && Disks.Any(disk => disk.Node == node) && own.Disks.All(disk => disk.Node == node);

    /// <summary>Merges two registries of one cluster. Commutative, associative and idempotent.</summary>
    public DiskRegistry Merge(DiskRegistry other)
    {
        CoreInvariant.Assert(
            !IsFromOtherCluster(other.ClusterId), "a cluster's identity must never change", other.ClusterId);
        return Equals(other) ? this : Merge(other.Disks) with
        {
            ClusterId = Math.Max(ClusterId, other.ClusterId),
            ReapedUntil = ReapedUntil >= other.ReapedUntil ? ReapedUntil : other.ReapedUntil,
        };
    }

    public DiskRegistry Merge(IEnumerable<DiskRecord> disks)
    {
        var merged = new List<DiskRecord>(Disks);
        foreach (var disk in disks)
        {
            var index = merged.BinarySearch(disk, NodeOrder);
            if (index >= 0)
            {
                merged[index] = merged[index].Merge(disk);
            }
            else
            {
                merged.Insert(~index, disk);
            }
        }

        return this with { Disks = [.. merged] };
    }

    public bool Equals(DiskRegistry? other) => other is not null && ClusterId == other.ClusterId
        && ReapedUntil == other.ReapedUntil && Disks.AsSpan().SequenceEqual(other.Disks.AsSpan());

    public override int GetHashCode() => ClusterId.GetHashCode();

    /// <summary>Encodes the registry as lines of a name, a hexadecimal ID and a number.</summary>
    public byte[] Encode() => Encoding.UTF8.GetBytes(string.Join('\n', Disks
        .Select(disk => FormatLine(disk.Node.Value, disk.FirstDisk, disk.Revision))
        .Prepend(FormatLine(Header, ClusterId, ReapedUntil.Microseconds))));

    /// <exception cref="FormatException">The bytes are not an encoded registry.</exception>
    public static DiskRegistry Decode(ReadOnlySpan<byte> bytes)
    {
        var lines = Encoding.UTF8.GetString(bytes).Split('\n').Select(ParseLine).ToList();
        return lines[0].Name == Header && lines.Skip(1).All(line => NodeId.IsValid(line.Name))
            ? new DiskRegistry(lines[0].Id, new Instant(lines[0].Number), [])
                .Merge(lines.Skip(1).Select(line => new DiskRecord(new NodeId(line.Name), line.Id, line.Number)))
            : throw CreateFormatError();
    }

    private static string FormatLine(string name, ulong id, long number) =>
        string.Create(CultureInfo.InvariantCulture, $"{name}\t{id:x}\t{number}");

    private static (string Name, ulong Id, long Number) ParseLine(string line) =>
        line.Split('\t') is [var name, var idText, var numberText]
        && ulong.TryParse(idText, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id)
        && long.TryParse(numberText, CultureInfo.InvariantCulture, out var number)
            ? (name, id, number)
            : throw CreateFormatError();

    private static FormatException CreateFormatError() => new($"The disk registry is not in the {Header} format.");
}
