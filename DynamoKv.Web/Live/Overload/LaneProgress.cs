namespace DynamoKv.Web.Live.Overload;

/// <summary>
/// Finds the work of one lane that is stalled, as work is that waits for a failed member (docs/adr/0071). The type is
/// pure: the caller supplies the time. It is not thread-safe.
/// </summary>
/// <remarks>
/// Stalled work is recognized only after it has started, so each large request in the queue can delay the work behind
/// it by that time. A lane whose latency exceeds a third of the timeout gets extra work until its requests fail.
/// </remarks>
internal sealed class LaneProgress
{
    /// <summary>The most weight that can count as stalled, which bounds its memory. It equals 64 MiB.</summary>
    public const int MaxStalledWeight = 16_384;

    /// <summary>The shortest time without progress after which the work in flight counts as stalled.</summary>
    public static readonly TimeSpan ShortestStall = TimeSpan.FromMilliseconds(200);

    // A lane that is only slow makes progress at least once per latency. More work would overload it further.
    private const int LatenciesPerStall = 4;

    // The last latency may be that of a request which waited for a paused member, so it must not cause a refusal. A
    // third of a timeout leaves time for a second wait, after a late response or behind another stalled request.
    private const int StallsPerTimeout = 3;

    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(2);

    // A latency says nothing about work that starts this much later.
    private static readonly TimeSpan LatencyMemory = TimeSpan.FromSeconds(30);

    private TimeSpan _progressAt;
    private TimeSpan _stalledAt;
    private TimeSpan _succeededAt;
    private TimeSpan _latency;
    private TimeSpan _overloadedUntil; // Until then, failures confirm the latency, and no timeout shortens the wait.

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
            (_progressAt, _succeededAt, _latency) = (now, now, now - startedAt);
        }
        else if (startedAt < _stalledAt)
        {
            SuspectOverload(now + LongestStall);
        }
    }

    /// <summary>Records that work was refused after it had waited for the given timeout.</summary>
    public void RecordExpiry(TimeSpan timeout, TimeSpan now) =>
        SuspectOverload(now + (timeout < LongestStall / 2 ? 2 * timeout : LongestStall));

    /// <summary>Counts all work in flight as stalled if no work has started or succeeded for too long.</summary>
    /// <param name="timeout">The timeout of the work that waits for this lane.</param>
    public void DetectStall(TimeSpan timeout, TimeSpan now)
    {
        var latency = _progressAt - _succeededAt < LatencyMemory ? _latency : TimeSpan.Zero;
        var affordable = now < _overloadedUntil ? TimeSpan.MaxValue : timeout;
        var expected = Math.Min(latency.Ticks * LatenciesPerStall, affordable.Ticks / StallsPerTimeout);
        var patience = Math.Clamp(expected, ShortestStall.Ticks, LongestStall.Ticks);
        if ((now - _progressAt).Ticks >= patience)
        {
            (Stalled, _stalledAt) = (Math.Min(InFlight, MaxStalledWeight), now);
        }
    }

    private void SuspectOverload(TimeSpan until) =>
        _overloadedUntil = until > _overloadedUntil ? until : _overloadedUntil;
}
