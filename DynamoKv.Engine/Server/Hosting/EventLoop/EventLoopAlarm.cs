using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.Requests;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>Puts a node's event loop to sleep until an input arrives or a deadline passes.</summary>
internal sealed class EventLoopAlarm : IDisposable
{
    private readonly HostClock _clock;
    private readonly InputQueue _queue;
    private readonly ITimer _timer;
    private volatile bool _isSet;
    private TimeSpan _dueAt;

    public EventLoopAlarm(TimeProvider time, HostClock clock, InputQueue queue)
    {
        (_clock, _queue) = (clock, queue);
        _timer = time.CreateTimer(_ => OnTimer(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Blocks until an input arrives or the optional deadline passes. May return early.</summary>
    public void SleepUntil(TimeSpan? deadline)
    {
        if (deadline is not { } at || TrySet(at))
        {
            _queue.WaitForInput();
        }
    }

    public void Dispose() => _timer.Dispose();

    /// <summary>Ensures that the loop wakes by the given time. Returns false if that time has passed.</summary>
    private bool TrySet(TimeSpan at)
    {
        // Keep a timer that is due sooner, because waking early is cheaper than resetting the timer before every sleep.
        _clock.Read();
        if (at > _clock.Elapsed && (!_isSet || at < _dueAt))
        {
            // Timers truncate to whole milliseconds, so without rounding up a short delay would become a busy loop.
            (_isSet, _dueAt) = (true, at);
            var delay = TimeSpan.FromMilliseconds(Math.Ceiling((at - _clock.Elapsed).TotalMilliseconds));
            _timer.Change(delay, Timeout.InfiniteTimeSpan);
            _clock.Read(); // The deadline may have passed while the timer was being set.
        }

        return at > _clock.Elapsed;
    }

    private void OnTimer()
    {
        _isSet = false;
        _queue.WakeReader();
    }
}
