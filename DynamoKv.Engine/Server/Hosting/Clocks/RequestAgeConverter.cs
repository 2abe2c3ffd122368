namespace DynamoKv.Engine.Hosting.Clocks;

/// <summary>
/// Converts a forwarded request's arrival time to and from an age, because the clocks of two hosts may differ by hours.
/// The receiver adds the delay from <see cref="TransitDelayEstimator"/> and drops expired requests.
/// </summary>
internal static class RequestAgeConverter
{
    /// <summary>Replaces a forwarded request's arrival time with its age before the request is sent.</summary>
    public static Message ToRelativeAge(Message message, Instant now) => message is Message.OfForwarding forwarded
        ? forwarded with { EnteredAt = Instant.After(now - forwarded.EnteredAt) }
        : message;

    /// <summary>Converts a forwarded request's age back to an arrival time on the receiver's clock.</summary>
    public static Message ToLocalTime(Message message, Instant now) => message is Message.OfForwarding forwarded
        ? forwarded with { EnteredAt = forwarded.EnteredAt > Instant.Zero ? now + -forwarded.EnteredAt.SinceStart : now }
        : message;
}
