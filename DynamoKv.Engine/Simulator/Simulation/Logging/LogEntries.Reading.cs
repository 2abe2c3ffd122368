// Decodes log entries into trace events.

namespace DynamoKv.Engine.Simulation.Logging;

internal sealed partial class LogEntries
{
    private static TraceEvent ReadEvent(ref LogReader reader, in EntryHeader header) => header.Kind switch
    {
        EntryKind.Event => (TraceEvent)reader.ReadPayload(),
        EntryKind.Sent => ReadMessageSent(ref reader, header),
        EntryKind.Delivered => ReadMessageDelivered(ref reader, header),
        EntryKind.Committed => new WorldEvent.BatchCommitted(header.Node!.Value, (int)reader.ReadSignedVarint()),
        EntryKind.RequestEntered => new TraceEvent.RequestEntered((ClientRequest)reader.ReadPayload()),
        EntryKind.RequestForwarded => new TraceEvent.RequestForwarded(reader.ReadOperationId(), reader.ReadKey(), reader.ReadNode()!.Value),
        EntryKind.Coordinating => new TraceEvent.Coordinating(reader.ReadOperationId(), (OperationKind)reader.ReadByte(), reader.ReadKey(), reader.ReadNodes(), (int)reader.ReadSignedVarint()),
        EntryKind.VersionsStored => ReadVersionsStored(ref reader),
        EntryKind.AnswerCounted =>
            new TraceEvent.AnswerCounted(
                reader.ReadOperationId(), reader.ReadNode()!.Value, reader.ReadBoolean(),
                (int)reader.ReadSignedVarint(), (int)reader.ReadSignedVarint()),
        EntryKind.OperationSettled => new TraceEvent.OperationSettled((ClientResponse)reader.ReadPayload()),
        EntryKind.ClientAnswered => new TraceEvent.ClientAnswered((ClientResponse)reader.ReadPayload()),
        _ => throw reader.CreateFormatException($"unknown entry kind {header.Kind}"),
    };

    private static WorldEvent.MessageSent ReadMessageSent(ref LogReader reader, in EntryHeader header)
    {
        var (number, receiver) = (reader.ReadSignedVarint(), reader.ReadNode()!.Value);
        Instant? arrival = reader.ReadBoolean() ? new Instant(header.At.Microseconds + reader.ReadSignedVarint()) : null;
        return new WorldEvent.MessageSent(number, header.Node!.Value, receiver, ReadMessage(ref reader), arrival);
    }

    private static WorldEvent.MessageDelivered ReadMessageDelivered(ref LogReader reader, in EntryHeader header) => new(reader.ReadSignedVarint(), reader.ReadNode()!.Value, header.Node!.Value);

    private static Message ReadMessage(ref LogReader reader)
    {
        var kind = (MessageKind)reader.ReadByte();
        return kind switch
        {
            MessageKind.Held => (Message)reader.ReadPayload(),
            MessageKind.PutAcknowledged => new Message.ReplicaPutAcknowledged(reader.ReadOperationId()),
            MessageKind.Put => ReadPut(ref reader),
            MessageKind.ForwardedRequest => new Message.ForwardedRequest(reader.ReadOperationId(), (ClientRequest)reader.ReadPayload(), new Instant(reader.ReadSignedVarint())),
            MessageKind.ForwardedResponse => new Message.ForwardedResponse(reader.ReadOperationId(), (ClientResponse)reader.ReadPayload()),
            MessageKind.Get => ReadGet(ref reader),
            MessageKind.GetMatched =>
                new Message.ReplicaGetMatched(reader.ReadOperationId(), (ulong)reader.ReadSignedVarint()),
            MessageKind.GetAnswered => new Message.ReplicaGetAnswered(reader.ReadOperationId(), (SiblingSet)reader.ReadPayload()),
            _ => throw reader.CreateFormatException($"unknown message kind {kind}"),
        };
    }

    private static Message.ReplicaPut ReadPut(ref LogReader reader) =>
        new(reader.ReadOperationId(), reader.ReadKey(), (SiblingSet)reader.ReadPayload(), reader.ReadSignedVarint(),
            reader.ReadNode(), reader.ReadBoolean())
        {
            Replaces = new ReplacedRow((ulong)reader.ReadSignedVarint(), reader.ReadSignedVarint()),
        };

    private static Message.ReplicaGet ReadGet(ref LogReader reader) =>
        new(reader.ReadOperationId(), reader.ReadKey(), reader.ReadSignedVarint())
        {
            Digest = (ulong)reader.ReadSignedVarint(),
            IsStrict = reader.ReadBoolean(),
        };

    private static TraceEvent.VersionsStored ReadVersionsStored(ref LogReader reader)
    {
        var flags = reader.ReadByte();
        OperationId? operation = (flags & 1) == 0 ? null : reader.ReadOperationId();
        return new TraceEvent.VersionsStored(operation, reader.ReadKey(), (SiblingSet)reader.ReadPayload(), (StoreReason)(flags >> 2), (flags & 2) != 0);
    }
}
