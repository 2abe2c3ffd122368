namespace DynamoKv.Web.Live.Overload;

/// <summary>
/// Decides whether a lane starts its oldest or its newest request next (docs/adr/0071). The type is pure: the caller
/// supplies the time. It is not thread-safe.
/// </summary>
/// <remarks>
/// The newest request goes first once requests expire and the queue is too long to be served in time even at the
/// lane's best recent rate. Expiry alone is not enough. Clients that wait for each response would overtake the others
/// forever, so the order would itself cause the expiry that keeps it in effect.
/// </remarks>
internal sealed class LaneOrder
{
    // After a pause, the queue holds one timeout's worth of requests, and the oldest can still be served.
    private const double Margin = 1.25;

    // Starting the newest first shortens the queue, although the overload continues. The order therefore stays for this
    // many timeouts, unless the queue falls to half of what can be served. Then the order of arrival is tried again.
    private const int TimeoutsToHold = 2;

    private static readonly TimeSpan WindowLength = TimeSpan.FromMilliseconds(500);

    // The responses in each recent window. The highest count ignores a pause that is shorter than all the windows.
    private readonly int[] _responses = new int[12];
    private long _currentWindow;
    private TimeSpan _expiredTimeout; // The longest timeout of the requests that are expiring.
    private TimeSpan _expiresUntil;
    private TimeSpan _startsNewestUntil;

    public void RecordResponse(TimeSpan now)
    {
        AdvanceWindow(now);
        _responses[_currentWindow % _responses.Length]++;
    }

    public void RecordExpiry(TimeSpan timeout, TimeSpan now)
    {
        if (timeout >= _expiredTimeout || now >= _expiresUntil)
        {
            (_expiredTimeout, _expiresUntil) = (timeout, now + timeout);
        }
    }

    public bool StartsNewest(WaitingWork oldest, int waiting, TimeSpan now)
    {
        // In arrival order, a request with a longer timeout would start once those before it have expired.
        var isOldestDue = oldest.Timeout > _expiredTimeout && now - oldest.ArrivedAt >= _expiredTimeout;
        if (now >= _expiresUntil || isOldestDue)
        {
            return false;
        }

        AdvanceWindow(now);
        var servable = _responses.Max() * (_expiredTimeout / WindowLength);
        if (waiting > Margin * servable)
        {
            _startsNewestUntil = now + (TimeoutsToHold * _expiredTimeout);
        }
        else if (waiting < servable / 2)
        {
            _startsNewestUntil = now;
        }

        return now < _startsNewestUntil;
    }

    private void AdvanceWindow(TimeSpan now)
    {
        var window = now.Ticks / WindowLength.Ticks;
        for (var next = Math.Max(_currentWindow + 1, window - _responses.Length + 1); next <= window; next++)
        {
            _responses[next % _responses.Length] = 0;
        }

        _currentWindow = window;
    }
}
