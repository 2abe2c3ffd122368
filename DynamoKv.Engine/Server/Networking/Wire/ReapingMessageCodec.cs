namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes tombstone reaping messages.</summary>
internal static class ReapingMessageCodec
{
    private const int WallTimeField = 4;

    public static void Write(WireWriter writer, Message.OfReaping message)
    {
        var mark = writer.BeginMessage(GetFieldNumber(message));
        writer.WriteInt64(1, message.Round);
        switch (message)
        {
            case Message.ReapProposed proposed:
                writer.WriteInt64(2, proposed.Epoch);
                WriteKeys(writer, 3, proposed.Keys);
                break;
            case Message.ReapAnswered answered when !answered.Agreed.IsEmpty:
                writer.WriteBytes(2, [.. answered.Agreed.Select(agreed => agreed ? (byte)1 : (byte)0)]);
                break;
            case Message.ReapAgreed agreed: WriteKeys(writer, 2, agreed.Keys); break;
        }

        writer.WriteInstant(WallTimeField, message.SenderWallTime);
        MembershipMessageCodec.WriteHorizon(writer, 5, (message as Message.ReapProposed)?.Horizon);
        writer.EndMessage(mark);
    }

    public static Message? Read(int kind, ref WireReader reader) => kind switch
    {
        EnvelopeField.ReapProposed => new Message.ReapProposed(
            reader.ReadInt64(1), reader.ReadInt64(2), ReadKeys(ref reader, 3))
        {
            SenderWallTime = reader.ReadInstant(WallTimeField),
            Horizon = MembershipMessageCodec.ReadHorizon(ref reader, 5),
        },
        EnvelopeField.ReapAnswered => new Message.ReapAnswered(reader.ReadInt64(1), ReadFlags(ref reader, 2))
        {
            SenderWallTime = reader.ReadInstant(WallTimeField),
        },
        EnvelopeField.ReapAgreed => new Message.ReapAgreed(reader.ReadInt64(1), ReadKeys(ref reader, 2))
        {
            SenderWallTime = reader.ReadInstant(WallTimeField),
        },
        _ => null,
    };

    private static int GetFieldNumber(Message.OfReaping message) => message switch
    {
        Message.ReapProposed => EnvelopeField.ReapProposed,
        Message.ReapAnswered => EnvelopeField.ReapAnswered,
        Message.ReapAgreed => EnvelopeField.ReapAgreed,
    };

    private static void WriteKeys(WireWriter writer, int field, ImmutableArray<ReapedKey> keys)
    {
        foreach (var (key, digest) in keys)
        {
            writer.WriteKeyDigest(field, key, digest);
        }
    }

    private static ImmutableArray<ReapedKey> ReadKeys(ref WireReader reader, int field) =>
        reader.ReadKeyDigests(field, (key, digest) => new ReapedKey(key, digest));

    // The flags are packed as one byte each, like any repeated Protobuf scalar.
    private static ImmutableArray<bool> ReadFlags(ref WireReader reader, int field)
    {
        if (!reader.TrySeekField(field))
        {
            return [];
        }

        var bytes = reader.ReadBytes(field);
        var flags = ImmutableArray.CreateBuilder<bool>(bytes.Length);
        foreach (var flag in bytes)
        {
            flags.Add(flag <= 1 ? flag == 1 : throw new WireException("The message contains a Boolean flag that is neither 0 nor 1."));
        }

        return flags.MoveToImmutable();
    }
}
