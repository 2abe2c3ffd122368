namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes the messages that nodes exchange for a client operation.</summary>
internal static class OperationMessageCodec
{
    public static void Write(WireWriter writer, Message.OfOperation message)
    {
        var mark = writer.BeginMessage(GetFieldNumber(message));
        writer.OperationIdField(1, message.Operation);
        switch (message)
        {
            case Message.ReplicaPut put:
                writer.WriteKey(2, put.Key);
                writer.WriteSiblingSet(3, put.Versions);
                writer.WriteInt64(4, put.RingEpoch);
                writer.WriteNodeId(5, put.IntendedFor);
                writer.WriteBool(6, !put.IsDurable);
                Write(writer, 7, put.Replaces);
                break;
            case Message.BulkPut bulk: BulkPutCodec.Write(writer, bulk); break;
            case Message.BulkPutAnswered answered: BulkPutCodec.Write(writer, answered); break;
            case Message.ReplicaGet get:
                writer.WriteKey(2, get.Key);
                writer.WriteInt64(3, get.RingEpoch);
                writer.WriteFixed64(4, get.Digest);
                writer.WriteBool(5, get.IsStrict);
                break;
            case Message.ReplicaGetAnswered answered: writer.WriteSiblingSet(2, answered.Versions); break;
            case Message.ReplicaGetMatched matched: writer.WriteFixed64(2, matched.Digest); break;
            case Message.ReadRepair repair:
                writer.WriteKey(2, repair.Key);
                writer.WriteSiblingSet(3, repair.Versions);
                writer.WriteNodeId(4, repair.IntendedFor);
                break;
            case Message.ReplicaPutRefused refused: writer.WriteInt64(2, (int)refused.Reason); break;
            case Message.ReplicaGetRefused refused:
                writer.WriteInt64(2, (int)refused.Reason);
                writer.WriteBool(3, refused.IsWithheld);
                WriteEvidence(writer, 4, refused.Evidence);
                break;
            case Message.ForwardedRequest forwarded:
                ClientRequestCodec.Write(writer, 2, forwarded.Request);
                writer.WriteInstant(3, forwarded.EnteredAt);
                writer.WriteInstant(4, forwarded.SentAt);
                break;
            case Message.ForwardedBatch batch: WriteBatch(writer, batch); break;
            case Message.ForwardedResponse forwarded: ClientResponseCodec.Write(writer, 2, forwarded.Response); break;
        }

        writer.EndMessage(mark);
    }

    public static Message? Read(int kind, ref WireReader reader) => kind switch
    {
        EnvelopeField.ReplicaPut => new Message.ReplicaPut(
            reader.OperationIdField(1), reader.ReadKey(2), reader.ReadSiblingSet(3), reader.ReadInt64(4), reader.ReadNodeIdOrNull(5), !reader.ReadBool(6))
        {
            Replaces = ReadReplacedRow(ref reader, 7),
        },
        EnvelopeField.ReplicaPutAcknowledged => new Message.ReplicaPutAcknowledged(reader.OperationIdField(1)),
        EnvelopeField.ReplicaPutRefused => new Message.ReplicaPutRefused(reader.OperationIdField(1), reader.ReadEnum<RefusalReason>(2)),
        EnvelopeField.BulkPut or EnvelopeField.MixedBulkPut or EnvelopeField.HintedBulkPut =>
            BulkPutCodec.ReadPut(ref reader),
        EnvelopeField.BulkPutAnswered or EnvelopeField.MixedBulkPutAnswered => BulkPutCodec.ReadResponse(ref reader),
        EnvelopeField.ReplicaGet => new Message.ReplicaGet(reader.OperationIdField(1), reader.ReadKey(2), reader.ReadInt64(3))
        {
            Digest = reader.ReadFixed64(4),
            IsStrict = reader.ReadBool(5),
        },
        EnvelopeField.ReplicaGetAnswered => new Message.ReplicaGetAnswered(reader.OperationIdField(1), reader.ReadSiblingSet(2)),
        EnvelopeField.ReplicaGetMatched => new Message.ReplicaGetMatched(reader.OperationIdField(1), reader.ReadFixed64(2)),
        EnvelopeField.ReplicaGetRefused => new Message.ReplicaGetRefused(reader.OperationIdField(1), reader.ReadEnum<RefusalReason>(2))
        {
            IsWithheld = reader.ReadBool(3),
            Evidence = reader.TrySeekField(4) ? ReadEvidence(reader.ReadMessage(4)) : null,
        },
        EnvelopeField.ReadRepair => new Message.ReadRepair(reader.OperationIdField(1), reader.ReadKey(2), reader.ReadSiblingSet(3), reader.ReadNodeIdOrNull(4)),
        EnvelopeField.ReadRepairAcknowledged => new Message.ReadRepairAcknowledged(reader.OperationIdField(1)),
        EnvelopeField.ForwardedRequest =>
            new Message.ForwardedRequest(
                reader.OperationIdField(1), ClientRequestCodec.Read(reader.ReadMessage(2)),
                reader.ReadInstant(3))
            { SentAt = reader.ReadInstant(4) },
        EnvelopeField.ForwardedBatch => ReadBatch(ref reader),
        EnvelopeField.ForwardedResponse => new Message.ForwardedResponse(reader.OperationIdField(1), ClientResponseCodec.Read(reader.ReadMessage(2))),
        _ => null,
    };

    /// <summary>Writes a <see cref="ReplacedRow"/> as two consecutive fields.</summary>
    public static void Write(WireWriter writer, int field, ReplacedRow row)
    {
        writer.WriteFixed64(field, row.Digest);
        writer.WriteInt64(field + 1, row.ValueBytes);
    }

    public static ReplacedRow ReadReplacedRow(ref WireReader reader, int field) => new(reader.ReadFixed64(field), reader.ReadInt64(field + 1));

    private static void WriteBatch(WireWriter writer, Message.ForwardedBatch batch)
    {
        foreach (var request in batch.Requests)
        {
            ClientRequestCodec.Write(writer, 2, request);
        }

        writer.WriteInstant(3, batch.EnteredAt);
        writer.WriteInstant(4, batch.SentAt);
    }

    private static Message.ForwardedBatch ReadBatch(ref WireReader reader)
    {
        var operation = reader.OperationIdField(1);
        var requests = ImmutableArray.CreateBuilder<ClientRequest>(reader.CountOccurrences(2));
        while (reader.TrySeekField(2))
        {
            requests.Add(ClientRequestCodec.Read(reader.ReadMessage(2)));
        }

        return new(operation, requests.DrainToImmutable(), reader.ReadInstant(3)) { SentAt = reader.ReadInstant(4) };
    }

    private static void WriteEvidence(WireWriter writer, int field, AuditEvidence? evidence)
    {
        if (evidence is null)
        {
            return;
        }

        var mark = writer.BeginMessage(field);
        if (evidence.Versions is { } versions)
        {
            writer.WriteSiblingSet(1, versions);
        }

        MembershipMessageCodec.WriteHorizon(writer, 2, evidence.DiskHorizon);
        writer.EndMessage(mark);
    }

    private static AuditEvidence ReadEvidence(WireReader reader) => new(
        reader.TrySeekField(1) ? reader.ReadSiblingSet(1) : null, MembershipMessageCodec.ReadHorizon(ref reader, 2));

    private static int GetFieldNumber(Message.OfOperation message) => message switch
    {
        Message.ReplicaPut => EnvelopeField.ReplicaPut,
        Message.ReplicaPutAcknowledged => EnvelopeField.ReplicaPutAcknowledged,
        Message.BulkPut { IntendedFor: not null } => EnvelopeField.HintedBulkPut,
        Message.BulkPut bulk =>
            bulk.Rows.Any(row => row.Entry is not null) ? EnvelopeField.MixedBulkPut : EnvelopeField.BulkPut,
        Message.BulkPutAnswered answered => answered.Refused.Any(row => row.Entry is not null)
            ? EnvelopeField.MixedBulkPutAnswered
            : EnvelopeField.BulkPutAnswered,
        Message.ReplicaGet => EnvelopeField.ReplicaGet,
        Message.ReplicaGetAnswered => EnvelopeField.ReplicaGetAnswered,
        Message.ReplicaGetMatched => EnvelopeField.ReplicaGetMatched,
        Message.ReadRepair => EnvelopeField.ReadRepair,
        Message.ReadRepairAcknowledged => EnvelopeField.ReadRepairAcknowledged,
        Message.ReplicaPutRefused => EnvelopeField.ReplicaPutRefused,
        Message.ReplicaGetRefused => EnvelopeField.ReplicaGetRefused,
        Message.ForwardedRequest => EnvelopeField.ForwardedRequest,
        Message.ForwardedBatch => EnvelopeField.ForwardedBatch,
        Message.ForwardedResponse => EnvelopeField.ForwardedResponse,
    };
}
