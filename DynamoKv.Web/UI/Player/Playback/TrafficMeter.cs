using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Projections.Series;

namespace DynamoKv.Web.UI.Player.Playback;

/// <summary>
/// Measures the requests that completed in the seconds before the cursor. Playback reads only new events.
/// </summary>
internal sealed class TrafficMeter
{
    public const int Seconds = 10;

    private const int MaxEvents = 50_000;

    private RequestTracker _requests = new();
    private IClusterLog? _log;
    private long _readThrough;
    private Instant _since;

    /// <summary>Returns the figures of the whole window, and those of its equal parts, oldest first.</summary>
    /// <param name="loadChange">When the load last changed. The total rate leaves out earlier requests.</param>
    public (Figures Total, Figures[] Parts) Measure(
        IClusterLog log, long cursor, Instant now, Instant? loadChange = null)
    {
        var window = TimeSpan.FromSeconds(Seconds);
        if (log != _log || cursor < _readThrough || cursor - _readThrough > MaxEvents
            || _readThrough < log.FirstEvent - 1)
        {
            // Start a window earlier, so that the arrival of each completed request is known.
            _readThrough = Math.Min(
                cursor, Math.Max(log.EventAt(now + (-2 * window)), Math.Max(log.FirstEvent - 1, cursor - MaxEvents)));
            _log = log;
            _since = log.ReadLog(Math.Max(_readThrough, log.FirstEvent), 1) is [var first] ? first.At : now;
            _requests = new RequestTracker();
        }

        foreach (var entry in log.ReadLog(_readThrough + 1, (int)(cursor - _readThrough)))
        {
            _requests.Add(entry);
        }

        _readThrough = cursor;
        _requests.Forget(attempt => now - attempt.End?.At.LoggedAt > window);
        var ended = _requests.FindEnded(after: now + -window);
        var length = TimeSpan.FromSeconds(Math.Clamp((now - _since).TotalSeconds, 0.1, Seconds));
        var parts = ended.ToLookup(one => (int?)((now - one.End?.At.LoggedAt) / length * Seconds));
        var total = Summarize(ended, length);
        if (loadChange is { } changed && now - changed < window)
        {
            var count = ended.Count(one => one.Start.Time >= changed);
            total = total with { Rate = count / Math.Max(1, (now - changed).TotalSeconds) };
        }

        return (total,
            [.. Enumerable.Range(1, Seconds).Select(part => Summarize([.. parts[Seconds - part]], length / Seconds))]);
    }

    private static Figures Summarize(RequestAttempt[] requests, TimeSpan length)
    {
        var slice = RequestTracker.ToSlice(requests, length);
        var timed = requests.Where(one => one is { Succeeded: not null, Kind: not OperationKind.Delete }).ToArray();
        return new Figures(
            MetricCatalog.RequestsPerSecond.Measure(slice) ?? 0, MetricCatalog.MeasureLatency(slice, 0.99),
            slice.Operations - slice.Succeeded, timed.Length, timed.Count(one => one.Client is not null));
    }

    /// <summary>Requests per second, their 99th percentile in milliseconds, and the number that failed.</summary>
    /// <param name="Timed">The number of successful requests that the percentile covers.</param>
    /// <param name="TimedAtClient">How many of those were timed from their scheduled start.</param>
    internal readonly record struct Figures(double Rate, double? P99, int Errors, int Timed, int TimedAtClient);
}
