namespace DynamoKv.Engine.Membership;

/// <summary>A phi accrual failure detector for one peer (Hayashibara et al., 2004).</summary>
/// <remarks>
/// Assuming exponentially distributed intervals, phi = silence / mean * log10(e). A phi of 8 corresponds to 18.4 mean
/// intervals, a silence that a live peer reaches with probability 10^-8.
/// </remarks>
/// <param name="expected">The expected heartbeat interval, used as the first sample.</param>
/// <param name="least">
/// The lower bound for the mean. Heartbeats that arrive by several paths at once would otherwise make the mean too
/// small.
/// </param>
internal sealed class PhiAccrual(TimeSpan expected, TimeSpan least)
{
    /// <summary>The window size of the exponential moving average of heartbeat intervals.</summary>
    public const int Window = 64;

    private static readonly double Log10OfE = Math.Log10(Math.E);

    // Only the sum is kept, because storing every interval would cost 512 bytes per pair of nodes.
    private double _intervalSumTicks = Math.Max(1, expected.Ticks);
    private int _sampleCount = 1;

    /// <summary>The time of the peer's last heartbeat, or null if none has arrived.</summary>
    public Instant? LastHeard { get; private set; }

    /// <summary>Records a heartbeat from the peer.</summary>
    public void Heard(Instant now)
    {
        if (LastHeard is { } last)
        {
            _intervalSumTicks = _sampleCount < Window ? _intervalSumTicks : _intervalSumTicks - (_intervalSumTicks / Window);
            _intervalSumTicks += Math.Max(1, (now - last).Ticks);
            _sampleCount = Math.Min(_sampleCount + 1, Window);
        }

        LastHeard = now;
    }

    /// <summary>Resets the detector when a peer recovers, so that the outage does not skew the mean interval.</summary>
    public void Restart() => (_intervalSumTicks, _sampleCount, LastHeard) = (Math.Max(1, expected.Ticks), 1, null);

    /// <summary>Returns the current phi value, or 0 if no heartbeat has arrived.</summary>
    public double Phi(Instant now) => LastHeard is { } last ? (now - last).Ticks / MeanTicks * Log10OfE : 0;

    private double MeanTicks => Math.Max(least.Ticks, _intervalSumTicks / _sampleCount);
}
