// Divides a run into the periods of the impact table.
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Identifies a period in every run of a row.</summary>
/// <param name="Fault">The IDs of the period's faults or, for a gap, of the faults before it. Null if unknown.</param>
/// <param name="Stage">The number of faults that have started, plus the number that have ended for good.</param>
internal sealed record PeriodId(RunPeriod Kind, string? Fault = null, int Stage = 0)
{
    public static PeriodId WholeRun { get; } = new(RunPeriod.All);

    /// <summary>Tells periods apart in the runs of version 0.5.0, which have no stages.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long FaultStart { get; init; }
}

/// <summary>One uninterrupted time in which a fault is active, in microseconds.</summary>
internal readonly record struct ActiveTime(string Fault, long From, long Until);

/// <summary>Splits a run wherever a fault starts or ends.</summary>
/// <remarks>
/// Windows share a period if the same faults are active in them, and no fault starts for the first time or ends for
/// the last time in between. Another fault can therefore split periods, but never merge them. Without the second
/// condition, a harmless fault that lasts throughout would merge the times before and after a crash.
/// </remarks>
internal static class PeriodPlan
{
    /// <summary>Returns consecutive windows from 0 to <paramref name="length"/>.</summary>
    public static List<(long From, long Until, PeriodId Period)> Divide(IEnumerable<ActiveTime> times, long length)
    {
        var faults = times.Where(time => time.From < Math.Min(time.Until, length)).GroupBy(time => time.Fault)
            .Select(group => new FaultTimes(group.Key, group)).ToList();
        var bounds = new SortedSet<long>(faults.SelectMany(fault => fault.Bounds).Where(time => time < length))
        {
            0, length,
        };
        return [.. bounds.Zip(bounds.Skip(1), (from, until) => (from, until, Identify(from, faults)))];
    }

    private static PeriodId Identify(long time, List<FaultTimes> faults)
    {
        var started = faults.FindAll(fault => fault.FirstStart <= time);
        if (started.Count == 0)
        {
            return faults.Count == 0 ? PeriodId.WholeRun : new(RunPeriod.Before);
        }

        var endedCount = started.Count(fault => fault.LastEnd <= time);
        if (endedCount == faults.Count)
        {
            return new(RunPeriod.After);
        }

        var active = started.FindAll(fault => fault.IsActiveAt(time));
        var latestEnd = Math.Min(time + 1, started.Max(fault => fault.LastEnd));
        var (kind, named) = active.Count > 0
            ? (RunPeriod.During, active)
            : (RunPeriod.Between, started.FindAll(fault => fault.LastEnd >= latestEnd));
        return new(kind, string.Join(" + ", named.Select(fault => fault.Name)), started.Count + endedCount);
    }

    private sealed class FaultTimes
    {
        public FaultTimes(string name, IEnumerable<ActiveTime> times)
        {
            Name = name;
            foreach (var time in times.OrderBy(time => time.From))
            {
                if (Bounds.Count > 0 && time.From <= LastEnd)
                {
                    Bounds[^1] = Math.Max(LastEnd, time.Until);
                }
                else
                {
                    Bounds.AddRange(time.From, time.Until);
                }
            }
        }

        public string Name { get; }

        /// <summary>The alternating starts and ends, in ascending order.</summary>
        public List<long> Bounds { get; } = [];

        public long FirstStart => Bounds[0];

        public long LastEnd => Bounds[^1];

        public bool IsActiveAt(long time)
        {
            var index = Bounds.BinarySearch(time);
            var passedBounds = index >= 0 ? index + 1 : ~index;
            return int.IsOddInteger(passedBounds);
        }
    }
}
