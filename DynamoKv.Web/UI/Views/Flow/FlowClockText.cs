using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Describes the estimated clock error of each node in a real cluster.</summary>
public static class FlowClockText
{
    /// <summary>Formats a sentence that names the reference clock and each other node's estimated error.</summary>
    public static string Format(IClusterMembers session, IEnumerable<NodeId> nodes)
    {
        var others = nodes.Where(node => node != session.Self).Select(node => TextTemplate.Format(FlowText.ClockOf, node, FormatClockError(session.GetClockOffset(node)))).ToArray();
        return others.Length == 0
            ? TextTemplate.Format(FlowText.SingleClock, session.Self)
            : TextTemplate.Format(FlowText.Clocks, session.Self, TextTemplate.FormatList(others));
    }

    private static string FormatClockError(ClockOffsetEstimate? clock) => clock switch
    {
        null => FlowText.Unknown,
        { Offset.Ticks: 0 } close => TextTemplate.Format(FlowText.ClockError, close.Uncertainty.TotalMilliseconds),
        { } off => TextTemplate.Format(off.Offset > TimeSpan.Zero ? FlowText.ClockAhead : FlowText.ClockBehind, off.Uncertainty.TotalMilliseconds, off.Offset.Duration().TotalMilliseconds),
    };
}
