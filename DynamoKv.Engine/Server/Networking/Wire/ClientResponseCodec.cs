namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes responses to client requests.</summary>
internal static class ClientResponseCodec
{
    private const int ReadResultField = 4;
    private const int WriteResultField = 5;
    private const int DeleteResultField = 6;
    private const int NothingToDeleteField = 7;
    private const int AlreadyExistsField = 8;
    private const int TooManySiblingsField = 9;
    private const int QuorumFailedField = 10;
    private const int TimedOutField = 11;
    private const int RejectedField = 12;
    private const int OverloadedField = 13;
    private const int ChangedField = 14;

    public static void Write(WireWriter writer, int field, ClientResponse response)
    {
        var outer = writer.BeginMessage(field);
        writer.OperationIdField(1, response.Operation);
        writer.WriteNodeId(2, response.Coordinator);
        writer.ParticipationField(3, response.Replicas);
        var mark = writer.BeginMessage(GetFieldNumber(response));
        WriteBody(writer, response);
        writer.EndMessage(mark);
        writer.EndMessage(outer);
    }

    public static ClientResponse Read(WireReader reader)
    {
        var (operation, coordinator, replicas) = (reader.OperationIdField(1), reader.ReadNodeId(2), reader.ParticipationField(3));
        var kind = reader.PeekFieldNumber();
        var body = reader.ReadMessage(kind);
        ClientResponse response = kind switch
        {
            ReadResultField => new ClientResponse.Read(operation, coordinator, replicas, body.ReadSiblingSet(1), body.ContextField(2), body.NodeListField(3)),
            WriteResultField => new ClientResponse.Written(operation, coordinator, replicas, body.ReadSiblingSet(1), body.DotField(2)),
            DeleteResultField => new ClientResponse.Deleted(operation, coordinator, replicas, body.ReadSiblingSet(1), body.DotField(2)),
            NothingToDeleteField => new ClientResponse.NothingToDelete(operation, coordinator, replicas, body.ContextField(1)),
            AlreadyExistsField => new ClientResponse.AlreadyExists(operation, coordinator, replicas, body.ContextField(1)),
            TooManySiblingsField => new ClientResponse.TooManySiblings(
                operation, coordinator, replicas, body.ReadInt32(1), body.ReadInt32(2), body.ContextField(3)),
            QuorumFailedField => new ClientResponse.QuorumMissed(operation, coordinator, replicas, body.ReadEnum<OperationKind>(1), body.ReadBool(2))
            {
                IsKeyWithheld = body.ReadBool(3),
                IsDiskFull = body.ReadBool(4),
            },
            TimedOutField => new ClientResponse.TimedOut(
                operation, coordinator, replicas, body.ReadEnum<OperationKind>(1), TimeSpan.FromTicks(body.ReadInt64(2))),
            RejectedField => new ClientResponse.Refused(operation, coordinator, replicas, body.ReadString(1))
            {
                Code = body.ReadEnum<RejectionCode>(2),
            },
            OverloadedField => new ClientResponse.Overloaded(operation, coordinator, replicas, body.ReadInt32(1)),
            ChangedField => new ClientResponse.Changed(operation, coordinator, replicas, body.ContextField(1)),
            _ => throw new UnknownWireValueException("response type"),
        };
        body.SkipRemainingFields();
        reader.SkipRemainingFields();
        return response;
    }

    private static int GetFieldNumber(ClientResponse response) => response switch
    {
        ClientResponse.Read => ReadResultField,
        ClientResponse.Written => WriteResultField,
        ClientResponse.Deleted => DeleteResultField,
        ClientResponse.NothingToDelete => NothingToDeleteField,
        ClientResponse.AlreadyExists => AlreadyExistsField,
        ClientResponse.TooManySiblings => TooManySiblingsField,
        ClientResponse.QuorumMissed => QuorumFailedField,
        ClientResponse.TimedOut => TimedOutField,
        ClientResponse.Refused => RejectedField,
        ClientResponse.Overloaded => OverloadedField,
        ClientResponse.Changed => ChangedField,
    };

    private static void WriteBody(WireWriter writer, ClientResponse response)
    {
        switch (response)
        {
            case ClientResponse.Read read:
                writer.WriteSiblingSet(1, read.Versions);
                writer.ContextField(2, read.Context);
                writer.NodeListField(3, read.Repaired);
                break;
            case ClientResponse.Stored stored:
                writer.WriteSiblingSet(1, stored.Versions);
                writer.DotField(2, stored.Dot);
                break;
            case ClientResponse.NothingToDelete nothing: writer.ContextField(1, nothing.Context); break;
            case ClientResponse.AlreadyExists exists: writer.ContextField(1, exists.Context); break;
            case ClientResponse.Changed changed: writer.ContextField(1, changed.Context); break;
            case ClientResponse.TooManySiblings many:
                writer.WriteInt64(1, many.Count);
                writer.WriteInt64(2, many.Limit);
                writer.ContextField(3, many.Context);
                break;
            case ClientResponse.QuorumMissed missed:
                writer.WriteInt64(1, (int)missed.Kind);
                writer.WriteBool(2, missed.MayBeSeen);
                writer.WriteBool(3, missed.IsKeyWithheld);
                writer.WriteBool(4, missed.IsDiskFull);
                break;
            case ClientResponse.TimedOut timedOut:
                writer.WriteInt64(1, (int)timedOut.Kind);
                writer.WriteInt64(2, timedOut.Waited.Ticks);
                break;
            case ClientResponse.Refused refused:
                writer.WriteString(1, refused.Reason);
                writer.WriteInt64(2, (int)refused.Code);
                break;
            case ClientResponse.Overloaded overloaded: writer.WriteInt64(1, overloaded.Limit); break;
        }
    }
}
