using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>The simulated clock and its timers. Like the clocks of the nodes, it starts at the Unix epoch.</summary>
internal sealed class VirtualTimeProvider(SimulationWorld engine, WorldScheduler scheduler) : TimeProvider
{
    // The limit of the system's timers.
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMilliseconds(uint.MaxValue - 1);

    private int _activeTimers;

    public bool HasActiveTimers => _activeTimers > 0;

    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddTicks(GetTimestamp());

    public override long GetTimestamp()
    {
        scheduler.TryEnter();
        return engine.Now.SinceStart.Ticks;
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ArgumentNullException.ThrowIfNull(callback);
        scheduler.TryEnter();
        var timer = new VirtualTimer(this, engine, scheduler, callback.Invoke, state);
        timer.Change(dueTime, period);
        return timer;
    }

    /// <summary>Waits with the precision of the simulated clock. The framework would round to milliseconds.</summary>
    public Task DelayAsync(TimeSpan delay)
    {
        Validate(delay, nameof(delay));
        var elapsed = new TaskCompletionSource();
        CreateTimer(_ => elapsed.SetResult(), null, delay, Timeout.InfiniteTimeSpan);
        return elapsed.Task;
    }

    private static void Validate(TimeSpan value, string name)
    {
        if (value != Timeout.InfiniteTimeSpan && (value < TimeSpan.Zero || value > MaxDelay))
        {
            throw new ArgumentOutOfRangeException(
                name, value, "The time must be between zero and 49 days, or Timeout.InfiniteTimeSpan.");
        }
    }

    private sealed class VirtualTimer(
        VirtualTimeProvider owner,
        SimulationWorld engine,
        WorldScheduler scheduler,
        SendOrPostCallback callback,
        object? state) : ITimer
    {
        private readonly ExecutionContext? _context = ExecutionContext.Capture();
        private TimeSpan _period;
        private long _generation; // Events cannot be removed from the queue, so outdated ones are ignored.
        private bool _isActive;
        private bool _isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            Validate(dueTime, nameof(dueTime));
            Validate(period, nameof(period));
            if (!scheduler.CheckThread("it set a simulated timer from another thread") || _isDisposed)
            {
                return false;
            }

            _period = period;
            Restart(dueTime);
            return true;
        }

        // The finalizer of PeriodicTimer calls this, so another thread is not an escape here.
        public void Dispose()
        {
            if (scheduler.IsInside)
            {
                _isDisposed = true;
                Restart(Timeout.InfiniteTimeSpan);
            }
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Restart(TimeSpan delay)
        {
            var generation = ++_generation;
            owner._activeTimers -= _isActive ? 1 : 0;
            _isActive = delay != Timeout.InfiniteTimeSpan;
            if (_isActive)
            {
                owner._activeTimers++;
                ScheduledCallback.Schedule(engine, delay, () => Fire(generation));
            }
        }

        private void Fire(long generation)
        {
            if (generation == _generation)
            {
                Restart(_period > TimeSpan.Zero ? _period : Timeout.InfiniteTimeSpan);
                scheduler.Post(callback, state, _context);
            }
        }
    }
}
