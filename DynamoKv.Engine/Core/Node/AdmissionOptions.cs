namespace DynamoKv.Engine.Node;

/// <summary>Configures admission control for background work (Dynamo paper, section 6.5).</summary>
/// <remarks>
/// The rate of background work slices increases additively while foreground latency is acceptable, and is halved
/// otherwise.
/// </remarks>
public sealed record AdmissionOptions
{
    /// <summary>The highest p99 foreground latency at which the background rate may still increase.</summary>
    public TimeSpan P99Threshold { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>The time window over which the latency percentile is measured.</summary>
    public TimeSpan Window { get; init; } = TimeSpan.FromSeconds(60);

    public TimeSpan AdjustEvery { get; init; } = TimeSpan.FromSeconds(1);

    public double MaxSlicesPerSecond { get; init; } = 1_000;

    /// <summary>The initial and minimum rate of background work. The kinds of work take turns using it.</summary>
    public double MinSlicesPerSecond { get; init; } = 1;

    /// <summary>The amount by which each adjustment raises the rate, in slices per second.</summary>
    public double Increase { get; init; } = 10;

    public TimeSpan RetryAfter { get; init; } = TimeSpan.FromMilliseconds(100);
}
