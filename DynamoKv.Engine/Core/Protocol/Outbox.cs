// The outputs of a node: messages, responses, timers and trace events.
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Protocol;

/// <summary>A message and its destination node.</summary>
internal readonly record struct OutgoingMessage(NodeId Receiver, Message Message);

/// <summary>A timer and the delay after which it fires.</summary>
internal readonly record struct ScheduledTimer(TimeSpan Delay, NodeTimer Timer);

/// <summary>Collects a node's outputs while it processes one batch of inputs.</summary>
/// <remarks>
/// The host releases the outputs only after committing the store, so nothing is acknowledged before it is durable. A
/// real node may send requests earlier (docs/adr/0036). The outbox is reused across batches.
/// </remarks>
/// <param name="isTracing">True to record all trace events.</param>
internal sealed class Outbox(bool isTracing)
{
    private readonly List<OutgoingMessage> _messages = [];
    private readonly List<ClientResponse> _responses = [];
    private readonly List<CommandAnswer> _commandResponses = [];
    private readonly List<ScheduledTimer> _timers = [];
    private readonly List<TraceEvent> _traceEvents = [];

    /// <summary>True if full tracing is enabled. A node checks this flag before it creates a detailed event.</summary>
    public bool IsTracing { get; } = isTracing;

    /// <summary>
    /// True if key changes and errors are recorded even without full tracing. Defaults to <see cref="IsTracing"/>.
    /// </summary>
    public bool IsNotingChanges { get; init; } = isTracing;

    /// <summary>The outgoing messages, in send order.</summary>
    public IReadOnlyList<OutgoingMessage> Messages => _messages;

    public IReadOnlyList<ClientResponse> Responses => _responses;

    public IReadOnlyList<CommandAnswer> Answers => _commandResponses;

    /// <summary>The scheduled timers, in the order requested.</summary>
    public IReadOnlyList<ScheduledTimer> Timers => _timers;

    /// <summary>The trace events, in order. Empty if tracing is disabled.</summary>
    public IReadOnlyList<TraceEvent> Traced => _traceEvents;

    internal (int Traces, int Messages, int Timers, int Responses, int Answers) Counts =>
        (_traceEvents.Count, _messages.Count, _timers.Count, _responses.Count, _commandResponses.Count);

    internal ReadOnlySpan<TraceEvent> TracedSpan => CollectionsMarshal.AsSpan(_traceEvents);

    internal ReadOnlySpan<OutgoingMessage> MessageSpan => CollectionsMarshal.AsSpan(_messages);

    /// <summary>Queues a message. Delivery is not guaranteed.</summary>
    public void Send(NodeId receiver, Message message) => _messages.Add(new OutgoingMessage(receiver, message));

    public void Reply(ClientResponse response) => _responses.Add(response);

    public void Answer(CommandAnswer answer) => _commandResponses.Add(answer);

    /// <summary>Schedules a timer. The delay must not be negative.</summary>
    public void Schedule(TimeSpan delay, NodeTimer timer) => _timers.Add(new ScheduledTimer(delay, timer));

    public void Trace(TraceEvent what)
    {
        if (IsNotingChanges)
        {
            // SetCount avoids the array covariance check in List.Add.
            CollectionsMarshal.SetCount(_traceEvents, _traceEvents.Count + 1);
            CollectionsMarshal.AsSpan(_traceEvents)[^1] = what;
        }
    }

    /// <summary>Removes the messages that were already sent and returns their count.</summary>
    internal int RemoveMessages(Predicate<OutgoingMessage> wasSent) => _messages.RemoveAll(wasSent);

    internal void RemoveMessageAt(int index) => _messages.RemoveAt(index);

    public void Clear()
    {
        _messages.Clear();
        _responses.Clear();
        _commandResponses.Clear();
        _timers.Clear();
        _traceEvents.Clear();
    }
}
