namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes client requests.</summary>
internal static class ClientRequestCodec
{
    private const int GetField = 4;
    private const int PutField = 5;
    private const int DeleteField = 6;

    public static void Write(WireWriter writer, int field, ClientRequest request)
    {
        var mark = writer.BeginMessage(field);
        writer.OperationIdField(1, request.Operation);
        writer.WriteKey(2, request.Key);
        Write(writer, 3, request.Options);
        WriteBody(writer, request);
        writer.EndMessage(mark);
    }

    public static ClientRequest Read(WireReader reader)
    {
        var (operation, key, options) = (reader.OperationIdField(1), reader.ReadKey(2), ReadOptions(reader.ReadMessage(3)));
        var kind = reader.PeekFieldNumber();
        var body = reader.ReadMessage(kind);
        ClientRequest request = kind switch
        {
            GetField => new ClientRequest.Get(operation, key, options),
            PutField => ReadPut(operation, key, options, ref body),
            DeleteField => new ClientRequest.Delete(operation, key, options, body.ReadContextOrNull(1))
            {
                Metadata = WriteContent.ValidateMetadata(body.ReadString(2)),
            },
            _ => throw new UnknownWireValueException("request type"),
        };
        body.SkipRemainingFields();
        reader.SkipRemainingFields();
        return request;
    }

    private static void WriteBody(WireWriter writer, ClientRequest request)
    {
        switch (request)
        {
            case ClientRequest.Get: writer.EndMessage(writer.BeginMessage(GetField)); break;
            case ClientRequest.Put put: WritePut(writer, put); break;
            case ClientRequest.Delete delete:
                var mark = writer.BeginMessage(DeleteField);
                writer.ContextField(1, delete.Context);
                writer.WriteString(2, delete.Metadata);
                writer.EndMessage(mark);
                break;
            default: throw new InvalidOperationException($"{request.GetType().Name} has no field number in wire.proto.");
        }
    }

    private static void WritePut(WireWriter writer, ClientRequest.Put put)
    {
        var mark = writer.BeginMessage(PutField);
        writer.WriteBytes(1, put.Content.Value.Span);
        writer.WriteString(2, put.Content.ContentType);
        writer.WriteInt64(3, put.Content.TimeToLive?.Ticks);
        writer.ContextField(4, put.Context);
        writer.WriteBool(5, put.OnlyIfAbsent);
        writer.WriteString(6, put.Content.Metadata);
        writer.EndMessage(mark);
    }

    private static ClientRequest.Put ReadPut(OperationId operation, Primitives.Key key, RequestOptions options, ref WireReader reader)
    {
        var value = reader.ReadBytes(1).ToArray();
        var (type, timeToLive) = (reader.ReadString(2, commonValue: WriteContent.TextContentType), ToTimeSpan(reader.ReadInt64OrNull(3)));
        var (context, onlyIfAbsent) = (reader.ReadContextOrNull(4), reader.ReadBool(5));
        var content = new WriteContent(value, type) { TimeToLive = timeToLive, Metadata = reader.ReadString(6) };
        return new ClientRequest.Put(operation, key, options, content, context, onlyIfAbsent);
    }

    private static void Write(WireWriter writer, int field, RequestOptions options)
    {
        var mark = writer.BeginMessage(field);
        writer.WriteInt64(1, options.Read);
        writer.WriteInt64(2, options.Write);
        writer.WriteInt64(3, options.PrimariesRead);
        writer.WriteInt64(4, options.PrimariesWrite);
        writer.WriteInt64(5, options.Timeout?.Ticks);
        writer.WriteInt64(6, options.IsSloppy is { } isSloppy ? isSloppy ? 1 : 0 : null);
        writer.WriteBool(7, !options.NotFoundCounts);
        writer.WriteBool(8, options.IsBasicQuorum);
        writer.WriteInt64(9, options.Replicas);
        writer.WriteBool(10, options.OnlyIfUnchanged);
        writer.EndMessage(mark);
    }

    private static RequestOptions ReadOptions(WireReader reader)
    {
        if (reader.IsAtEnd)
        {
            return RequestOptions.None;
        }

        var options = new RequestOptions(
            reader.ReadInt32OrNull(1), reader.ReadInt32OrNull(2), reader.ReadInt32OrNull(3), reader.ReadInt32OrNull(4), ToTimeSpan(reader.ReadInt64OrNull(5)),
            reader.ReadInt64OrNull(6) is { } isSloppy ? isSloppy != 0 : null, !reader.ReadBool(7), reader.ReadBool(8), reader.ReadInt32OrNull(9));
        var onlyIfUnchanged = reader.ReadBool(10);
        reader.SkipRemainingFields();
        return onlyIfUnchanged ? options with { OnlyIfUnchanged = true } : options;
    }

    private static TimeSpan? ToTimeSpan(long? ticks) => ticks is { } known ? TimeSpan.FromTicks(known) : null;
}
