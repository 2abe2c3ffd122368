namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>
/// Paces playback for a viewer that has fallen behind. The run fast-forwards while a client awaits a response; the
/// viewer plays that interval at close to normal speed and gradually catches up.
/// </summary>
internal static class PlaybackCatchUp
{
    /// <summary>Shorter lags are ignored, because simulation updates and frames are not synchronized.</summary>
    private static readonly TimeSpan LagTolerance = TimeSpan.FromMilliseconds(300);

    /// <summary>Above this lag, which no single request could cause, the viewer jumps to the latest event.</summary>
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(4);

    /// <summary>The playback speed while catching up, relative to the speed of the run.</summary>
    private const double CatchUpFactor = 1.25;

    /// <summary>Returns the next simulated time to display.</summary>
    /// <param name="elapsed">The wall-clock time since the previous frame.</param>
    /// <param name="speed">Simulated seconds per wall-clock second.</param>
    public static Instant GetNextTime(Instant shown, Instant head, TimeSpan elapsed, double speed)
    {
        var lag = head - (shown + (elapsed * speed));
        return lag <= LagTolerance * speed || lag > MaxLag * speed ? head : shown + (elapsed * speed * CatchUpFactor);
    }
}
