// Serializes and deserializes the versions, requests and responses that log entries refer to.

namespace DynamoKv.Engine.Simulation.Logging;

internal sealed partial class InternedValues
{
    private const int MaxClockEntries = 8;
    private const int MaxValueBytes = 1 << 10;
    // Limits the cost of reserializing an old key's versions on each read.
    private const int MaxVersionsBytes = 1 << 10;

    private enum PayloadKind : byte
    {
        Versions,
        Get,
        Put,
        Delete,
        Written,
        Deleted,
        Read,
    }

    private long Write(object value) => value switch
    {
        SiblingSet versions => Write(versions),
        ClientRequest request => Write(request),
        ClientResponse response => Write(response),
        string or NodeId[] => InternReference(value),
        _ => AddReference(value),
    };

    private object Read(long offset)
    {
        var reader = new LogReader(this, offset);
        var kind = (PayloadKind)reader.ReadByte();
        return kind switch
        {
            PayloadKind.Versions => reader.ReadVersions(),
            PayloadKind.Get or PayloadKind.Put or PayloadKind.Delete => ReadRequest(ref reader, kind),
            _ => ReadResponse(ref reader, kind),
        };
    }

    private long Write(SiblingSet versions)
    {
        if (SiblingSetFormat.GetMaxEncodedSize(versions) > MaxVersionsBytes)
        {
            return AddReference(versions);
        }

        var writer = Writer.BeginRecord(null);
        writer.WriteByte((int)PayloadKind.Versions);
        writer.WriteVersions(versions);
        return writer.EndRecord() << 1;
    }

    private long Write(ClientRequest request)
    {
        var (kind, context, content) = request switch
        {
            ClientRequest.Put put => (PayloadKind.Put, put.Context, put.Content),
            ClientRequest.Delete delete => (PayloadKind.Delete, delete.Context, null),
            _ => (PayloadKind.Get, null, null),
        };
        if (request.Options != RequestOptions.None || context?.Clock.Count > MaxClockEntries
            || (content is not null && !IsSmallText(content)) || request is ClientRequest.Delete { Metadata: not "" })
        {
            return AddReference(request);
        }

        var writer = Writer.BeginRecord(null);
        writer.WriteByte((int)kind);
        writer.WriteOperationId(request.Operation);
        writer.WriteKey(request.Key);
        if (kind != PayloadKind.Get)
        {
            Write(writer, context);
        }

        if (request is ClientRequest.Put { OnlyIfAbsent: var onlyIfAbsent })
        {
            writer.WriteBoolean(onlyIfAbsent);
            writer.WriteVarint(content!.Value.Length);
            writer.WriteBytes(content.Value.Span);
        }

        return writer.EndRecord() << 1;
    }

    private static ClientRequest ReadRequest(ref LogReader reader, PayloadKind kind)
    {
        var (operation, key) = (reader.ReadOperationId(), reader.ReadKey());
        if (kind == PayloadKind.Get)
        {
            return new ClientRequest.Get(operation, key, RequestOptions.None);
        }

        var context = ReadContext(ref reader);
        if (kind == PayloadKind.Delete)
        {
            return new ClientRequest.Delete(operation, key, RequestOptions.None, context);
        }

        var onlyIfAbsent = reader.ReadBoolean();
        var content = new WriteContent(reader.ReadMemory(reader.ReadVarint()), WriteContent.TextContentType);
        return new ClientRequest.Put(operation, key, RequestOptions.None, content, context, onlyIfAbsent);
    }

    private static bool IsSmallText(WriteContent content) =>
        content is { IsPlainTextWithoutTtlOrMetadata: true, Value.Length: <= MaxValueBytes };

    private long Write(ClientResponse response)
    {
        var replicas = response.Replicas;
        var (kind, versions) = response switch
        {
            ClientResponse.Written written => (PayloadKind.Written, written.Versions),
            ClientResponse.Deleted deleted => (PayloadKind.Deleted, deleted.Versions),
            ClientResponse.Read { Context.Clock.Count: <= MaxClockEntries } read => (PayloadKind.Read, read.Versions),
            _ => (default, null),
        };
        if (versions is null || !replicas.Hinted.IsEmpty)
        {
            return AddReference(response);
        }

        var writer = Writer.BeginRecord(versions);
        writer.WriteByte((int)kind);
        writer.WritePayloadReference();
        writer.WriteOperationId(response.Operation);
        writer.WriteNode(response.Coordinator);
        writer.WriteNodes(replicas.Asked);
        var (succeeded, failed, silent) = replicas.ResultMasks;
        writer.WriteSignedVarint((long)succeeded);
        writer.WriteSignedVarint((long)failed);
        writer.WriteSignedVarint((long)silent);
        writer.WriteSignedVarint(replicas.Required);
        if (response is ClientResponse.Read { Context: var context, Repaired: var repaired })
        {
            Write(writer, context);
            writer.WriteNodes(repaired);
        }
        else if (response is ClientResponse.Stored { Dot: var dot })
        {
            writer.WriteNode(dot.Actor.Node);
            writer.WriteSignedVarint(dot.Actor.Incarnation);
            writer.WriteSignedVarint(dot.Counter);
        }

        return writer.EndRecord() << 1;
    }

    private static ClientResponse ReadResponse(ref LogReader reader, PayloadKind kind)
    {
        var versions = (SiblingSet)reader.ReadPayload();
        var (operation, coordinator, asked) = (reader.ReadOperationId(), reader.ReadNode()!.Value, reader.ReadNodes());
        var replicas = new Participation(asked, (ulong)reader.ReadSignedVarint(), (ulong)reader.ReadSignedVarint(), (ulong)reader.ReadSignedVarint(), (int)reader.ReadSignedVarint());
        if (kind == PayloadKind.Read)
        {
            return new ClientResponse.Read(operation, coordinator, replicas, versions, ReadContext(ref reader)!, reader.ReadNodes());
        }

        var dot = new Dot(new VersionActor(reader.ReadNode()!.Value, reader.ReadSignedVarint()), reader.ReadSignedVarint());
        return kind == PayloadKind.Written
            ? new ClientResponse.Written(operation, coordinator, replicas, versions, dot)
            : new ClientResponse.Deleted(operation, coordinator, replicas, versions, dot);
    }

    private static void Write(LogWriter writer, CausalContext? context)
    {
        writer.WriteBoolean(context is not null);
        if (context is not null)
        {
            writer.WriteClock(context.Clock);
            writer.WriteNode(context.FastestReplica);
        }
    }

    private static CausalContext? ReadContext(ref LogReader reader) => reader.ReadBoolean() ? new CausalContext(reader.ReadClock(MaxClockEntries), reader.ReadNode()) : null;
}
