// The times at which a workload's request rate changes.
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The request rate from a change or a burst onward. Times are in microseconds.</summary>
/// <param name="Step">The number of scheduled changes so far. Times with the same step and name share a period.</param>
/// <param name="Name">Such as "at 200/s".</param>
/// <param name="IsOpenEnded">True if the rate lasts until the workload ends.</param>
internal readonly record struct RateTime(long From, int Step, string Name, bool IsOpenEnded)
{
    /// <summary>True for a burst, and for the times between bursts.</summary>
    public bool IsBurstPattern { get; init; }
}

/// <summary>Lists the changes of a workload's request rate, each of which starts a period.</summary>
internal static class RatePlan
{
    /// <summary>Returns the changes before <paramref name="length"/>, in time order.</summary>
    public static List<RateTime> List(ScenarioFile file, long length)
    {
        if (file.Workload?.Pace is not ClientPace.Open pace)
        {
            return [];
        }

        var changes = pace.Changes.Select((change, index) => new RateTime(
            ToMicroseconds(change.At), index + 1, $"{(change.Over > TimeSpan.Zero ? "toward" : "at")} {Format(change.To)}",
            IsOpenEnded: index == pace.Changes.Length - 1 && pace.Bursts is null)).ToList();
        var times = pace.Bursts is { } bursts ? AddBursts(changes, bursts, pace.PerSecond, length) : changes;
        return times.FindAll(time => time.From > 0 && time.From < length);
    }

    // A burst overrides the scheduled rate, which returns when the burst ends.
    private static List<RateTime> AddBursts(List<RateTime> changes, RateBursts bursts, double initialRate, long length)
    {
        var (every, duration) = (ToMicroseconds(bursts.Every), ToMicroseconds(bursts.For));
        var initial = new RateTime(0, 0, $"at {Format(initialRate)}", IsOpenEnded: false);
        var times = changes.FindAll(change => change.From < every || change.From % every >= duration);
        for (var start = every; start < length; start += every)
        {
            var end = start + duration;
            times.Add(new(start, 0, $"in bursts of {Format(bursts.To)}", IsOpenEnded: false));
            times.Add(changes.LastOrDefault(change => change.From <= end, initial) with { From = end });
        }

        return [.. times.Select(time => time with { IsBurstPattern = true }).OrderBy(time => time.From)];
    }

    private static string Format(double rate) => ImpactNumbers.Format(MetricUnit.PerSecond, rate);

    private static long ToMicroseconds(TimeSpan time) => Instant.After(time).Microseconds;
}
