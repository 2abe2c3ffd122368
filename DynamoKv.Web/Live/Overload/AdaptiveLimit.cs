namespace DynamoKv.Web.Live.Overload;

/// <summary>
/// Decides how much work a node may have in flight, from the latency of its requests (docs/adr/0071). The type is pure:
/// the caller supplies the time. It is not thread-safe.
/// </summary>
/// <remarks>
/// The limit changes once per round, which lasts about one round trip. It grows while the round's median latency is
/// below the <see cref="Target"/>, and is cut otherwise. A median ignores the requests that wait for one failed member.
/// A delay that does not fall with the load is not a queue. It becomes the baseline, and raises the target.
/// </remarks>
/// <param name="maximum">The upper bound from the node's settings.</param>
internal sealed class AdaptiveLimit(int maximum)
{
    /// <summary>The lowest limit. So little work cannot be the cause of a delay.</summary>
    public const int Minimum = 16;

    /// <summary>The limit of a new or idle node on a fast network.</summary>
    public const int Initial = 128;

    /// <summary>
    /// The target on a fast network. It must stay well below the 300 ms after which a coordinator sends a write to a
    /// fallback node, because that adds work.
    /// </summary>
    public static readonly TimeSpan LowestTarget = TimeSpan.FromMilliseconds(100);

    /// <summary>How long a limit stays valid while less than half of it is in use.</summary>
    public static readonly TimeSpan IdleAfter = TimeSpan.FromSeconds(10);

    // The target as a multiple of the baseline. It is below 2, so halving the load from the target drains a queue to
    // below the baseline. A baseline that wrongly includes a queue therefore falls with every cut.
    private const double Tolerance = 1.4;

    // One round of up to this many targets may be a pause, such as a garbage collection, so its cut is mild.
    private const double LongestPause = 3;

    private const double MaxGrowth = 2;
    private const double SlowStartGrowth = 1.5;
    private const double MildestCut = 0.5;
    private const double DeepestCut = 0.125;

    private static readonly TimeSpan ShortestRound = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan ConclusiveTimeout = TimeSpan.FromMilliseconds(500);

    private readonly RoundHistory _rounds = new();
    private int _value = Initial;
    private int _peakInFlight;
    private bool _isInSlowStart; // No queue has formed since the baseline was set or the limit expired.
    private TimeSpan _baseline; // The estimated latency of one round trip without any queue.
    private TimeSpan _lastBusyAt;
    private TimeSpan _lastCutAt;
    private TimeSpan _newestSuccessStartedAt = TimeSpan.MinValue;
    private TimeSpan? _roundEndsAt;

    public int Value => Math.Min(_value, maximum);

    /// <summary>The highest median latency per round trip that does not count as overload.</summary>
    public TimeSpan Target => _baseline * Tolerance > LowestTarget ? _baseline * Tolerance : LowestTarget;

    // A slow network needs more work in flight for the same rate.
    private int IdleValue => (int)Math.Min(maximum, Initial * (Target / LowestTarget));

    /// <summary>Records the work in flight after a request has started.</summary>
    public void RecordStart(int inFlight, TimeSpan now)
    {
        _peakInFlight = Math.Max(_peakInFlight, inFlight);
        if (2L * inFlight >= Value)
        {
            _lastBusyAt = now;
        }
        else if (now - _lastBusyAt >= IdleAfter)
        {
            (_value, _lastBusyAt, _isInSlowStart) = (Math.Max(IdleValue, 2 * inFlight), now, true);
        }
    }

    /// <summary>Records a request that reached its quorum.</summary>
    /// <param name="roundTrips">The number of consecutive round trips between nodes that the request needed.</param>
    /// <param name="inFlight">The work in flight, including the request.</param>
    public void RecordResponse(TimeSpan startedAt, TimeSpan now, int roundTrips, int inFlight)
    {
        _newestSuccessStartedAt = startedAt > _newestSuccessStartedAt ? startedAt : _newestSuccessStartedAt;
        Record(startedAt, now, (now - startedAt) / roundTrips, inFlight);
    }

    /// <summary>
    /// Records a request that timed out. That indicates overload only if the timeout was long enough for a response,
    /// and if no later request has succeeded, because a queue would have delayed that request too.
    /// </summary>
    public void RecordTimeout(TimeSpan startedAt, TimeSpan now, int inFlight)
    {
        var wasLongEnough = now - startedAt > Target || now - startedAt >= ConclusiveTimeout;
        if (wasLongEnough && startedAt > _newestSuccessStartedAt)
        {
            Record(startedAt, now, Round.TimedOut, inFlight);
        }
    }

    private void Record(TimeSpan startedAt, TimeSpan now, TimeSpan latency, int inFlight)
    {
        if (startedAt < _lastCutAt)
        {
            return; // The request cannot show the effect of the cut.
        }

        _peakInFlight = Math.Max(_peakInFlight, inFlight);
        _rounds.Add(latency);
        _roundEndsAt ??= now + GetRoundLength(latency);
        if (now >= _roundEndsAt)
        {
            var round = _rounds.EndRound(load: Math.Min(_peakInFlight, Value));
            (_peakInFlight, _roundEndsAt) = (0, now + GetRoundLength(round.Median));
            Adjust(round, now);
        }
    }

    private void Adjust(Round round, TimeSpan now)
    {
        if (_rounds.FindFixedDelay(negligibleLoad: Minimum) is { } earlier && round.Median > _baseline * Tolerance)
        {
            (_baseline, _value, _isInSlowStart) = (round.Median, Math.Max(_value, earlier.Load), true);
        }

        _baseline = round.Median < _baseline ? round.Median : _baseline;
        _isInSlowStart &= round.IsAboutAsFastAs(_baseline);
        if (round.Median <= Target)
        {
            Grow(round);
        }
        else if (round.Load > Minimum)
        {
            var mayBePause = _rounds.Previous.Median <= Target && round.Median / Target < LongestPause;
            var factor = mayBePause ? MildestCut : Math.Clamp(Target / round.Median, DeepestCut, MildestCut);
            (_value, _lastCutAt, _roundEndsAt) = (Math.Max(Minimum, (int)(round.Load * factor)), now, null);
        }
    }

    // A change shows its effect two rounds later, so each round uses only half of the headroom. The square root of the
    // limit is added because it favors the nodes with small limits, which makes their shares converge.
    private void Grow(Round round)
    {
        var factor = Math.Clamp(Math.Sqrt(Target / round.Median), _isInSlowStart ? SlowStartGrowth : 1, MaxGrowth);
        var useful = Math.Min(maximum, Math.Max(IdleValue, MaxGrowth * round.Load));
        _value = Math.Max(_value, (int)Math.Min(useful, (_value * factor) + Math.Sqrt(_value)));
    }

    private TimeSpan GetRoundLength(TimeSpan latency) =>
        latency < ShortestRound ? ShortestRound : latency > Target ? Target : latency;
}
