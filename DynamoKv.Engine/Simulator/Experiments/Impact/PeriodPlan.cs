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

    /// <summary>Tells periods apart in stored runs that have no stages.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long FaultStart { get; init; }

    /// <summary>The <see cref="RateTime.Name"/> of the request rate, or null before its first change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Rate { get; init; }

    /// <inheritdoc cref="RateTime.Step"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int RateStep { get; init; }

    /// <summary>The number of one of the <see cref="PeriodPieces"/>, from 1, or 0 for a whole period.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Piece { get; init; }

    /// <summary>For a piece, the event from which it is counted, such as "after" or "of join".</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Origin { get; init; }

    /// <summary>True while a fault is active. A change of the rate alone also has the kind "during".</summary>
    [JsonIgnore]
    public bool HasFault => Kind == RunPeriod.During && (Fault is not null || Rate is null);

    /// <summary>Returns the period of which this is a piece, or else this period.</summary>
    public PeriodId GetWhole() => this with { Piece = 0, Origin = null };
}

/// <summary>One uninterrupted time in which a fault is active, in microseconds.</summary>
internal readonly record struct ActiveTime(string Fault, long From, long Until)
{
    /// <inheritdoc cref="Scenarios.FaultSpan.IsOpenEnded"/>
    public bool IsOpenEnded { get; init; }

    /// <summary>True if the fault repeats or rolls, even if it is active only once in this run.</summary>
    public bool Repeats { get; init; }
}

/// <summary>Splits a run wherever a fault starts or ends, or the request rate changes.</summary>
/// <remarks>
/// Windows share a period if the same faults are active in them, and no fault starts for the first time or ends for
/// the last time in between. Another fault can therefore split periods, but never merge them. Without the second
/// condition, a harmless fault that lasts throughout would merge the times before and after a crash.
/// </remarks>
internal static class PeriodPlan
{
    /// <summary>Returns consecutive windows from 0 to <paramref name="length"/>.</summary>
    /// <param name="rates">The changes of the request rate, in time order.</param>
    public static List<(long From, long Until, PeriodId Period)> Divide(
        IEnumerable<ActiveTime> times, long length, params List<RateTime> rates)
    {
        var faults = times.Where(time => time.From < Math.Min(time.Until, length)).GroupBy(time => time.Fault)
            .Select(group => new FaultTimes(group.Key, [.. group])).ToList();
        var bounds = new SortedSet<long>(faults.SelectMany(fault => fault.Bounds).Where(time => time < length))
        {
            0, length,
        };
        bounds.UnionWith(rates.Select(rate => rate.From));
        var (windows, rateIndex) = (new List<(long From, long Until, PeriodId Period)>(), -1);
        foreach (var (from, until) in bounds.Zip(bounds.Skip(1)))
        {
            while (rateIndex + 1 < rates.Count && rates[rateIndex + 1].From <= from)
            {
                rateIndex++;
            }

            RateTime? rate = rateIndex < 0 ? null : rates[rateIndex];
            var period = rates.Count == 0 ? Identify(from, faults) : AddRate(Identify(from, faults), rate);
            windows.AddRange(FindOrigin(from, period, faults, rate) is { } origin
                ? PeriodPieces.Split(from, until, period, origin)
                : [(from, until, period)]);
        }

        return windows;
    }

    private static PeriodId AddRate(PeriodId period, RateTime? rate)
    {
        var precedesFaults = period.Kind is RunPeriod.Before or RunPeriod.All;
        return rate is { } current
            ? period with { Kind = precedesFaults ? RunPeriod.During : period.Kind, Rate = current.Name, RateStep = current.Step }
            : precedesFaults ? new(RunPeriod.Before) : period;
    }

    // Names the event from which a window's pieces are counted. Returns null if the window stays whole, as do a short
    // fault and the pooled windows of a repeating fault or of bursts.
    private static string? FindOrigin(long from, PeriodId period, List<FaultTimes> faults, RateTime? rate)
    {
        if (faults.Exists(fault => fault.Repeats && fault.FirstStart <= from && from < fault.LastEnd)
            || rate is { IsBurstPattern: true })
        {
            return null;
        }

        var starting = faults.FindAll(fault => fault.FirstStart == from);
        var ending = faults.FindAll(fault => fault.LastEnd == from);
        if (starting.Count > 0)
        {
            return starting.FindAll(fault => fault.HasPieces) is [_, ..] split ? $"of {JoinNames(split)}" : null;
        }

        var isInSplitFault = faults.Exists(fault => fault.HasPieces && fault.IsActiveAt(from));
        return ending.Count > 0 ? period.Kind == RunPeriod.After ? "after" : $"after {JoinNames(ending)}"
            : rate is { } current && (current.IsOpenEnded || isInSplitFault) ? current.Name
            : null;
    }

    private static string JoinNames(List<FaultTimes> faults) => string.Join(" + ", faults.Select(fault => fault.Name));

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
        return new(kind, JoinNames(named), started.Count + endedCount);
    }

    private sealed class FaultTimes
    {
        public FaultTimes(string name, List<ActiveTime> times)
        {
            (Name, IsOpenEnded, Repeats) = (name, times.Any(time => time.IsOpenEnded), times.Any(time => time.Repeats));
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

        public bool IsOpenEnded { get; }

        public bool Repeats { get; }

        /// <summary>False for a fault whose stated duration fits in one piece.</summary>
        public bool HasPieces => IsOpenEnded || LastEnd - FirstStart > PeriodPieces.FirstLength;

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
