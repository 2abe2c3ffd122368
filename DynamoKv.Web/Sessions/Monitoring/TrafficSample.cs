namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>
/// A real cluster's client traffic since the previous sample, summed over the members that reported. A null value was
/// not measured.
/// </summary>
/// <param name="At">The end of the measured interval.</param>
public sealed record TrafficSample(Instant At)
{
    /// <summary>The time span that a cluster's history covers.</summary>
    public static TimeSpan Retention { get; } = TimeSpan.FromMinutes(5);

    /// <summary>True if at least one member is missing from the measured values.</summary>
    public bool IsPartial { get; init; }

    public double? ReadsPerSecond { get; init; }

    /// <summary>Puts and deletes per second.</summary>
    public double? WritesPerSecond { get; init; }

    public double? ErrorsPerSecond { get; init; }

    public double? P50Milliseconds { get; init; }

    public double? P95Milliseconds { get; init; }

    public double? P99Milliseconds { get; init; }

    public long? PendingHints { get; init; }
}
