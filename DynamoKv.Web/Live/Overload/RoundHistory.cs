// The observations from which the adaptive limit makes its decisions.
namespace DynamoKv.Web.Live.Overload;

/// <summary>The outcome of one round of requests.</summary>
/// <param name="Median">The median latency per round trip, or <see cref="TimedOut"/>.</param>
/// <param name="Load">The most work that was in flight.</param>
internal readonly record struct Round(TimeSpan Median, int Load)
{
    /// <summary>The latency of a request that timed out.</summary>
    public static readonly TimeSpan TimedOut = TimeSpan.MaxValue;

    private const double MaxDeviation = 0.1;

    public bool IsAboutAsFastAs(TimeSpan latency) =>
        Median != TimedOut && Math.Abs((latency / Median) - 1) <= MaxDeviation;
}

/// <summary>Collects the latencies of the current round, and keeps the last three rounds. Not thread-safe.</summary>
internal sealed class RoundHistory
{
    // Two cuts reduce the load by more than this factor, but one cut does not.
    private const int ConclusiveLoadRatio = 3;

    private readonly List<long> _latencyTicks = [];
    private Round _oldest, _previous, _latest;

    /// <summary>The round before the one that ended last.</summary>
    public Round Previous => _previous;

    public void Add(TimeSpan latency) => _latencyTicks.Add(Math.Max(1, latency.Ticks));

    /// <summary>Summarizes the current round, which must not be empty, and starts the next one.</summary>
    public Round EndRound(int load)
    {
        _latencyTicks.Sort();
        var median = TimeSpan.FromTicks(_latencyTicks[_latencyTicks.Count / 2]);
        _latencyTicks.Clear();
        (_oldest, _previous, _latest) = (_previous, _latest, new Round(median, load));
        return _latest;
    }

    /// <summary>
    /// Returns the oldest of the last three rounds if they show a delay that the node's load does not cause: the
    /// latency stayed the same, although the load fell sharply or is negligible. Otherwise, returns null.
    /// </summary>
    public Round? FindFixedDelay(int negligibleLoad)
    {
        var isConstant = _latest.IsAboutAsFastAs(_previous.Median) && _latest.IsAboutAsFastAs(_oldest.Median);
        var isUnloaded = _latest.Load <= negligibleLoad || _latest.Load * ConclusiveLoadRatio <= _oldest.Load;
        return isConstant && isUnloaded ? _oldest : null;
    }
}
