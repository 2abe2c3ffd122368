namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>
/// Throttles the rendering of a page that follows a run. The interval between renders is ten times the last render's
/// duration, capped at <see cref="MaxInterval"/>, so a page normally uses at most 10% of a CPU. Not thread-safe.
/// </summary>
internal sealed class RenderThrottle(TimeProvider time)
{
    public static readonly TimeSpan MaxInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The minimum interval between renders. Shorter than a frame, so early frames are not skipped.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(80);

    private const int IntervalToCostRatio = 10;

    private TimeSpan _interval = MinInterval;
    private long? _lastRenderTimestamp;

    public bool IsDue => _lastRenderTimestamp is not { } at || time.GetElapsedTime(at) >= _interval;

    /// <summary>Renders the page and derives the next interval from the render's duration.</summary>
    public void Render(Action render)
    {
        var start = time.GetTimestamp();
        _lastRenderTimestamp = start;
        render();
        var interval = time.GetElapsedTime(start) * IntervalToCostRatio;
        _interval = interval < MinInterval ? MinInterval : interval > MaxInterval ? MaxInterval : interval;
    }
}
