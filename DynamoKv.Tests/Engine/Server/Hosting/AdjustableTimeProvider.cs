using System.Collections.Concurrent;

namespace DynamoKv.Tests.Hosting;

/// <summary>A manually advanced time provider whose wall clock can be adjusted independently.</summary>
internal sealed class AdjustableTimeProvider : TimeProvider
{
    private readonly ManualTimeProvider _time = new();
    private long _wallClockOffsetTicks;

    public static DateTimeOffset StartTime { get; } = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Each read of the wall clock runs one of these actions, and returns the time from before it.</summary>
    public ConcurrentQueue<Action> AfterWallClockReads { get; } = [];

    public override long TimestampFrequency => _time.TimestampFrequency;

    public override long GetTimestamp() => _time.GetTimestamp();

    public override DateTimeOffset GetUtcNow()
    {
        var now = _time.GetUtcNow() + TimeSpan.FromTicks(Volatile.Read(ref _wallClockOffsetTicks));
        if (AfterWallClockReads.TryDequeue(out var action))
        {
            action();
        }

        return now;
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        _time.CreateTimer(callback, state, dueTime, period);

    public void Advance(TimeSpan duration) => _time.Advance(duration);

    /// <summary>Sets the offset of the wall clock without affecting timestamps or timers.</summary>
    public void SetWallClockOffset(TimeSpan offset) => Volatile.Write(ref _wallClockOffsetTicks, offset.Ticks);
}
