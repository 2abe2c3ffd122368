// Divides a run into the periods of the impact table.
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Identifies a period in every row and run of an experiment, and in its runs without faults.</summary>
/// <param name="Fault">The IDs of the period's faults or, for a gap, of the faults before it. Null if unknown.</param>
/// <param name="FaultStart">The planned start of those faults in microseconds, which a sweep can vary.</param>
internal sealed record PeriodId(RunPeriod Kind, string? Fault = null, long FaultStart = 0)
{
    public static PeriodId WholeRun { get; } = new(RunPeriod.All);
}

/// <summary>
/// Assigns every instant of a run to a period: before the faults, each fault, each gap, or after the faults. Faults
/// that overlap share a period. A repeating fault has one period for its active times, and one for its gaps.
/// </summary>
internal static class PeriodPlan
{
    /// <summary>Returns consecutive windows from 0 to <paramref name="length"/>. There must be a span.</summary>
    public static List<(long From, long Until, PeriodId Period)> Divide(
        ImmutableArray<FaultSpan> spans, ulong seed, long length)
    {
        var singles = MergeOverlapping(spans.Where(span => span.Repeats is null));
        var series = MergeOverlapping(spans.Where(span => span.Repeats is not null));
        var repetitions = spans.Where(span => span.Repeats is not null).SelectMany(span => span.ListActiveTimes(seed));

        // The change in the number of active repetitions at each time at which the period can change.
        var changes = new SortedDictionary<long, int> { [0] = 0, [length] = 0 };
        foreach (var span in singles.Concat(series))
        {
            changes[span.From] = changes[span.Until] = 0;
        }

        foreach (var (from, until) in repetitions)
        {
            changes[from] = changes.GetValueOrDefault(from) + 1;
            changes[until] = changes.GetValueOrDefault(until) - 1;
        }

        List<(long, long, PeriodId)> windows = [];
        var active = 0;
        foreach (var (from, until) in changes.Keys.Zip(changes.Keys.Skip(1)).TakeWhile(pair => pair.First < length))
        {
            active += changes[from];
            windows.Add((from, until, Identify(from, singles, series, isRepetitionActive: active > 0)));
        }

        return windows;
    }

    private static PeriodId Identify(
        long time, List<FaultSpan> singles, List<FaultSpan> series, bool isRepetitionActive)
    {
        if (singles.Find(Contains) is { } single)
        {
            return new(RunPeriod.During, single.Fault, single.From);
        }

        if (series.Find(Contains) is { } repeating)
        {
            return new(isRepetitionActive ? RunPeriod.During : RunPeriod.Between, repeating.Fault, repeating.From);
        }

        var all = singles.Concat(series).ToList();
        if (all.Where(span => span.Until <= time).MaxBy(span => span.Until) is not { } previous)
        {
            return new(RunPeriod.Before);
        }

        return all.Exists(span => span.From > time)
            ? new(RunPeriod.Between, previous.Fault, previous.From)
            : new(RunPeriod.After);

        bool Contains(FaultSpan span) => span.From <= time && time < span.Until;
    }

    private static List<FaultSpan> MergeOverlapping(IEnumerable<FaultSpan> spans)
    {
        List<List<FaultSpan>> groups = [];
        var end = long.MinValue;
        foreach (var span in spans.OrderBy(span => span.From).ThenBy(span => span.Fault, StringComparer.Ordinal))
        {
            if (span.From >= end)
            {
                groups.Add([]);
            }

            groups[^1].Add(span);
            end = Math.Max(end, span.Until);
        }

        return groups.ConvertAll(group => new FaultSpan(
            string.Join(" + ", group.Select(span => span.Fault).Distinct()),
            group[0].From,
            group.Max(span => span.Until)));
    }
}
