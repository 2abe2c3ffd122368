// Pools reads and writes separately, in the times in which a target is checked.
using System.Runtime.InteropServices;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Identifies the reads or the writes of one time.</summary>
/// <param name="IsWhole">True for a fault's whole period or for all remaining time, and false for a part.</param>
internal readonly record struct TargetPeriodKey(PeriodId Id, bool IsWhole, bool IsPut)
{
    /// <summary>The column of the failures among these requests.</summary>
    public Harm Failures => IsPut ? Harm.FailedWrites : Harm.FailedReads;

    /// <summary>Returns the whole time that a period of the impact table belongs to.</summary>
    public static PeriodId GetWhole(PeriodId period) =>
        period.Kind == RunPeriod.During ? period.GetWhole() : PeriodId.WholeRun;

    public bool Includes(PeriodId period) => Id == (IsWhole ? GetWhole(period) : period);
}

/// <summary>The reads or the writes of one time in all runs.</summary>
/// <param name="Failures">The requests that did not succeed, out of all requests.</param>
/// <param name="Waits">The waits of all requests, including those that did not succeed.</param>
/// <param name="FailedWaits">The part of <paramref name="Waits"/> that did not succeed.</param>
internal sealed record TargetPeriod(
    TargetPeriodKey Key, RatioSums Failures, PooledLatencies Waits, PooledLatencies FailedWaits);

/// <summary>Adds up each run's slices first, because the intervals come from the variance between runs.</summary>
internal sealed class TargetPeriodPool
{
    private readonly Dictionary<TargetPeriodKey, TargetPeriod> _periods = [];

    public void Add(IEnumerable<PeriodSlice> run)
    {
        foreach (var whole in run.GroupBy(period => TargetPeriodKey.GetWhole(period.Id)))
        {
            Add(whole.Key, isWhole: true, [.. whole.Select(period => period.Slice)]);
            foreach (var part in whole.Skip(1).Any() ? whole : Enumerable.Empty<PeriodSlice>())
            {
                Add(part.Id, isWhole: false, [part.Slice]);
            }
        }
    }

    /// <summary>Returns copies, because the pool keeps changing, in an order that is always the same.</summary>
    public ImmutableArray<TargetPeriod> Estimate() =>
    [
        .. _periods.Values.Select(period => period with
        {
            Waits = PooledLatencies.Combine([period.Waits]),
            FailedWaits = PooledLatencies.Combine([period.FailedWaits]),
        }).OrderBy(period => period.Key.ToString(), StringComparer.Ordinal),
    ];

    private static long[] Merge(IEnumerable<PackedLatencies> parts)
    {
        var (times, counts) = (new List<long>(), new List<long>());
        foreach (var part in parts.Where(part => part.Count > 0))
        {
            var numbers = part.ToNumbers();
            for (var index = 0; index < numbers.Length; index += 2)
            {
                times.Add(numbers[index]);
                counts.Add(numbers[index + 1]);
            }
        }

        CollectionsMarshal.AsSpan(times).Sort(CollectionsMarshal.AsSpan(counts));
        return [.. Enumerable.Range(0, 2 * times.Count).Select(index => (index % 2 == 0 ? times : counts)[index / 2])];
    }

    private void Add(PeriodId id, bool isWhole, RunSlice[] slices)
    {
        Add(new TargetPeriodKey(id, isWhole, IsPut: false), slices);
        Add(new TargetPeriodKey(id, isWhole, IsPut: true), slices);
    }

    private void Add(TargetPeriodKey key, RunSlice[] slices)
    {
        var period = _periods.GetValueOrDefault(key) ?? new(key, default, new(), new());
        var failed = Array.ConvertAll(slices, slice => slice.GetFailedWaits(key.IsPut));
        var requests = slices.Aggregate(
            default(RequestCounts), (sum, slice) => sum + (key.IsPut ? slice.WriteRequests : slice.ReadRequests));
        period.Waits.Add(Merge(slices.Select(slice => slice.GetLatencies(key.IsPut)).Concat(failed)));
        period.FailedWaits.Add(Merge(failed));
        _periods[key] = period with { Failures = period.Failures.Add(requests.Failed, requests.Total) };
    }
}
