using DynamoKv.Web.UI.Views.Log;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Projects a window of the event log into the data for the space-time diagram.</summary>
internal sealed class FlowDataBuilder
{
    private readonly FlowOperationGroups _groups;
    private readonly SortedDictionary<long, FlowMessage> _messages = [];
    private readonly List<FlowEventMark> _marks = [];
    private readonly FlowSpanBuilder _spanBuilder;
    private readonly FlowOperationBarBuilder _barBuilder;
    private long _lastEndedMessageNumber;

    private FlowDataBuilder(ClusterSnapshot before, FlowOperationGroups groups)
    {
        _groups = groups;
        _spanBuilder = new FlowSpanBuilder(before);
        _barBuilder = new FlowOperationBarBuilder(before, groups);
        foreach (var message in before.InFlight.Values)
        {
            _messages[message.Number] = CreateMessage(message.Number, message.Sender, message.Receiver, message.Message, 0, message.SentAt) with { ArrivesAt = message.ArrivesAt };
        }
    }

    /// <summary>Builds the diagram data from consecutive log entries and the snapshot that precedes them.</summary>
    /// <param name="now">The displayed time, at or after the last entry.</param>
    /// <param name="groups">The operations to draw as groups, or null to draw each separately.</param>
    public static FlowDiagramData Build(
        ClusterSnapshot before, IReadOnlyList<LogEntry> entries, Instant now, bool isBackgroundShown, FlowOperationGroups? groups = null)
    {
        groups ??= FlowOperationGroups.None;
        var builder = new FlowDataBuilder(before, groups);
        foreach (var entry in entries.Where(groups.IsVisible))
        {
            builder.AddEntry(entry);
        }

        var shown = builder._messages.Values.Where(message => isBackgroundShown || !message.IsBackground).ToImmutableArray();
        var nodes = before.Nodes.Keys.Concat(builder._spanBuilder.SeenNodes).Distinct().Order().ToImmutableArray();
        return new FlowDiagramData(
            entries.Count == 0 ? before.Now : entries[0].At, now, entries.Count == 0 ? before.EventNumber + 1 : entries[0].Number,
            entries.Count == 0 ? before.EventNumber : entries[^1].Number, nodes)
        {
            Messages = shown,
            Marks = [.. builder._marks],
            Spans = builder._spanBuilder.Spans,
            FaultBands = builder._spanBuilder.FaultBands,
            OperationBars = builder._barBuilder.Bars,
            HiddenMessageCount = builder._messages.Count - shown.Length,
            CausalOrder = FlowCausalOrder.FromEntries(entries),
        };
    }

    private void AddEntry(LogEntry entry)
    {
        TrackMessage(entry);
        _spanBuilder.AddEntry(entry);
        _barBuilder.AddEntry(entry);
        if (TryCreateMark(entry) is { } mark)
        {
            _marks.Add(mark);
        }
    }

    private void TrackMessage(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.MessageSent sent:
                _messages[sent.Number] = CreateMessage(sent.Number, sent.Sender, sent.Receiver, sent.Message, entry.Number, entry.At) with { ArrivesAt = sent.ArrivesAt };
                break;
            case WorldEvent.MessageDuplicated copy when _messages.TryGetValue(copy.Number, out var original):
                _messages[copy.CopyNumber] =
                    original with
                    {
                        Number = copy.CopyNumber,
                        OriginalNumber = copy.Number,
                        ArrivesAt = copy.ArrivesAt,
                        State = FlowMessageState.InFlight,
                        EndEvent = 0,
                        EndAt = null
                    };
                break;
            case WorldEvent.MessageDelayed delayed when _messages.TryGetValue(delayed.Number, out var held):
                _messages[delayed.Number] = held with { ArrivesAt = delayed.ArrivesAt };
                break;
            case WorldEvent.MessageDelivered delivered:
                CompleteMessage(delivered.Number, entry, FlowMessageState.Delivered, null);
                break;
            case WorldEvent.MessageDropped dropped:
                CompleteMessage(dropped.Number, entry, FlowMessageState.Dropped, dropped.Reason);
                break;
            case WorldEvent.MessageSeen seen:
                _messages[seen.Number] = new FlowMessage(
                    seen.Number, seen.Node, seen.Receiver, FlowFormatter.Format(seen.What), MessageStyles.GetStyle(seen.What), entry.Cause, seen.LeftAt)
                { Operation = seen.Operation, GroupSize = _groups.GetGroupSize(seen.Operation), State = FlowMessageState.Delivered, EndEvent = entry.Number, EndAt = entry.At };
                break;
            case TraceEvent.AnswerCounted { IsSuccess: true } counted when counted.Reached <= counted.Required:
                RecordQuorumPosition(counted);
                break;
            default:
                break;
        }
    }

    /// <summary>
    /// Labels the response that just arrived with its position in the quorum, such as "2/2". The coordinator's own
    /// response is not a message, so it gets no label.
    /// </summary>
    private void RecordQuorumPosition(TraceEvent.AnswerCounted counted)
    {
        if (_messages.GetValueOrDefault(_lastEndedMessageNumber) is { } response && (response.Operation, response.Sender) == (counted.Operation, counted.Replica))
        {
            var count = TextTemplate.Format("{0}/{1}", counted.Reached, counted.Required);
            _messages[_lastEndedMessageNumber] = response with { QuorumPosition = count };
        }
    }

    private void CompleteMessage(long number, LogEntry entry, FlowMessageState state, DropReason? reason)
    {
        if (_messages.TryGetValue(number, out var message))
        {
            _messages[number] = message with { State = state, DropReason = reason, EndEvent = entry.Number, EndAt = entry.At };
            _lastEndedMessageNumber = number;
        }
    }

    private static FlowMessage CreateMessage(long number, NodeId sender, NodeId receiver, Message message, long sentEvent, Instant sentAt) =>
        new(number, sender, receiver, LogEventFormatter.FormatName(message), MessageStyles.GetStyle(message), sentEvent, sentAt)
        {
            Operation = message is Message.OfOperation { Operation: var operation } ? operation : null,
        };

    /// <summary>Creates a mark for an operation, hint or node lifecycle event, but not for background work.</summary>
    private static FlowEventMark? TryCreateMark(LogEntry entry) => entry.What switch
    {
        WorldEvent.NodeCrashed crashed => CreateMark(entry, crashed.Node),
        WorldEvent.NodeRestarted restarted => CreateMark(entry, restarted.Node),
        WorldEvent.NodePaused paused => CreateMark(entry, paused.Node),
        WorldEvent.NodeResumed resumed => CreateMark(entry, resumed.Node),
        WorldEvent.BitFlipped flipped => CreateMark(entry, flipped.Node),
        WorldEvent or TraceEvent.OfAntiEntropy or TraceEvent.OfMembership or TraceEvent.OfReaping or TraceEvent.BackgroundPaced => null,
        _ => entry.Node is { } node ? CreateMark(entry, node) : null,
    };

    private static FlowEventMark CreateMark(LogEntry entry, NodeId node) =>
        new(entry.Number, entry.At, node, LogEventFormatter.FormatName(entry.What), LogEventFormatter.FormatDetail(entry.What));
}
