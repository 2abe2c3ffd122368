using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>
/// Lays out messages as lines between lanes. An in-flight message ends at the current time, and a dropped message ends
/// before it reaches the receiver's lane.
/// </summary>
internal static class FlowMessageLineLayout
{
    private const double DroppedLineFraction = 0.8;
    private const double DroppedOnSendLineFraction = 0.4;

    public static ImmutableArray<FlowMessageLine> CreateLines(FlowDiagramData data, FlowScale scale, FlowLaneLayout lanes) =>
        [.. data.Messages.Select(message => CreateLine(message, data, scale, lanes))];

    private static FlowMessageLine CreateLine(FlowMessage message, FlowDiagramData data, FlowScale scale, FlowLaneLayout lanes)
    {
        var (x1, y1, y2) = (scale.GetX(message.SentEvent, message.SentAt), lanes.GetLaneY(message.Sender), lanes.GetLaneY(message.Receiver));
        var (x2, fraction) = message.State switch
        {
            FlowMessageState.Delivered => (scale.GetX(message.EndEvent, message.EndAt ?? message.SentAt), 1),
            FlowMessageState.InFlight => (FlowScale.Width, scale.IsCausal ? 0.5 : GetProgress(message, data)),
            _ => (scale.GetX(message.EndEvent, message.EndAt ?? message.SentAt), message.EndAt == message.SentAt ? DroppedOnSendLineFraction : DroppedLineFraction),
        };
        return new FlowMessageLine(message, x1, y1, x2, y1 + ((y2 - y1) * fraction));
    }

    /// <summary>Returns the fraction of its path that an in-flight message has traveled.</summary>
    private static double GetProgress(FlowMessage message, FlowDiagramData data)
    {
        var totalMicroseconds = ((message.ArrivesAt ?? data.End) - message.SentAt).TotalMicroseconds;
        return totalMicroseconds <= 0 ? 1 : Math.Clamp((data.End - message.SentAt).TotalMicroseconds / totalMicroseconds, 0.05, 1);
    }
}
