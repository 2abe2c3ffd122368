// Pools reads and writes together, in the times in which a target is checked.
using System.Runtime.InteropServices;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The reads and writes of one time in all runs.</summary>
/// <param name="IsWhole">True for a fault's whole period or for all remaining time, and false for a part.</param>
/// <param name="Failures">The requests that did not succeed, out of all requests.</param>
/// <param name="Waits">The waits of all requests, including those that did not succeed.</param>
/// <param name="FailedWaits">The part of <paramref name="Waits"/> that did not succeed.</param>
internal sealed record TargetPeriod(bool IsWhole, RatioSums Failures, PooledLatencies Waits, PooledLatencies FailedWaits);

/// <summary>Adds up each run's slices first, because the intervals come from the variance between runs.</summary>
internal sealed class TargetPeriodPool
{
    private readonly Dictionary<(PeriodId Id, bool IsWhole), TargetPeriod> _periods = [];

    public void Add(IEnumerable<PeriodSlice> run)
    {
        foreach (var whole in run.GroupBy(period => GetWhole(period.Id)))
        {
            Add((whole.Key, IsWhole: true), [.. whole.Select(period => period.Slice)]);
            foreach (var part in whole.Skip(1).Any() ? whole : Enumerable.Empty<PeriodSlice>())
            {
                Add((part.Id, IsWhole: false), [part.Slice]);
            }
        }
    }

    /// <summary>Returns copies, because the pool keeps changing.</summary>
    public ImmutableArray<TargetPeriod> Estimate() =>
    [
        .. _periods.Values.Select(period => period with
        {
            Waits = PooledLatencies.Combine([period.Waits]),
            FailedWaits = PooledLatencies.Combine([period.FailedWaits]),
        }),
    ];

    private static PeriodId GetWhole(PeriodId period) =>
        period.Kind == RunPeriod.During ? period with { Piece = 0, Origin = null } : PeriodId.WholeRun;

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

    private void Add((PeriodId, bool IsWhole) key, RunSlice[] slices)
    {
        var period = _periods.GetValueOrDefault(key) ?? new(key.IsWhole, default, new(), new());
        var failed = slices.SelectMany(slice => new[] { slice.GetFailedWaits(isPut: false), slice.GetFailedWaits(isPut: true) });
        period.Waits.Add(Merge(slices.SelectMany(slice => new[] { slice.Gets, slice.Puts }).Concat(failed)));
        period.FailedWaits.Add(Merge(failed));
        _periods[key] = period with
        {
            Failures = period.Failures.Add(
                slices.Sum(slice => slice.Operations - slice.Succeeded), slices.Sum(slice => slice.Operations)),
        };
    }
}
