namespace DynamoKv.Engine.Protocol;

/// <summary>Extracts the key, client operation and peer node that an event refers to.</summary>
/// <remarks>All event filters use this class. A test verifies that it handles every event type.</remarks>
internal static class EventSubject
{
    /// <summary>Returns the event's key, or null unless the event has exactly one key.</summary>
    public static Key? KeyOf(TraceEvent what) => what switch
    {
        TraceEvent.RequestEntered entered => entered.Request.Key,
        TraceEvent.RequestForwarded forwarded => forwarded.Key,
        TraceEvent.Coordinating coordinating => coordinating.Key,
        TraceEvent.VersionsStored stored => stored.Key,
        TraceEvent.WriteRefused refused => refused.Key,
        TraceEvent.RowDamaged damaged => damaged.Key,
        TraceEvent.RowRemoved removed => removed.Key,
        TraceEvent.RepairSent repair => repair.Key,
        TraceEvent.FallbackAsked request => request.Key,
        TraceEvent.HintKept hint => hint.Key,
        TraceEvent.HintDelivered hint => hint.Key,
        TraceEvent.HintDropped hint => hint.Key,
        TraceEvent.HintRedirected hint => hint.Key,
        TraceEvent.KeyDiffers differs => differs.Key,
        WorldEvent.ClientAsked request => request.Key,
        WorldEvent.BitFlipped flipped => flipped.Key,
        WorldEvent.KeyShown shown => shown.Key,
        WorldEvent.MessageSent sent => MessageSubject.KeyOf(sent.Message),
        _ => null,
    };

    /// <summary>Returns true if an event refers to the given key.</summary>
    public static bool Names(TraceEvent what, Key key) => what switch
    {
        TraceEvent.RowsFlushed flushed => flushed.Keys.Contains(key),
        WorldEvent.RowsShown shown => shown.Rows.Any(row => row.Key == key),
        WorldEvent.MessageSent sent => MessageSubject.Names(sent.Message, key),
        _ => KeyOf(what) == key,
    };

    /// <summary>Returns true if an event belongs to an operation, which may share a message with others.</summary>
    public static bool BelongsTo(TraceEvent what, OperationId operation) => what is WorldEvent.MessageSent sent
        ? MessageSubject.OperationsOf(sent.Message).Contains(operation)
        : OperationOf(what) == operation;

    /// <summary>Returns the client operation that caused an event, or null if none is known.</summary>
    public static OperationId? OperationOf(TraceEvent what) => what switch
    {
        TraceEvent.RequestEntered entered => entered.Request.Operation,
        TraceEvent.RequestForwarded forwarded => forwarded.Operation,
        TraceEvent.Coordinating coordinating => coordinating.Operation,
        TraceEvent.AnswerCounted counted => counted.Operation,
        TraceEvent.OperationSettled settled => settled.Response.Operation,
        TraceEvent.ClientAnswered answered => answered.Response.Operation,
        TraceEvent.VersionsStored stored => stored.Operation,
        TraceEvent.RepairSent repair => repair.Operation,
        TraceEvent.WriteRefused refused => refused.Operation,
        TraceEvent.FallbackAsked request => request.Operation,
        TraceEvent.HintKept kept => kept.Operation,
        WorldEvent.MessageSent sent => sent.Message.About,
        WorldEvent.MessageSeen seen => seen.Operation,
        WorldEvent.ClientAsked request => request.Operation,
        WorldEvent.ClientHeard received => received.Operation,
        WorldEvent.ClientLeft left => left.Operation,
        _ => null,
    };

    /// <summary>Returns the other node involved in an event, or null if there is none.</summary>
    public static NodeId? OwnerOf(TraceEvent what) => what switch
    {
        TraceEvent.RequestForwarded forwarded => forwarded.Coordinator,
        TraceEvent.AnswerCounted counted => counted.Replica,
        TraceEvent.RepairSent repair => repair.Replica,
        TraceEvent.FallbackAsked request => request.Intended,
        TraceEvent.HintKept hint => hint.Target,
        TraceEvent.HintDelivered hint => hint.Target,
        TraceEvent.HintDropped hint => hint.Target,
        TraceEvent.HintRedirected hint => hint.Target,
        TraceEvent.ExchangeStarted exchange => exchange.Peer,
        TraceEvent.KeyDiffers differs => differs.Peer,
        TraceEvent.ExchangeEnded exchange => exchange.Peer,
        TraceEvent.PeerSuspected suspected => suspected.Peer,
        TraceEvent.PeerHeardAgain received => received.Peer,
        TraceEvent.PeerStatusChanged changed => changed.Peer,
        TraceEvent.MemberChanged changed => changed.Member,
        TraceEvent.TransferStarted transfer => transfer.Source,
        TraceEvent.TransferBatchStored transfer => transfer.Source,
        TraceEvent.TransferCompleted transfer => transfer.Source,
        WorldEvent.MessageSent sent => sent.Receiver,
        WorldEvent.MessageDelivered delivered => delivered.Sender,
        WorldEvent.MessageDropped dropped => dropped.Receiver,
        WorldEvent.MessageDelayed delayed => delayed.Receiver,
        _ => null,
    };
}
