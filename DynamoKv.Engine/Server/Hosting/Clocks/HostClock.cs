namespace DynamoKv.Engine.Hosting.Clocks;

/// <summary>
/// Reads the monotonic clock and the wall clock together, before a batch's timers and again before its queued inputs
/// (docs/adr/0016). Used only by the event loop.
/// </summary>
internal sealed class HostClock
{
    /// <summary>
    /// After a backward step up to this size, <see cref="WallTime"/> waits for the system clock to catch up. A routine
    /// NTP correction then cannot reorder one coordinator's last-write-wins timestamps.
    /// </summary>
    private static readonly TimeSpan MaxAbsorbedStep = TimeSpan.FromSeconds(1);

    private readonly TimeProvider _time;
    private readonly long _startTimestamp;
    private readonly Instant _startTime;
    private long _lastTimestamp;

    public HostClock(TimeProvider time)
    {
        _time = time;
        _startTimestamp = _lastTimestamp = time.GetTimestamp();
        _startTime = WallTime = ReadWallClock(time);
    }

    /// <summary>The monotonic time from creation to the last call to Read. Used for timer deadlines.</summary>
    public TimeSpan Elapsed { get; private set; }

    /// <summary>The monotonic time at the last call to Read. It starts at wall-clock time and never jumps.</summary>
    public Instant Now => _startTime + Elapsed;

    /// <summary>The wall-clock time at the last call to Read. It follows jumps in either direction.</summary>
    public Instant WallTime { get; private set; }

    public static Instant ReadWallClock(TimeProvider time) =>
        Instant.After(time.GetUtcNow() - DateTimeOffset.UnixEpoch);

    /// <summary>Returns the current monotonic time without updating the clock's state.</summary>
    public Instant PeekMonotonicNow() => _startTime + _time.GetElapsedTime(_startTimestamp);

    /// <summary>Converts a timestamp to elapsed time, capped at the time of the last call to Read.</summary>
    public TimeSpan ElapsedAt(long timestamp) => _time.GetElapsedTime(_startTimestamp, Math.Min(timestamp, _lastTimestamp));

    /// <summary>Updates both times and returns the monotonic time.</summary>
    public Instant Read()
    {
        _lastTimestamp = Math.Max(_lastTimestamp, _time.GetTimestamp());
        Elapsed = _time.GetElapsedTime(_startTimestamp, _lastTimestamp);
        var wallTime = ReadWallClock(_time);
        if (wallTime > WallTime || WallTime - wallTime > MaxAbsorbedStep)
        {
            WallTime = wallTime;
        }

        return Now;
    }
}
