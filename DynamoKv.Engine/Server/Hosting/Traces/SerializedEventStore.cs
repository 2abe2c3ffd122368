// Compact storage for a node's recent per-key events.
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Hosting.Traces;

/// <summary>A handle to a retained event, which is either serialized or held as an object.</summary>
/// <param name="Location">The byte chain of a serialized event, or the ID of an event held as an object.</param>
/// <param name="Length">The serialized size in bytes, or 0 if the event is held as an object.</param>
/// <param name="ValueBytes">The total size of the values in the event.</param>
internal readonly record struct StoredEventHandle(Instant At, int Location, int Length, long ValueBytes);

/// <summary>
/// Stores write events in serialized form and deserializes them on demand. Keeping them as objects would increase
/// garbage collection costs under load. Not thread-safe.
/// </summary>
internal sealed class SerializedEventStore
{
    private const int MaxSerializedValueBytes = 4_096; // Above this size, copying costs more than garbage collection.

    private const int RequestEnteredTag = 1;
    private const int VersionsStoredTag = 2;
    private const int HintStoredTag = 3;

    private readonly WireWriter _writer = new();
    private readonly ByteChainPool _chains = new();
    private readonly Dictionary<int, TraceEvent> _eventObjects = [];
    private int _lastObjectId;

    public StoredEventHandle Store(in TracedStep step)
    {
        var values = GetValueBytes(step.What);
        _writer.Clear();
        if (values > MaxSerializedValueBytes || !TrySerialize(step.What))
        {
            return new StoredEventHandle(step.At, StoreAsObject(step.What), 0, values);
        }

        var chain = ByteChainPool.EmptyChain;
        _chains.Write(ref chain, 0, _writer.Written.Span);
        return new StoredEventHandle(step.At, chain, _writer.Length, values);
    }

    public void Release(in StoredEventHandle step)
    {
        var location = step.Location;
        if (step.Length == 0)
        {
            _eventObjects.Remove(location);
        }
        else
        {
            _chains.Truncate(ref location, 0);
        }
    }

    public TracedStep Read(in StoredEventHandle step) => new(step.At, step.Length == 0
        ? _eventObjects[step.Location]
        : Read(new WireReader(_chains.Read(step.Location, step.Length), new WireSkipCounters())));

    private int StoreAsObject(TraceEvent traceEvent)
    {
        do
        {
            _lastObjectId = unchecked(_lastObjectId + 1);
        }
        while (!_eventObjects.TryAdd(_lastObjectId, traceEvent));
        return _lastObjectId;
    }

    private bool TrySerialize(TraceEvent traceEvent)
    {
        switch (traceEvent)
        {
            case TraceEvent.RequestEntered entered:
                ClientRequestCodec.Write(_writer, RequestEnteredTag, entered.Request);
                return true;
            case TraceEvent.VersionsStored stored:
                var mark = _writer.BeginMessage(VersionsStoredTag);
                WriteOperation(stored.Operation);
                _writer.WriteKey(2, stored.Key);
                _writer.WriteSiblingSet(3, stored.Versions);
                _writer.WriteInt64(4, (long)stored.Reason);
                _writer.WriteBool(5, stored.IsBuffered);
                _writer.EndMessage(mark);
                return true;
            case TraceEvent.HintKept kept:
                mark = _writer.BeginMessage(HintStoredTag);
                WriteOperation(kept.Operation);
                _writer.WriteKey(2, kept.Key);
                _writer.WriteSiblingSet(3, kept.Versions);
                _writer.WriteNodeId(4, kept.Target);
                _writer.EndMessage(mark);
                return true;
            default:
                return false;
        }
    }

    private void WriteOperation(OperationId? operation)
    {
        if (operation is { } known)
        {
            _writer.OperationIdField(1, known);
        }
    }

    private static TraceEvent Read(WireReader reader)
    {
        var kind = reader.PeekFieldNumber();
        var body = reader.ReadMessage(kind);
        if (kind == RequestEnteredTag)
        {
            return new TraceEvent.RequestEntered(ClientRequestCodec.Read(body));
        }

        var (operation, key, versions) = (body.TrySeekField(1) ? body.OperationIdField(1) : (OperationId?)null, body.ReadKey(2), body.ReadSiblingSet(3));
        return kind == VersionsStoredTag
            ? new TraceEvent.VersionsStored(operation, key, versions, (StoreReason)body.ReadInt64(4), body.ReadBool(5))
            : new TraceEvent.HintKept(operation, body.ReadNodeId(4), key, versions);
    }

    private static long GetValueBytes(TraceEvent traceEvent) => traceEvent switch
    {
        TraceEvent.RequestEntered { Request: ClientRequest.Put put } => put.Content.Value.Length,
        TraceEvent.VersionsStored stored => stored.Versions.TotalValueBytes,
        TraceEvent.HintKept kept => kept.Versions.TotalValueBytes,
        _ => 0,
    };
}
