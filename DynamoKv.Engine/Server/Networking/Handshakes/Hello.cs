// The first round of the handshake: the caller's hello and the server's challenge.
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>The purpose for which a peer connection is opened.</summary>
internal enum ConnectionPurpose
{
    Messages,
    Question,
    Introduction,
    Probe,
}

/// <summary>The range of wire.proto versions that a node supports.</summary>
internal readonly record struct WireVersions(int Newest, int Oldest)
{
    public static WireVersions Supported => new(WireVersion.Current, WireVersion.Oldest);

    public bool IsTooOld => Newest < Supported.Oldest;

    public bool Overlaps(WireVersions other) => Newest >= other.Oldest && other.Newest >= Oldest;
}

/// <summary>Identifies one process instance of a node.</summary>
/// <param name="InstanceId">Random bytes generated at process start.</param>
/// <param name="StartedAt">A value that increases with each start of the node.</param>
/// <param name="Address">The advertised node address, or empty if none is advertised.</param>
internal sealed record ProcessInstance(byte[] InstanceId, long StartedAt, string Address)
{
    public const int InstanceIdBytes = 16;

    public bool IsSameInstance(ProcessInstance other) => InstanceId.AsSpan().SequenceEqual(other.InstanceId);
}

/// <summary>The first handshake message, which the connecting node sends.</summary>
internal sealed record Hello(
    WireVersions Versions, ConnectionPurpose ConnectionPurpose, string Cluster, NodeId Sender, NodeId? Receiver, byte[] Nonce, ProcessInstance Process)
{
    public const int NonceBytes = 32;

    public byte[] Encode()
    {
        var writer = new WireWriter();
        writer.WriteInt64(1, Versions.Newest);
        writer.WriteInt64(2, Versions.Oldest);
        writer.WriteInt64(3, (int)ConnectionPurpose);
        writer.WriteString(4, Cluster);
        writer.WriteNodeId(5, Sender);
        writer.WriteNodeId(6, Receiver);
        writer.WriteBytes(7, Nonce);
        writer.WriteBytes(8, Process.InstanceId);
        writer.WriteInt64(9, Process.StartedAt);
        writer.WriteString(10, Process.Address);
        return writer.Written.ToArray();
    }

    public static Hello Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, new WireSkipCounters());
        var hello = new Hello(
            new WireVersions(reader.ReadInt32(1), reader.ReadInt32(2)), reader.ReadEnum<ConnectionPurpose>(3), reader.ReadString(4), reader.ReadNodeId(5), reader.ReadNodeIdOrNull(6),
            NonceReader.Read(ref reader, 7, NonceBytes), new ProcessInstance(NonceReader.Read(ref reader, 8, ProcessInstance.InstanceIdBytes), reader.ReadInt64(9), reader.ReadString(10)));
        reader.SkipRemainingFields();
        return hello;
    }
}

/// <summary>The server's reply to a hello, with its identity and a nonce.</summary>
internal sealed record HandshakeChallenge(WireVersions Versions, NodeId Receiver, byte[] Nonce, ProcessInstance Process)
{
    public byte[] Encode()
    {
        var writer = new WireWriter();
        writer.WriteInt64(1, Versions.Newest);
        writer.WriteInt64(2, Versions.Oldest);
        writer.WriteNodeId(3, Receiver);
        writer.WriteBytes(4, Nonce);
        writer.WriteBytes(5, Process.InstanceId);
        writer.WriteInt64(6, Process.StartedAt);
        writer.WriteString(7, Process.Address);
        return writer.Written.ToArray();
    }

    public static HandshakeChallenge Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, new WireSkipCounters());
        var challenge = new HandshakeChallenge(
            new WireVersions(reader.ReadInt32(1), reader.ReadInt32(2)), reader.ReadNodeId(3), NonceReader.Read(ref reader, 4, Hello.NonceBytes),
            new ProcessInstance(NonceReader.Read(ref reader, 5, ProcessInstance.InstanceIdBytes), reader.ReadInt64(6), reader.ReadString(7)));
        reader.SkipRemainingFields();
        return challenge;
    }
}

/// <summary>Reads fixed-length random values from handshake messages.</summary>
internal static class NonceReader
{
    public static byte[] Read(ref WireReader reader, int field, int length)
    {
        var bytes = reader.ReadBytes(field);
        return bytes.Length == length ? bytes.ToArray() : throw new WireException($"The handshake contains {bytes.Length} random bytes instead of the expected {length}.");
    }
}
