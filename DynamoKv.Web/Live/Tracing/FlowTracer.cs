namespace DynamoKv.Web.Live.Tracing;

/// <summary>
/// Appends trace events to the log, together with the messages inferred from matching send and receive events. Tracks
/// only the most recent operations. Not thread-safe.
/// </summary>
/// <param name="append">Appends an event with its time, node and cause to the log, and returns the entry.</param>
internal sealed class FlowTracer(Func<Instant, NodeId?, long, TraceEvent, LogEntry> append)
{
    private const int MaxTrackedOperations = 2_000;
    private readonly Dictionary<OperationId, OperationFlow> _flows = [];
    private readonly Queue<OperationId> _insertionOrder = new();
    private long _messageCount;

    /// <summary>Appends an event to the log, preceded by the inferred message that caused it.</summary>
    public void Add(MemberTraceEvent traceEvent)
    {
        if (EventSubject.OperationOf(traceEvent.Event) is not { } operation)
        {
            append(traceEvent.At, traceEvent.Node, 0, traceEvent.Event);
            return;
        }

        var flow = GetOrCreateFlow(operation);
        var message = flow.InferMessage(traceEvent) is { } inferred ? AppendMessage(operation, traceEvent, inferred) : 0;
        var cause = message != 0 ? message : flow.LastEntryNumber;
        var entry = append(traceEvent.At, traceEvent.Node, cause, traceEvent.Event);
        flow.RecordEvent(traceEvent, entry);
    }

    private long AppendMessage(OperationId operation, MemberTraceEvent traceEvent, InferredMessage message)
    {
        var sentAt = message.Origin.At < traceEvent.At ? message.Origin.At : traceEvent.At;
        var what = new WorldEvent.MessageSeen(++_messageCount, message.Sender, traceEvent.Node, operation, message.Kind, sentAt);
        return append(traceEvent.At, message.Sender, message.Origin.EntryNumber, what).Number;
    }

    private OperationFlow GetOrCreateFlow(OperationId operation)
    {
        if (_flows.TryGetValue(operation, out var flow))
        {
            return flow;
        }

        if (_insertionOrder.Count == MaxTrackedOperations)
        {
            _flows.Remove(_insertionOrder.Dequeue());
        }

        _insertionOrder.Enqueue(operation);
        return _flows[operation] = new OperationFlow();
    }
}
