namespace DynamoKv.Web.Live.Overload;

/// <summary>
/// Finds the work of one lane that is stalled, as work is that waits for a failed member (docs/adr/0071). The type is
/// pure: the caller supplies the time. It is not thread-safe.
/// </summary>
internal sealed class LaneProgress
{
    /// <summary>The most weight that can count as stalled, which bounds its memory. It equals 64 MiB.</summary>
    public const int MaxStalledWeight = 16_384;

    /// <summary>The shortest time without progress after which the work in flight counts as stalled.</summary>
    public static readonly TimeSpan ShortestStall = TimeSpan.FromMilliseconds(200);

    // A lane that is only slow makes progress at least once per latency. More work would overload it further.
    private const int LatenciesPerStall = 4;

    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(2);

    private TimeSpan _progressAt;
    private TimeSpan _stalledAt;
    private TimeSpan _latency;

    /// <summary>The weight in flight, including stalled work.</summary>
    public int InFlight { get; private set; }

    /// <summary>The part of <see cref="InFlight"/> that does not count toward the lane's guaranteed share.</summary>
    public int Stalled { get; private set; }

    public void AddInFlight(int weight)
    {
        InFlight += weight;
        Stalled = Math.Min(Stalled, InFlight);
    }

    public void RecordStart(TimeSpan now) => _progressAt = now;

    public void RecordResponse(TimeSpan startedAt, TimeSpan now, bool isSuccess)
    {
        if (startedAt < _stalledAt)
        {
            Stalled = 0; // Stalled work has ended. Any that remains is found again.
        }

        if (isSuccess)
        {
            (_progressAt, _latency) = (now, now - startedAt);
        }
    }

    /// <summary>Counts all work in flight as stalled if no work has started or succeeded for too long.</summary>
    public void DetectStall(TimeSpan now)
    {
        var patience = Math.Clamp(_latency.Ticks * LatenciesPerStall, ShortestStall.Ticks, LongestStall.Ticks);
        if ((now - _progressAt).Ticks >= patience)
        {
            (Stalled, _stalledAt) = (Math.Min(InFlight, MaxStalledWeight), now);
        }
    }
}
