using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Engine.Hosting.Clocks;

/// <summary>
/// Estimates how long a forwarded request was delayed in transit, without synchronized clocks. The delay is measured
/// relative to the sender's fastest recent message (docs/adr/0024). Used only by the event loop.
/// </summary>
internal sealed class TransitDelayEstimator(HostClock clock)
{
    /// <summary>
    /// The interval over which the minimum delay is tracked. A persistent delay becomes the baseline after one or two
    /// intervals.
    /// </summary>
    public static readonly TimeSpan BaselineWindow = TimeSpan.FromSeconds(5);

    private readonly Dictionary<NodeId, DelayBaseline> _baselines = [];

    /// <summary>
    /// Gossip is also timestamped, so that a baseline exists before the first request. The wall time is for the
    /// receiver's <see cref="ClockMonitor"/>.
    /// </summary>
    public Message AddSendTimestamp(Message message) => message switch
    {
        Message.OfForwarding forwarded => forwarded with { SentAt = clock.Now },
        Message.OfMembership gossip => ClockMonitor.AddWallTime(gossip with { SentAt = clock.Now }, clock.WallTime),
        _ => ClockMonitor.AddWallTime(message, clock.WallTime),
    };

    /// <summary>Returns a message's delay relative to its sender's baseline, or zero if it has no timestamp.</summary>
    public TimeSpan EstimateDelay(NodeId sender, Message message)
    {
        var sent = message switch
        {
            Message.OfForwarding forwarded => forwarded.SentAt,
            Message.OfMembership gossip => gossip.SentAt,
            _ => Instant.Zero,
        };
        if (sent == Instant.Zero)
        {
            return TimeSpan.Zero;
        }

        var now = clock.PeekMonotonicNow();
        var offset = now - sent; // Transit time plus clock offset.
        var baseline = _baselines[sender] = _baselines.TryGetValue(sender, out var before) ? before.AddSample(offset, now) : new(now, offset, offset);
        return offset - Min(baseline.CurrentMinimum, baseline.PreviousMinimum);
    }

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    // The window advances only when a message arrives, so the baseline survives periods without traffic.
    private readonly record struct DelayBaseline(Instant WindowStart, TimeSpan CurrentMinimum, TimeSpan PreviousMinimum)
    {
        public DelayBaseline AddSample(TimeSpan offset, Instant now) =>
            now - WindowStart < BaselineWindow ? this with { CurrentMinimum = Min(CurrentMinimum, offset) } : new(now, offset, CurrentMinimum);
    }
}
