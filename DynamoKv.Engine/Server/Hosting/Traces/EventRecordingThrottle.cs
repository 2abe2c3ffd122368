namespace DynamoKv.Engine.Hosting.Traces;

/// <summary>
/// Suspends the recording of per-key events under heavy load, when recording costs at least 10% of the CPU time and
/// events are evicted before they can be queried. The history must then be cleared, because gaps would make it report
/// the wrong writer. Used only by the event loop.
/// </summary>
/// <param name="maxEventsPerWindow">The maximum number of events per <see cref="Window"/> interval.</param>
internal sealed class EventRecordingThrottle(int maxEventsPerWindow)
{
    /// <summary>The interval over which events are counted, which is also how long a suspension lasts.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    /// <summary>The interval for rechecking the event rate after a suspension, kept short to limit the cost.</summary>
    public static readonly TimeSpan ProbeWindow = Window / ProbesPerWindow;

    private const int ProbesPerWindow = 20;
    private const int MinEventsPerProbe = 100; // Applies only if the limit for a full window is at least this high.

    private readonly int _maxEventsPerProbe = Math.Min(maxEventsPerWindow, Math.Max(maxEventsPerWindow / ProbesPerWindow, MinEventsPerProbe));
    private TimeSpan _windowStart;
    private int _eventCount;
    private bool _isProbing;

    public bool IsSuspended { get; private set; }

    /// <summary>Ends the suspension or starts a new counting window, based on the monotonic time.</summary>
    public void AdvanceTime(TimeSpan now)
    {
        if (now - _windowStart >= (_isProbing ? ProbeWindow : Window))
        {
            (_windowStart, _eventCount, _isProbing, IsSuspended) = (now, 0, IsSuspended, false);
        }
    }

    /// <summary>Counts recorded events. Returns true if they exceed the limit and start a suspension.</summary>
    public bool CountAndSuspendIfOverLimit(TimeSpan now, int events)
    {
        _eventCount += events;
        if (IsSuspended || _eventCount <= (_isProbing ? _maxEventsPerProbe : maxEventsPerWindow))
        {
            return false;
        }

        (_windowStart, _isProbing, IsSuspended) = (now, false, true);
        return true;
    }
}
