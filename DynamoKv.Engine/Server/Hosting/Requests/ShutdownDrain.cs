namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>Determines when a stopping node has completed all client and forwarded requests.</summary>
/// <remarks>
/// The announcement is a GoAway frame, because gossip would take seconds. Peers then prefer another replica for
/// forwarded requests, but do not suspect the node, which would cause rejections and needless hints. Conditional writes
/// must all reach the same replica, so they keep using the node until it is suspected.
/// </remarks>
/// <param name="isAnnounced">True if the shutdown is being announced to the peers.</param>
internal sealed class ShutdownDrain(TimeSpan startedAt, TimeSpan timeout, bool isAnnounced)
{
    /// <summary>The time allowed for the announcement to reach peers and for in-flight messages to arrive.</summary>
    private static readonly TimeSpan AnnouncementGracePeriod = TimeSpan.FromMilliseconds(250);

    private bool _havePeersBeenNotified = !isAnnounced;

    /// <summary>The time at which <see cref="IsComplete"/> must be checked again, even without new input.</summary>
    public TimeSpan NextCheckAt => startedAt + (_havePeersBeenNotified || timeout < AnnouncementGracePeriod ? timeout : AnnouncementGracePeriod);

    /// <param name="oldestInput">The arrival time of the oldest queued input, or null if none is queued.</param>
    public bool IsComplete(TimeSpan now, TimeSpan? oldestInput, bool isBusy)
    {
        _havePeersBeenNotified |= (oldestInput ?? now) - startedAt >= AnnouncementGracePeriod;
        return now - startedAt >= timeout || (_havePeersBeenNotified && !isBusy);
    }
}
