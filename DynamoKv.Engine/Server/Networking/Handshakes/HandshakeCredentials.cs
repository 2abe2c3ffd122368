// The second round of the handshake: authentication proofs and known peer addresses.
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>A node's last known address, and the start time of the process that listens there.</summary>
internal sealed record KnownAddress(NodeId Node, string Address, long StartedAt);

/// <summary>The body of a Proof or Welcome frame: proofs of the cluster secret and known peer addresses.</summary>
internal sealed record HandshakeCredentials(ImmutableArray<byte[]> Proofs, ImmutableArray<KnownAddress> KnownAddresses)
{
    /// <summary>At most two secrets are active at once.</summary>
    private const int MaxProofs = 2;

    /// <summary>Null if the sender is still starting, or does not check cluster identities.</summary>
    public DiskRegistry? DiskRegistry { get; init; }

    public ImmutableArray<SharedSetting> Settings { get; init; } = [];

    /// <summary>The sender's client address, or empty if it is unknown.</summary>
    public string ClientAddress { get; init; } = "";

    /// <summary>Null if the sender is still starting, or has wire version 4.</summary>
    public MoveHistory? Moves { get; init; }

    public byte[] Encode()
    {
        var writer = new WireWriter();
        foreach (var proof in Proofs)
        {
            writer.WriteBytes(1, proof);
        }

        foreach (var address in KnownAddresses)
        {
            var mark = writer.BeginMessage(2);
            writer.WriteNodeId(1, address.Node);
            writer.WriteString(2, address.Address);
            writer.WriteInt64(3, address.StartedAt);
            writer.EndMessage(mark);
        }

        MembershipMessageCodec.WriteDiskRegistry(writer, 3, DiskRegistry);
        foreach (var (name, value) in Settings)
        {
            var mark = writer.BeginMessage(4);
            writer.WriteString(1, name);
            writer.WriteString(2, value);
            writer.EndMessage(mark);
        }

        writer.WriteString(5, ClientAddress);
        if (Moves is not null)
        {
            writer.WriteBytes(6, Moves.Encode());
        }

        return writer.Written.ToArray();
    }

    public static HandshakeCredentials Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, new WireSkipCounters());
        var proofs = ImmutableArray.CreateBuilder<byte[]>();
        while (proofs.Count < MaxProofs && reader.TrySeekField(1))
        {
            proofs.Add(reader.ReadBytes(1).ToArray());
        }

        var addresses = reader.ReadRepeated(2, (ref WireReader entry) => new KnownAddress(entry.ReadNodeId(1), entry.ReadString(2), entry.ReadInt64(3)));
        var credentials = new HandshakeCredentials(proofs.DrainToImmutable(), addresses)
        {
            DiskRegistry = MembershipMessageCodec.ReadDiskRegistry(ref reader, 3),
            Settings = reader.ReadRepeated(
                4, (ref WireReader entry) => new SharedSetting(entry.ReadString(1), entry.ReadString(2))),
            ClientAddress = reader.ReadString(5),
            Moves = reader.TrySeekField(6) ? MoveHistory.Decode(reader.ReadBytes(6)) : null,
        };
        reader.SkipRemainingFields();
        return credentials;
    }
}
