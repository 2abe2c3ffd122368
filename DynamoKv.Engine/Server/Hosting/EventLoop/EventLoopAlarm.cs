using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Networking.Sockets;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>
/// Serves the node's links on the event loop, and puts the loop to sleep until a link is ready, an input arrives or a
/// deadline passes.
/// </summary>
internal sealed class EventLoopAlarm : IDisposable
{
    private readonly HostClock _clock;
    private readonly InputQueue _queue;
    private readonly ITimer _timer;
    private readonly SocketSet _links;
    private readonly SocketPoller _poller = new();
    private volatile bool _isSet;
    private TimeSpan _dueAt;

    public EventLoopAlarm(TimeProvider time, HostClock clock, InputQueue queue, SocketSet? links)
    {
        (_clock, _queue, _links) = (clock, queue, links ?? new SocketSet());
        _links.Changed += _poller.Wake;
        _timer = time.CreateTimer(_ => OnTimer(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Serves the links, and blocks while nothing is due before the deadline. May return early.</summary>
    public void SleepUntil(TimeSpan? deadline) => Poll(
        (deadline is not { } at || TrySet(at)) && _queue.TryBeginSleep(_poller)
            ? Timeout.InfiniteTimeSpan
            : TimeSpan.Zero);

    /// <summary>Serves the links that are ready, without sleeping.</summary>
    public void ServeLinks() => Poll(TimeSpan.Zero);

    public void Dispose()
    {
        _links.Changed -= _poller.Wake;
        _timer.Dispose();
        _poller.Dispose();
    }

    private void Poll(TimeSpan timeout)
    {
        _links.Attend();
        _poller.Poll(timeout, _links);
        _links.Leave();
    }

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
