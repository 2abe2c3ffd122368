using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Describes clock problems in the same words for status, health and the log.</summary>
internal static class ClockWarnings
{
    /// <summary>Returns a warning that names each peer with a skewed clock, or null if there is none.</summary>
    public static string? DescribeSkew(NodeSnapshot? snapshot)
    {
        if (snapshot?.Clocks is not { } clocks || !clocks.Peers.Any(peer => peer.IsSkewed()))
        {
            return null;
        }

        var offsets = clocks.Peers.Where(peer => peer.IsSkewed()).Select(FormatOffset);
        return $"Clock skew: compared with {snapshot.Self}, {string.Join(", ", offsets)}. Values with a TTL can expire "
            + $"early or late{(clocks.IsReapingSuspended ? ", and reaping is suspended" : "")}. "
            + "Synchronize the clocks, for example with NTP.";
    }

    /// <summary>Returns the skew warning, or else a notice if a clock jump has suspended reaping.</summary>
    public static string? Describe(NodeSnapshot? snapshot) =>
        DescribeSkew(snapshot) ?? (snapshot is { Clocks.IsReapingSuspended: true }
            ? $"The clock of {snapshot.Self} jumped forward, so reaping is suspended for one grace period. "
                + "No action is needed if the clock is correct, for example after the machine has slept."
            : null);

    private static string FormatOffset(PeerClock clock)
    {
        var offset = clock.Offset.GetValueOrDefault();
        var (amount, unit) = offset.Duration() switch
        {
            { TotalHours: >= 47.5 } size => (size.TotalDays, "days"),
            { TotalMinutes: >= 120 } size => (size.TotalHours, "hours"),
            { TotalSeconds: >= 120 } size => (size.TotalMinutes, "minutes"),
            var size => (size.TotalSeconds, "seconds"),
        };
        var direction = offset > TimeSpan.Zero ? "ahead" : "behind";
        return string.Create(CultureInfo.InvariantCulture, $"{clock.Peer} is {amount:0.#} {unit} {direction}");
    }
}
