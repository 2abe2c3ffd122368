using DynamoKv.Engine.Node.Reaping;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>How far back a cluster knows the time of its deletes, which an undo needs.</summary>
/// <param name="Statuses">The members that reported their status.</param>
internal sealed record UndoHorizon(IReadOnlyList<NodeSnapshot> Statuses)
{
    /// <summary>The time of the newest delete that any member has reaped, or null if there is none.</summary>
    public Instant? ReapedUntil => Statuses.Max(status => status.Retention?.ReapedUntil);

    public static UndoHorizon Read(IClusterMembers session) =>
        new([.. session.Current.Head.Nodes.Keys.Order().Select(session.GetNodeStatus).OfType<NodeSnapshot>()]);

    /// <summary>Describes the horizon and any shortened retention. Returns null if no member has reported them.</summary>
    public string? Describe(Instant now)
    {
        if (Statuses.All(status => status.Retention is null))
        {
            return null;
        }

        var horizon = ReapedUntil is { } time
            ? $"Deletes after {FormatRoundedUp(time)} ({DurationText.Coarse(now - time)} ago) can be undone."
            : "All deletes can be undone, because none has been reaped.";
        var notes = Statuses.GroupBy(status => DescribeShortening(status.Retention), status => status.Self)
            .Where(nodes => nodes.Key is not null)
            .Select(nodes => $"On {string.Join(", ", nodes)}, deletes are kept for only {nodes.Key}.");
        return string.Join(' ', notes.Prepend(horizon));
    }

    // A script deletes thousands of keys per second, so an earlier time would promise too much.
    private static string FormatRoundedUp(Instant time) =>
        UtcTimeText.ToSecond(time + (TimeSpan.FromSeconds(1) - TimeSpan.FromMicroseconds(1)));

    private static string? DescribeShortening(RetentionStatus? retention) => retention switch
    {
        null => null,
        _ when retention.Current >= retention.Configured => null,
        _ => $"{DurationText.Exact(retention.Current)} instead of {DurationText.Exact(retention.Configured)}, because "
            + (retention.IsShortOfSpace ? "the disk is nearly full" : "there are too many tombstones"),
    };
}
