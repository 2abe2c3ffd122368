namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>A cluster member's clock offset, estimated from a single round trip.</summary>
/// <param name="Offset">How far the member's clock is ahead of ours. Zero if less than the round trip.</param>
/// <param name="Uncertainty">The maximum error in either direction, assuming no clock drift.</param>
public readonly record struct ClockOffsetEstimate(TimeSpan Offset, TimeSpan Uncertainty)
{
    /// <summary>The estimate for this server's own clock, which is the reference for the event log.</summary>
    public static ClockOffsetEstimate Local { get; } = new(TimeSpan.Zero, TimeSpan.Zero);

    /// <summary>Estimates the offset with Cristian's algorithm.</summary>
    /// <param name="offset">The member's reported time minus this server's time midway through the round trip.</param>
    public static ClockOffsetEstimate FromRoundTrip(TimeSpan offset, TimeSpan roundTrip) => offset.Duration() > roundTrip
        ? new ClockOffsetEstimate(offset, roundTrip / 2)
        : new ClockOffsetEstimate(TimeSpan.Zero, offset.Duration() + (roundTrip / 2));
}
