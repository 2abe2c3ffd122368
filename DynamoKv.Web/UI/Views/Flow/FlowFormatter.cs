using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Formats the display text for elements of the space-time diagram.</summary>
public static class FlowFormatter
{
    public static string FormatLabel(FlowMessage message)
    {
        var label = message.State == FlowMessageState.Dropped
            ? TextTemplate.Format(
                "{0} {1} → {2} ✕ {3}",
                MessageStyles.GetShortName(message.Style), message.Sender, message.Receiver, FormatDropReason(message.DropReason))
            : AppendGroupSize(MessageStyles.GetShortName(message.Style), message);
        label = message.QuorumPosition is { } count ? TextTemplate.Format("{0} {1}", label, count) : label;
        return message.OriginalNumber is null ? label : label + " ²";
    }

    /// <summary>Formats an operation's diagram label, such as "put cart:alice ✓".</summary>
    public static string FormatLabel(FlowOperationBar bar) => TextTemplate.Format("{0} {1}", Format(bar), bar.State switch
    {
        OperationState.Running => TextTemplate.Format(FlowText.WaitingForCoordinator, bar.EffectiveCoordinator),
        OperationState.Succeeded => "✓",
        OperationState.Failed => "✕",
        _ => "?",
    });

    public static string FormatLabel(FlowSpan span) => span.Kind == FlowSpanKind.Missing ? TextTemplate.Format(FlowText.NoTraceFrom, span.Node) : Format(span.Kind);

    public static string FormatState(FlowMessage message)
    {
        var state = message.State switch
        {
            FlowMessageState.Delivered => FlowText.Delivered,
            FlowMessageState.InFlight => FlowText.InFlight,
            _ => TextTemplate.Format(FlowText.Lost, FormatDropReason(message.DropReason)),
        };
        return message.OriginalNumber is { } original ? TextTemplate.Format(FlowText.DuplicateOf, state, original) : state;
    }

    public static string FormatDropReason(DropReason? reason) => reason switch
    {
        DropReason.Partition => FlowText.LostPartition,
        DropReason.ReceiverDown => FlowText.LostDown,
        DropReason.Loss => FlowText.LostPacketLoss,
        null => FlowText.LostUnknown,
        _ => FlowText.LostManually,
    };

    public static string Format(FlowSpanKind kind) => kind switch
    {
        FlowSpanKind.Down => RunPageText.ConditionDown,
        FlowSpanKind.Paused => RunPageText.ConditionPaused,
        _ => FlowText.NoTrace,
    };

    public static string Format(FlowRelation relation) => relation switch
    {
        FlowRelation.Selected => FlowText.IsSelected,
        FlowRelation.Past => FlowText.IsPast,
        FlowRelation.Future => FlowText.IsFuture,
        _ => "–",
    };

    public static string Format(SeenMessage message) => message switch
    {
        SeenMessage.RoundTrip => FlowText.RoundTrip,
        _ => message.ToString().ToLowerInvariant(),
    };

    /// <summary>Formats an operation or group, such as "put cart:alice and 63 more".</summary>
    public static string Format(FlowOperationBar bar) => bar.GroupSize == 1
        ? OperationFormatter.Format(bar.Kind, bar.Key)
        : TextTemplate.Format(FlowText.AndMore, OperationFormatter.Format(bar.Kind, bar.Key), bar.GroupSize - 1);

    /// <summary>Formats a message's type, followed by the group size if it represents several operations.</summary>
    public static string Format(FlowMessage message) => AppendGroupSize(message.Type, message);

    public static string FormatTooltip(FlowMessage message) => TextTemplate.Format(
        FlowText.MessageLine, message.Number, Format(message), message.Sender, message.Receiver, FormatState(message), TextTemplate.FormatTime(message.SentAt));

    private static string AppendGroupSize(string label, FlowMessage message) => message.GroupSize == 1 ? label : TextTemplate.Format("{0} ×{1:N0}", label, message.GroupSize);
}
