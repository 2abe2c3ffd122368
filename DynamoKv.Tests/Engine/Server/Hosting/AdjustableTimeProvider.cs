namespace DynamoKv.Tests.Hosting;

/// <summary>A manually advanced time provider whose wall clock can be adjusted independently.</summary>
internal sealed class AdjustableTimeProvider : TimeProvider
{
    private readonly ManualTimeProvider _time = new();
    private long _wallClockOffsetTicks;

    public static DateTimeOffset StartTime { get; } = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public override long TimestampFrequency => _time.TimestampFrequency;

    public override long GetTimestamp() => _time.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => _time.GetUtcNow() + TimeSpan.FromTicks(Volatile.Read(ref _wallClockOffsetTicks));

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        _time.CreateTimer(callback, state, dueTime, period);

    public void Advance(TimeSpan duration) => _time.Advance(duration);

    /// <summary>Sets the offset of the wall clock without affecting timestamps or timers.</summary>
    public void SetWallClockOffset(TimeSpan offset) => Volatile.Write(ref _wallClockOffsetTicks, offset.Ticks);
}
