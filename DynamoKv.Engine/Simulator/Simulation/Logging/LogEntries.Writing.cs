// Encodes trace events as log entries.

namespace DynamoKv.Engine.Simulation.Logging;

internal sealed partial class LogEntries
{
    public void Add(Instant at, NodeId? node, long cause, TraceEvent traceEvent)
    {
        var header = new EntryHeader(at, node, cause);
        if (!TryReuseSharedEntry(header))
        {
            EndEntry(Write(header, traceEvent));
            if (_recent is not null && !IsTrafficKind(_lastWrittenKind))
            {
                _recent.Add(new LogEntry(Count, at, node, cause, traceEvent));
            }
        }
    }

    public void AddMessageSent(Instant at, NodeId sender, long cause, long number, int receiver, Message message, Instant? arrival)
    {
        var header = new EntryHeader(at, sender, cause);
        if (TryReuseSharedEntry(header))
        {
            return;
        }

        var writer = BeginEntry(EntryKind.Sent, header, GetPayload(message));
        writer.WriteSignedVarint(number);
        writer.WriteNode(receiver);
        writer.WriteBoolean(arrival is not null);
        if (arrival is { } due)
        {
            writer.WriteSignedVarint(due.Microseconds - at.Microseconds);
        }

        Write(writer, message);
        EndEntry(writer);
    }

    public void AddMessageDelivered(Instant at, NodeId receiver, long cause, long number, int sender)
    {
        var header = new EntryHeader(at, receiver, cause);
        if (!TryReuseSharedEntry(header))
        {
            var writer = BeginEntry(EntryKind.Delivered, header);
            writer.WriteSignedVarint(number);
            writer.WriteNode(sender);
            EndEntry(writer);
        }
    }

    public void AddBatchCommitted(Instant at, NodeId node, int inputs)
    {
        var header = new EntryHeader(at, node, 0);
        if (!TryReuseSharedEntry(header))
        {
            var writer = BeginEntry(EntryKind.Committed, header);
            writer.WriteSignedVarint(inputs);
            EndEntry(writer);
        }
    }

    private LogWriter Write(in EntryHeader header, TraceEvent traceEvent) => traceEvent switch
    {
        TraceEvent.AnswerCounted counted => Write(header, counted),
        TraceEvent.VersionsStored stored => Write(header, stored),
        TraceEvent.OperationSettled { Discarded: null } settled =>
            WritePayloadEntry(EntryKind.OperationSettled, header, settled.Response),
        TraceEvent.ClientAnswered { IsDropped: false } answered =>
            WritePayloadEntry(EntryKind.ClientAnswered, header, answered.Response),
        TraceEvent.RequestEntered entered => WritePayloadEntry(EntryKind.RequestEntered, header, entered.Request),
        TraceEvent.Coordinating coordinating => Write(header, coordinating),
        TraceEvent.RequestForwarded forwarded => Write(header, forwarded),
        _ => WritePayloadEntry(EntryKind.Event, header, traceEvent),
    };

    private LogWriter WritePayloadEntry(EntryKind kind, in EntryHeader header, object payload)
    {
        var writer = BeginEntry(kind, header, payload);
        writer.WritePayloadReference();
        return writer;
    }

    private LogWriter Write(in EntryHeader header, TraceEvent.AnswerCounted counted)
    {
        var writer = BeginEntry(EntryKind.AnswerCounted, header);
        writer.WriteOperationId(counted.Operation);
        writer.WriteNode(counted.Replica);
        writer.WriteBoolean(counted.IsSuccess);
        writer.WriteSignedVarint(counted.Reached);
        writer.WriteSignedVarint(counted.Required);
        return writer;
    }

    private LogWriter Write(in EntryHeader header, TraceEvent.VersionsStored stored)
    {
        var writer = BeginEntry(EntryKind.VersionsStored, header, stored.Versions);
        writer.WriteByte(((int)stored.Reason << 2) | (stored.IsBuffered ? 2 : 0) | (stored.Operation is null ? 0 : 1));
        if (stored.Operation is { } operation)
        {
            writer.WriteOperationId(operation);
        }

        writer.WriteKey(stored.Key);
        writer.WritePayloadReference();
        return writer;
    }

    private LogWriter Write(in EntryHeader header, TraceEvent.Coordinating coordinating)
    {
        var writer = BeginEntry(EntryKind.Coordinating, header);
        writer.WriteOperationId(coordinating.Operation);
        writer.WriteByte((int)coordinating.Kind);
        writer.WriteKey(coordinating.Key);
        writer.WriteNodes(coordinating.Replicas);
        writer.WriteSignedVarint(coordinating.Required);
        return writer;
    }

    private LogWriter Write(in EntryHeader header, TraceEvent.RequestForwarded forwarded)
    {
        var writer = BeginEntry(EntryKind.RequestForwarded, header);
        writer.WriteOperationId(forwarded.Operation);
        writer.WriteKey(forwarded.Key);
        writer.WriteNode(forwarded.Coordinator);
        return writer;
    }

    private static object? GetPayload(Message message) => message switch
    {
        Message.ReplicaPutAcknowledged or Message.ReplicaGet or Message.ReplicaGetMatched => null,
        Message.ReplicaPut put => put.Versions,
        Message.ForwardedRequest forwarded => forwarded.Request,
        Message.ForwardedResponse forwarded => forwarded.Response,
        Message.ReplicaGetAnswered answered => answered.Versions,
        _ => message,
    };

    private static void Write(LogWriter writer, Message message)
    {
        switch (message)
        {
            case Message.ReplicaPutAcknowledged acknowledged:
                BeginMessage(writer, MessageKind.PutAcknowledged, acknowledged.Operation);
                break;
            case Message.ReplicaPut put:
                BeginMessage(writer, MessageKind.Put, put.Operation);
                writer.WriteKey(put.Key);
                writer.WritePayloadReference();
                writer.WriteSignedVarint(put.RingEpoch);
                writer.WriteNode(put.IntendedFor);
                writer.WriteBoolean(put.IsDurable);
                writer.WriteSignedVarint((long)put.Replaces.Digest);
                writer.WriteSignedVarint(put.Replaces.ValueBytes);
                break;
            case Message.ForwardedRequest forwarded:
                BeginMessage(writer, MessageKind.ForwardedRequest, forwarded.Operation);
                writer.WritePayloadReference();
                writer.WriteSignedVarint(forwarded.EnteredAt.Microseconds);
                break;
            case Message.ForwardedResponse forwarded:
                BeginMessage(writer, MessageKind.ForwardedResponse, forwarded.Operation);
                writer.WritePayloadReference();
                break;
            case Message.ReplicaGet get:
                BeginMessage(writer, MessageKind.Get, get.Operation);
                writer.WriteKey(get.Key);
                writer.WriteSignedVarint(get.RingEpoch);
                writer.WriteSignedVarint((long)get.Digest);
                writer.WriteBoolean(get.IsStrict);
                break;
            case Message.ReplicaGetMatched matched:
                BeginMessage(writer, MessageKind.GetMatched, matched.Operation);
                writer.WriteSignedVarint((long)matched.Digest);
                break;
            case Message.ReplicaGetAnswered answered:
                BeginMessage(writer, MessageKind.GetAnswered, answered.Operation);
                writer.WritePayloadReference();
                break;
            default:
                writer.WriteByte((int)MessageKind.Held);
                writer.WritePayloadReference();
                break;
        }
    }

    private static void BeginMessage(LogWriter writer, MessageKind kind, OperationId operation)
    {
        writer.WriteByte((int)kind);
        writer.WriteOperationId(operation);
    }

    private void EndEntry(LogWriter writer)
    {
        _offsets.Add(writer.EndRecord());
        Count++;
    }

    private bool TryReuseSharedEntry(in EntryHeader header)
    {
        if (Count == _offsets.Count)
        {
            return false;
        }

        VerifyReplayedEntry(header);
        Count++;
        return true;
    }
}
