namespace DynamoKv.Engine.Testing;

/// <summary>The limits that end a run which would otherwise never finish.</summary>
internal sealed record WorldLimits
{
    public static WorldLimits Default { get; } = new();

    public TimeSpan MaxElapsed { get; init; } = TimeSpan.FromHours(2);

    /// <summary>The simulated time that the cluster has to converge after its faults end.</summary>
    public TimeSpan MaxSettle { get; init; } = TimeSpan.FromMinutes(30);

    /// <summary>The most events and callbacks, which ends a loop in which simulated time does not advance.</summary>
    public long MaxSteps { get; init; } = 2_000_000;

    public int MaxRequests { get; init; } = 20_000;

    /// <summary>The real time to wait for the disposals that follow a run.</summary>
    public TimeSpan LateDisposalWait { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The real time to wait for escaped code to appear, before a deadlock is reported.</summary>
    public TimeSpan EscapeWait { get; init; } = TimeSpan.FromMilliseconds(500);
}
