using DynamoKv.Web.Components.Ring;

namespace DynamoKv.Web.Components.Flow;

/// <summary>What the things of the space-time diagram are called, for people.</summary>
public static class FlowNames
{
    /// <summary>A message's short word in the picture: "copy", "has it".</summary>
    public static string Word(MessageLook look) => look switch
    {
        MessageLook.Request => PlayText.LegendRequest,
        MessageLook.Copy => PlayText.LegendWrite,
        MessageLook.Acknowledged => PlayText.LegendAcknowledged,
        MessageLook.Question => PlayText.LegendRead,
        MessageLook.Answer => PlayText.LegendAnswer,
        MessageLook.Repair => PlayText.LegendRepair,
        MessageLook.Ping => PlayText.LegendPing,
        MessageLook.Handoff => ClusterText.LegendHandoff,
        MessageLook.Range => ClusterText.LegendRange,
        _ => FlowText.Background,
    };

    /// <summary>
    /// A message's word in the picture, with what became of it when that is to be seen: "copy ✕ partition".
    /// </summary>
    public static string Label(FlowMessage message)
    {
        var word = message.State == FlowState.Dropped ? TextTemplate.Fill("{0} to {1} ✕ {2}", Word(message.Look), message.Receiver, Reason(message.Reason)) : Times(Word(message.Look), message);
        word = message.Count is { } count ? TextTemplate.Fill("{0} {1}", word, count) : word;
        return message.CopyOf is null ? word : word + " ²";
    }

    /// <summary>An operation's words in the picture: "put cart:alice ✓", "put cart:alice waits for D".</summary>
    public static string Label(FlowBar bar) => TextTemplate.Fill("{0} {1}", Of(bar), bar.State switch
    {
        OperationState.Running => TextTemplate.Fill(FlowText.WaitsFor, bar.Carrier),
        OperationState.Succeeded => "✓",
        OperationState.Failed => "✕",
        _ => "?",
    });

    /// <summary>The word of a while on a lane.</summary>
    public static string Label(FlowSpan span) => span.Kind == FlowSpanKind.Missing ? TextTemplate.Fill(FlowText.NoTraceFrom, span.Node) : Of(span.Kind);

    /// <summary>
    /// What became of a message: "arrived", "under way", "lost: partition"; of a copy, that it is one.
    /// </summary>
    public static string State(FlowMessage message)
    {
        var state = message.State switch
        {
            FlowState.Delivered => FlowText.Arrived,
            FlowState.InFlight => FlowText.UnderWay,
            _ => TextTemplate.Fill(FlowText.Lost, Reason(message.Reason)),
        };
        return message.CopyOf is { } original ? TextTemplate.Fill(FlowText.CopyOf, state, original) : state;
    }

    /// <summary>Why a message is lost.</summary>
    public static string Reason(DropReason? reason) => reason switch
    {
        DropReason.Partition => FlowText.LostPartition,
        DropReason.ReceiverDown => FlowText.LostDown,
        DropReason.Loss => FlowText.LostLoss,
        null => FlowText.LostUnknown,
        _ => FlowText.LostByHand,
    };

    /// <summary>How an operation stands.</summary>
    public static string State(OperationState state) => state switch
    {
        OperationState.Running => FlowText.Waits,
        OperationState.Succeeded => FlowText.Succeeded,
        OperationState.Failed => FlowText.Failed,
        _ => FlowText.Unknown,
    };

    /// <summary>What a node was like for a while.</summary>
    public static string Of(FlowSpanKind kind) => kind switch
    {
        FlowSpanKind.Down => PlayText.ConditionDown,
        FlowSpanKind.Paused => PlayText.ConditionPaused,
        _ => FlowText.NoTrace,
    };

    /// <summary>How something stands to what is chosen; a dash: not at all.</summary>
    public static string Of(FlowRelation relation) => relation switch
    {
        FlowRelation.Chosen => FlowText.IsChosen,
        FlowRelation.Past => FlowText.IsPast,
        FlowRelation.Future => FlowText.IsFuture,
        _ => "–",
    };

    /// <summary>A message that nobody saw on its way, in the words of the log.</summary>
    public static string Of(SeenMessage message) => message switch
    {
        SeenMessage.RoundTrip => FlowText.RoundTrip,
        _ => message.ToString().ToLowerInvariant(),
    };

    /// <summary>An operation or a bulk: "put cart:alice and 63 more".</summary>
    public static string Of(FlowBar bar) =>
        bar.Size == 1 ? Of(bar.Kind, bar.Key) : TextTemplate.Fill(FlowText.AndMore, Of(bar.Kind, bar.Key), bar.Size - 1);

    /// <summary>What kind a message is; of a bulk also for how many it stands: "copy ×64".</summary>
    public static string Of(FlowMessage message) => Times(message.Type, message);

    /// <summary>An operation: "put cart:alice".</summary>
    public static string Of(OperationKind kind, Key key) => TextTemplate.Fill("{0} {1}", kind.ToString().ToLowerInvariant(), key);

    /// <summary>A message in one line, for whoever points at it.</summary>
    public static string Line(FlowMessage message) => TextTemplate.Fill(
        FlowText.MessageLine, message.Number, Of(message), message.Sender, message.Receiver, State(message), TextTemplate.Seconds(message.SentAt));

    private static string Times(string word, FlowMessage message) => message.Size == 1 ? word : TextTemplate.Fill("{0} ×{1:N0}", word, message.Size);
}
