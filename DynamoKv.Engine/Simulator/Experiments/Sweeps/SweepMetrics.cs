using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// Aggregates the runs of a sweep cell into metrics with confidence intervals. Proportions and percentiles are pooled
/// over all operations; other metrics are averaged over seeds.
/// </summary>
internal static class SweepMetrics
{
    public const string TooFewSamplesText = "too few samples";

    private static readonly Dictionary<string, (string Kind, double Share)> Percentiles = MetricCatalog.PerRun
        .Where(metric => metric.Quantile is not null)
        .ToDictionary(metric => metric.Name, metric => (metric.IsForWrites ? "put" : "get", metric.Quantile!.Value));

    public static ImmutableArray<CellMetric> Aggregate(IReadOnlyList<(ulong Seed, SweepRun Run)> runs, CellPool pool)
    {
        var shares = runs.SelectMany(one => one.Run.Shares.Keys).ToHashSet();
        var latencies = Percentiles.Keys.Where(name => pool.GetLatencies(Percentiles[name].Kind).Total > 0);
        var names = runs.SelectMany(one => one.Run.Figures.Keys.Concat(one.Run.Unreached))
            .Concat(shares).Concat(latencies).Where(name => !AssertionMetrics.IsAssertion(name)).Distinct()
            .OrderBy(name => !shares.Contains(name)).ThenBy(name => name, StringComparer.Ordinal);
        var assertions = runs.SelectMany(one => one.Run.Verdicts).Select(verdict => verdict.Metric).OfType<string>();
        return [.. names.Concat(assertions.Distinct()).Select(name => HideIfIncomplete(AggregateOne(name), runs))];

        CellMetric AggregateOne(string name) =>
            shares.Contains(name) ? AggregateProportion(name, runs)
            : FindPercentile(name, runs) is { } percentile ? AggregatePercentile(name, percentile, runs, pool)
            : AggregateMean(name, runs);
    }

    // A value from only some of a cell's runs would be mistaken for the value of the whole cell.
    private static CellMetric HideIfIncomplete(CellMetric metric, IReadOnlyList<(ulong Seed, SweepRun Run)> runs)
    {
        var missing = runs.Where(one => SweepRunUpgrade.IsUnmeasured(one.Run, metric))
            .Select(one => one.Seed).ToHashSet();
        return missing.Count == 0 ? metric : metric with
        {
            Value = null,
            Interval = null,
            Text = $"missing in {FormatDigits(missing.Count)} of {FormatDigits(runs.Count)} runs",
            PerSeed = [.. metric.PerSeed.Where(one => !missing.Contains(one.Seed))],
        };
    }

    private static (string Kind, double Share)? FindPercentile(
        string name, IReadOnlyList<(ulong Seed, SweepRun Run)> runs) =>
        Percentiles.TryGetValue(name, out var percentile) ? percentile
        : runs.FirstOrDefault(one => one.Run.Quantiles?.ContainsKey(name) == true).Run is { } run
            ? (name, run.Quantiles![name])
        : null;

    private static CellMetric AggregateProportion(string name, IReadOnlyList<(ulong Seed, SweepRun Run)> runs)
    {
        var known = runs.Where(one => one.Run.Shares.ContainsKey(name)).Select(one => (one.Seed, new Proportion(one.Run.Shares[name][0], one.Run.Shares[name][1]))).ToArray();
        var pooled = known.Aggregate(default(Proportion), (sum, one) => sum + one.Item2);
        var interval = ClusteredShare.Of([.. known.Select(one => one.Item2)]);
        return new CellMetric(
            name, pooled.Share, string.Create(CultureInfo.InvariantCulture, $"{pooled.Share * 100:0.##}% ({interval.Low * 100:0.##} to {interval.High * 100:0.##})"),
            [.. known.Select(one => (one.Seed, one.Item2.Share))])
        {
            Interval = interval,
            IsShare = true,
        };
    }

    // Pools the operations of all runs, because a high percentile of one short run is just its maximum.
    private static CellMetric AggregatePercentile(
        string name, (string Kind, double Share) percentile, IReadOnlyList<(ulong Seed, SweepRun Run)> runs, CellPool pool)
    {
        var (kind, share) = percentile;
        ImmutableArray<(ulong, double)> perSeed =
            [.. runs.Where(one => one.Run.Figures.ContainsKey(name)).Select(one => (one.Seed, one.Run.Figures[name]))];
        if (runs.Any(one => one.Run.Waits is null))
        {
            return new CellMetric(name, null, "unknown", perSeed);
        }

        var all = pool.GetLatencies(kind);
        if (all.Total < TimeCounts.NeededFor(share))
        {
            return new CellMetric(name, null, TooFewSamplesText, perSeed);
        }

        var value = runs.Count == 1 && perSeed is [var (_, exact)] ? exact : all.GetQuantile(share);
        var interval = all.GetInterval(share);
        return new CellMetric(name, value, FormatWithInterval(value, interval), perSeed) { Interval = interval };
    }

    private static CellMetric AggregateMean(string name, IReadOnlyList<(ulong Seed, SweepRun Run)> runs)
    {
        var known = runs.Where(one => one.Run.Figures.ContainsKey(name)).Select(one => (one.Seed, one.Run.Figures[name])).ToArray();
        if (runs.Count(one => one.Run.Unreached.Contains(name)) is > 0 and var unreached)
        {
            // Averaging only the runs that recovered would understate the time.
            return new CellMetric(name, null, runs.Count == 1 ? "not reached" : $"not reached in {FormatDigits(unreached)} of {FormatDigits(runs.Count)} runs", [.. known]);
        }

        if (known.Length == 0)
        {
            return new CellMetric(name, null, "no data", []);
        }

        var mean = Mean.Of(known.Select(one => one.Item2));
        var rawInterval = mean.Interval(StudentQuantile.TwoSided95(known.Length - 1));
        var upperBound = name == MetricCatalog.LoadBalance.Name ? 1 : double.PositiveInfinity;
        Interval? interval = double.IsFinite(rawInterval.Low) ? new Interval(Math.Max(0, rawInterval.Low), Math.Min(upperBound, rawInterval.High)) : null;
        return new CellMetric(name, mean.Value, FormatWithInterval(mean.Value, interval), [.. known]) { Interval = interval };
    }

    private static string FormatWithInterval(double value, Interval? interval) =>
        FormatDecimal(value, 3) + (interval is { } ends ? $" ({ends.Format(end => FormatDecimal(end, 3))})" : "");
}
