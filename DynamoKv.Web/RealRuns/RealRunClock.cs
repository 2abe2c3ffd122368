namespace DynamoKv.Web.RealRuns;

/// <summary>Measures scenario time, which starts when the cluster of a real run is ready.</summary>
internal sealed class RealRunClock(TimeProvider time)
{
    public TimeProvider Time => time;

    /// <summary>The timestamp of time zero. All processes on the machine share this monotonic clock.</summary>
    public long StartTimestamp { get; private set; } = time.GetTimestamp();

    public Instant Now => FromTimestamp(time.GetTimestamp());

    /// <summary>Makes the current time the time zero of the scenario.</summary>
    public void Start() => StartTimestamp = time.GetTimestamp();

    /// <summary>Converts a timestamp to scenario time, which is negative before time zero.</summary>
    public Instant FromTimestamp(long timestamp) =>
        new(time.GetElapsedTime(StartTimestamp, timestamp).Ticks / TimeSpan.TicksPerMicrosecond);

    /// <summary>Waits until the given time, and never returns before it.</summary>
    public async Task WaitUntilAsync(Instant due, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        for (var now = Now; now < due; now = Now)
        {
            // Timers have a resolution of one millisecond, and a shorter delay would complete at once.
            var delay = TimeSpan.FromMilliseconds(Math.Ceiling((due - now).TotalMilliseconds));
            await Task.Delay(delay, time, cancellationToken);
        }
    }
}
