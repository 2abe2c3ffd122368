namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes anti-entropy messages.</summary>
internal static class AntiEntropyMessageCodec
{
    public static void Write(WireWriter writer, Message.OfAntiEntropy message)
    {
        var mark = writer.BeginMessage(GetFieldNumber(message));
        Write(writer, 1, message.Exchange);
        writer.WriteInt64(2, message.Step);
        if (message is Message.OfExchange { Terms: var terms })
        {
            Write(writer, 3, terms);
        }

        WriteBody(writer, message);
        writer.EndMessage(mark);
    }

    public static Message? Read(int kind, ref WireReader reader)
    {
        if (kind is < EnvelopeField.CompareHashes or > EnvelopeField.ExchangeRefused)
        {
            return null;
        }

        var (id, step) = (ReadExchangeId(reader.ReadMessage(1)), reader.ReadInt32(2));
        return kind switch
        {
            EnvelopeField.CompareHashes => new Message.CompareHashes(id, step, ReadTerms(reader.ReadMessage(3)), reader.ReadRepeated(4, ReadHash)),
            EnvelopeField.HashesCompared => new Message.HashesCompared(id, step, reader.ReadRepeated(3, ReadDifference)),
            EnvelopeField.ListKeys => new Message.ListKeys(
                id, step, ReadTerms(reader.ReadMessage(3)), reader.ReadRepeated(4, ReadAddress), reader.ReadKeyOrNull(5))
            {
                ByteLimit = reader.ReadInt64(6),
            },
            EnvelopeField.KeysListed => new Message.KeysListed(
                id, step, reader.ReadKeyDigests(3, (key, digest) => new KeyDigest(key, digest)), reader.ReadInt32(4), reader.ReadKeyOrNull(5)),
            EnvelopeField.SwapVersions => new Message.SwapVersions(
                id, step, ReadTerms(reader.ReadMessage(3)), reader.ReadRows(4, (key, versions) => new KeyVersions(key, versions)), reader.KeyListField(5))
            {
                ByteLimit = reader.ReadInt64(6),
            },
            EnvelopeField.VersionsSwapped => new Message.VersionsSwapped(
                id, step, reader.ReadRows(3, (key, versions) => new KeyVersions(key, versions)), reader.ReadInt32(4))
            {
                Rejected = reader.ReadInt32(5),
                Served = reader.ReadInt32(6),
            },
            _ => new Message.ExchangeRefused(id, step, reader.ReadEnum<ExchangeRefusal>(3)),
        };
    }

    private static int GetFieldNumber(Message.OfAntiEntropy message) => message switch
    {
        Message.CompareHashes => EnvelopeField.CompareHashes,
        Message.HashesCompared => EnvelopeField.HashesCompared,
        Message.ListKeys => EnvelopeField.ListKeys,
        Message.KeysListed => EnvelopeField.KeysListed,
        Message.SwapVersions => EnvelopeField.SwapVersions,
        Message.VersionsSwapped => EnvelopeField.VersionsSwapped,
        Message.ExchangeRefused => EnvelopeField.ExchangeRefused,
    };

    private static void WriteBody(WireWriter writer, Message.OfAntiEntropy message)
    {
        switch (message)
        {
            case Message.CompareHashes compare:
                foreach (var (address, hash) in compare.Nodes)
                {
                    Write(writer, 4, address, hash);
                }

                break;
            case Message.HashesCompared compared:
                foreach (var (address, left, right) in compared.Differing)
                {
                    Write(writer, 3, address, left, right);
                }

                break;
            case Message.ListKeys list:
                foreach (var leaf in list.Leaves)
                {
                    Write(writer, 4, leaf);
                }

                writer.WriteKey(5, list.After);
                writer.WriteInt64(6, list.ByteLimit);
                break;
            case Message.KeysListed listed:
                foreach (var (key, digest) in listed.Keys)
                {
                    writer.WriteKeyDigest(3, key, digest);
                }

                writer.WriteInt64(4, listed.CompleteLeaves);
                writer.WriteKey(5, listed.Reached);
                break;
            case Message.SwapVersions swap:
                WriteRows(writer, 4, swap.Offered);
                writer.KeyListField(5, swap.Wanted);
                writer.WriteInt64(6, swap.ByteLimit);
                break;
            case Message.VersionsSwapped swapped:
                WriteRows(writer, 3, swapped.Rows);
                writer.WriteInt64(4, swapped.Merged);
                writer.WriteInt64(5, swapped.Rejected);
                writer.WriteInt64(6, swapped.Served);
                break;
            case Message.ExchangeRefused refused: writer.WriteInt64(3, (int)refused.Reason); break;
        }
    }

    private static void WriteRows(WireWriter writer, int field, ImmutableArray<KeyVersions> rows)
    {
        foreach (var (key, versions) in rows)
        {
            writer.WriteRow(field, key, versions);
        }
    }

    private static void Write(WireWriter writer, int field, ExchangeId id)
    {
        var mark = writer.BeginMessage(field);
        writer.WriteNodeId(1, id.Source);
        writer.WriteInt64(2, id.Incarnation);
        writer.WriteInt64(3, id.Number);
        writer.EndMessage(mark);
    }

    private static ExchangeId ReadExchangeId(WireReader reader)
    {
        var id = new ExchangeId(reader.ReadNodeId(1), reader.ReadInt64(2), reader.ReadInt64(3));
        reader.SkipRemainingFields();
        return id;
    }

    private static void Write(WireWriter writer, int field, ExchangeTerms terms)
    {
        var mark = writer.BeginMessage(field);
        writer.WriteInt64(1, terms.RingEpoch);
        writer.WriteFixed64(2, terms.Shape);
        writer.WriteBool(3, terms.IsByHand);
        writer.EndMessage(mark);
    }

    private static ExchangeTerms ReadTerms(WireReader reader)
    {
        var terms = new ExchangeTerms(reader.ReadInt64(1), reader.ReadFixed64(2), reader.ReadBool(3));
        reader.SkipRemainingFields();
        return terms;
    }

    private static void Write(WireWriter writer, int field, MerkleAddress address, ulong first = 0, ulong second = 0)
    {
        var mark = writer.BeginMessage(field);
        writer.WriteSInt64(1, address.Range);
        writer.WriteInt64(2, address.Node);
        writer.WriteFixed64(3, first);
        writer.WriteFixed64(4, second);
        writer.EndMessage(mark);
    }

    private static MerkleAddress ReadAddress(ref WireReader reader) => new(checked((int)reader.ReadSInt64(1)), reader.ReadInt32(2));

    private static MerkleHashAt ReadHash(ref WireReader reader) => new(ReadAddress(ref reader), reader.ReadFixed64(3));

    private static MerkleDifference ReadDifference(ref WireReader reader) =>
        new(ReadAddress(ref reader), reader.ReadFixed64(3), reader.ReadFixed64(4));
}
