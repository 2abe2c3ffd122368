namespace DynamoKv.Web.UI.Views.State;

/// <summary>Formats peer statuses and durations for the State view.</summary>
internal static class StateLabels
{
    public static string FormatStatus(PeerStatus status) => status switch
    {
        PeerStatus.Up => MemberStatusText.PeerUp,
        PeerStatus.Suspect => MemberStatusText.PeerSuspect,
        PeerStatus.Down => MemberStatusText.PeerDown,
        _ => MemberStatusText.PeerUnknown,
    };

    /// <summary>Formats the time between two instants, such as "250 ms", "73.3 s" or "12 min".</summary>
    public static string FormatElapsed(Instant then, Instant now) => DurationText.Rounded(now - then);

    public static string FormatTimeAgo(Instant then, Instant now) => TextTemplate.Format(StateText.Ago, FormatElapsed(then, now));

    /// <summary>Formats the time until a deadline, such as "in 2.5 s", or "now" if the deadline has passed.</summary>
    public static string FormatTimeUntil(string template, Instant then, Instant now) =>
        then > now ? TextTemplate.Format(template, DurationText.Rounded(then - now)) : StateText.Due;
}
