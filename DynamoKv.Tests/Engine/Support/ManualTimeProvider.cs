namespace DynamoKv.Tests;

/// <summary>A time provider that tests advance manually. Due timers fire on the test's thread.</summary>
internal sealed class ManualTimeProvider : TimeProvider
{
    private static readonly DateTimeOffset StartTime = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly Lock _gate = new();
    private readonly List<ManualTimer> _timers = [];
    private TimeSpan _now;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public int ActiveTimerCount
    {
        get
        {
            lock (_gate)
            {
                return _timers.Count(timer => timer.DueTime is not null);
            }
        }
    }

    /// <summary>The time until the next timer fires, or null if no timer is active.</summary>
    public TimeSpan? TimeUntilNextTimer
    {
        get
        {
            lock (_gate)
            {
                return _timers.Min(timer => timer.DueTime) - _now;
            }
        }
    }

    public override DateTimeOffset GetUtcNow() => StartTime + Elapsed;

    public override long GetTimestamp() => Elapsed.Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new ManualTimer(this, () => callback(state));
        lock (_gate)
        {
            _timers.Add(timer);
        }

        timer.Change(dueTime, period);
        return timer;
    }

    public void Advance(TimeSpan duration)
    {
        var end = Elapsed + duration;
        while (TakeNextDueTimer(end) is { } timer)
        {
            timer.Fire();
        }

        lock (_gate)
        {
            _now = end;
        }
    }

    /// <summary>
    /// Advances the clock in 100 ms steps, for at most ten simulated minutes, until the task completes. A short real
    /// delay after each step lets other threads keep up on a busy machine.
    /// </summary>
    public async Task<T> AdvanceUntilCompletedAsync<T>(Task<T> task)
    {
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(1));
        for (var tick = 0; tick < 6_000 && !task.IsCompleted; tick++)
        {
            Advance(TimeSpan.FromMilliseconds(100));
            await pollTimer.WaitForNextTickAsync();
        }

        return await task.WaitAsync(Eventually.Timeout);
    }

    private TimeSpan Elapsed
    {
        get
        {
            lock (_gate)
            {
                return _now;
            }
        }
    }

    private ManualTimer? TakeNextDueTimer(TimeSpan end)
    {
        lock (_gate)
        {
            var next = _timers.Where(timer => timer.DueTime <= end).MinBy(timer => timer.DueTime);
            if (next is not null)
            {
                _now = next.DueTime!.Value > _now ? next.DueTime.Value : _now;
                next.Rearm();
            }

            return next;
        }
    }

    private sealed class ManualTimer(ManualTimeProvider time, Action fire) : ITimer
    {
        private TimeSpan _period = Timeout.InfiniteTimeSpan;

        public TimeSpan? DueTime { get; private set; }

        public void Fire() => fire();

        public void Rearm() => DueTime = _period > TimeSpan.Zero ? DueTime + _period : null;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (time._gate)
            {
                DueTime = dueTime < TimeSpan.Zero ? null : time._now + dueTime;
                _period = period;
            }

            return true;
        }

        public void Dispose()
        {
            lock (time._gate)
            {
                DueTime = null;
                time._timers.Remove(this);
            }
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
