namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes range transfer messages.</summary>
internal static class TransferMessageCodec
{
    public static void Write(WireWriter writer, Message.OfTransfer message)
    {
        var mark = writer.BeginMessage(GetFieldNumber(message));
        writer.WriteInt64(1, message.Epoch);
        switch (message)
        {
            case Message.TransferOffer offer:
                writer.WriteFixed64(2, offer.Move);
                writer.WriteInt64(3, offer.Ranges);
                writer.WriteInt64(4, offer.Keys);
                break;
            case Message.TransferRequest request:
                writer.WriteFixed64(2, request.Move);
                writer.WriteNodeId(3, request.InsteadOf);
                writer.WriteKey(4, request.After);
                writer.WriteInt64(5, request.Limit);
                break;
            case Message.TransferBatch batch: Write(writer, batch); break;
            case Message.TransferPaused paused:
                writer.WriteFixed64(2, paused.Move);
                writer.WriteNodeId(3, paused.InsteadOf);
                writer.WriteBool(4, paused.HasCorruptRows);
                break;
            case Message.TransferFinished finished: writer.WriteFixed64(2, finished.Move); break;
            case Message.StrayCheck check: WriteKeys(writer, 2, check.Keys); break;
            case Message.StrayChecked answer:
                WriteKeys(writer, 2, answer.Held);
                writer.KeyListField(3, answer.Wanted);
                break;
            case Message.StrayRows stray: WriteRows(writer, 2, stray.Rows); break;
            case Message.StrayRowsMerged merged:
                WriteKeys(writer, 2, merged.Keys);
                WriteKeys(writer, 3, merged.Rejected);
                break;
        }

        writer.EndMessage(mark);
    }

    public static Message? Read(int kind, ref WireReader reader) => kind switch
    {
        EnvelopeField.TransferOffer => new Message.TransferOffer(reader.ReadInt64(1), reader.ReadFixed64(2), reader.ReadInt32(3), reader.ReadInt64(4)),
        EnvelopeField.TransferRequest => new Message.TransferRequest(
            reader.ReadInt64(1), reader.ReadFixed64(2), reader.ReadNodeIdOrNull(3), reader.ReadKeyOrNull(4), reader.ReadInt32(5)),
        EnvelopeField.TransferBatch => new Message.TransferBatch(
            reader.ReadInt64(1), reader.ReadFixed64(2), reader.ReadNodeIdOrNull(3), reader.ReadKeyOrNull(4), ReadRows(ref reader, 5), reader.ReadKeyOrNull(6), reader.ReadBool(7),
            reader.ReadInt64(8)),
        EnvelopeField.TransferPaused => new Message.TransferPaused(reader.ReadInt64(1), reader.ReadFixed64(2), reader.ReadNodeIdOrNull(3))
        {
            HasCorruptRows = reader.ReadBool(4),
        },
        EnvelopeField.TransferFinished => new Message.TransferFinished(reader.ReadInt64(1), reader.ReadFixed64(2)),
        EnvelopeField.StrayCheck => new Message.StrayCheck(reader.ReadInt64(1), ReadKeys(ref reader, 2)),
        EnvelopeField.StrayChecked => new Message.StrayChecked(reader.ReadInt64(1), ReadKeys(ref reader, 2), reader.KeyListField(3)),
        EnvelopeField.StrayRows => new Message.StrayRows(reader.ReadInt64(1), ReadRows(ref reader, 2)),
        EnvelopeField.StrayRowsMerged => new Message.StrayRowsMerged(reader.ReadInt64(1), ReadKeys(ref reader, 2))
        {
            Rejected = ReadKeys(ref reader, 3),
        },
        _ => null,
    };

    private static int GetFieldNumber(Message.OfTransfer message) => message switch
    {
        Message.TransferOffer => EnvelopeField.TransferOffer,
        Message.TransferRequest => EnvelopeField.TransferRequest,
        Message.TransferBatch => EnvelopeField.TransferBatch,
        Message.TransferPaused => EnvelopeField.TransferPaused,
        Message.TransferFinished => EnvelopeField.TransferFinished,
        Message.StrayCheck => EnvelopeField.StrayCheck,
        Message.StrayChecked => EnvelopeField.StrayChecked,
        Message.StrayRows => EnvelopeField.StrayRows,
        Message.StrayRowsMerged => EnvelopeField.StrayRowsMerged,
    };

    private static void Write(WireWriter writer, Message.TransferBatch batch)
    {
        writer.WriteFixed64(2, batch.Move);
        writer.WriteNodeId(3, batch.InsteadOf);
        writer.WriteKey(4, batch.After);
        WriteRows(writer, 5, batch.Rows);
        writer.WriteKey(6, batch.Next);
        writer.WriteBool(7, batch.IsLast);
        writer.WriteInt64(8, batch.KeysTotal);
    }

    private static void WriteRows(WireWriter writer, int field, ImmutableArray<TransferRow> rows)
    {
        foreach (var (key, versions) in rows)
        {
            writer.WriteRow(field, key, versions);
        }
    }

    private static void WriteKeys(WireWriter writer, int field, ImmutableArray<OrphanedKey> keys)
    {
        foreach (var (key, digest) in keys)
        {
            writer.WriteKeyDigest(field, key, digest);
        }
    }

    private static ImmutableArray<TransferRow> ReadRows(ref WireReader reader, int field) =>
        reader.ReadRows(field, (key, versions) => new TransferRow(key, versions));

    private static ImmutableArray<OrphanedKey> ReadKeys(ref WireReader reader, int field) =>
        reader.ReadKeyDigests(field, (key, digest) => new OrphanedKey(key, digest));
}
