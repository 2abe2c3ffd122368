using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// The runs of a cell: shares and percentiles over all that was done in them, all else as means over the seeds, each
/// with an interval over runs.
/// </summary>
internal static class SweepFigures
{
    /// <summary>The share of reads that missed an acknowledged write.</summary>
    public const string Stale = "stale reads";

    /// <summary>The share of operations that were done.</summary>
    public const string Done = "operations done";

    /// <summary>How many were done in a second, in the second half of the time: the first fills the lines.</summary>
    public const string Rate = "operations a second";

    /// <summary>How many messages one took, with those that came after its answer.</summary>
    public const string Messages = "messages an operation";

    /// <summary>How many messages a node sent in a second that were for no client: gossip, probes, the comparing of trees.</summary>
    public const string Background = "background messages a node and second";

    /// <summary>How evenly the replicas' work was spread.</summary>
    public const string Balance = "load balance (mean by highest)";

    /// <summary>How many keys differed for how long.</summary>
    public const string Divergence = "divergence, key seconds";

    /// <summary>How long after the last thing was mended the last hint was handed over.</summary>
    public const string Drained = "hints gone after, ms";

    /// <summary>
    /// How long after the last thing was mended each key had been equal once that differed then, looked at once a
    /// second: writes that are under way differ always.
    /// </summary>
    public const string Equal = "replicas equal after, s";

    /// <summary>All figures that a run can have.</summary>
    public static ImmutableArray<string> All { get; } =
    [
        Stale, Done, Rate, "attempts an operation", "most siblings", "get p50, ms", "get p99, ms", "get p99.9, ms", "put p50, ms", "put p99, ms", "put p99.9, ms",
        Divergence, Equal, Drained, Balance, "hints kept", "gossip messages", "anti-entropy messages", Messages, Background,
    ];

    /// <summary>What stands in place of a percentile that would be no more than the longest of few.</summary>
    public const string TooFew = "too few samples";

    private static readonly Dictionary<string, (string Kind, double Share)> Percentiles = new(StringComparer.Ordinal)
    {
        ["get p50, ms"] = ("get", 0.5),
        ["get p99, ms"] = ("get", 0.99),
        ["get p99.9, ms"] = ("get", 0.999),
        ["put p50, ms"] = ("put", 0.5),
        ["put p99, ms"] = ("put", 0.99),
        ["put p99.9, ms"] = ("put", 0.999),
    };

    /// <summary>The figures of a cell.</summary>
    public static ImmutableArray<CellFigure> Of(IReadOnlyList<(ulong Seed, SweepRun Run)> runs)
    {
        var shares = runs.SelectMany(one => one.Run.Shares.Keys).Distinct().Order(StringComparer.Ordinal);
        var waits = Percentiles.Select(one => one.Key)
            .Where(name => runs.Any(run => run.Run.Waits?.GetValueOrDefault(Percentiles[name].Kind) is { Length: > 0 }));
        var others = runs.SelectMany(one => one.Run.Figures.Keys.Concat(one.Run.Unreached)).Concat(waits).Distinct().Order(StringComparer.Ordinal);
        return
        [
            .. shares.Select(name => ShareOf(name, runs)),
            .. others.Select(name => Percentiles.ContainsKey(name) ? PercentileOf(name, runs) : MeanOf(name, runs)),
        ];
    }

    private static CellFigure ShareOf(string name, IReadOnlyList<(ulong Seed, SweepRun Run)> runs)
    {
        var known = runs.Where(one => one.Run.Shares.ContainsKey(name)).Select(one => (one.Seed, new Proportion(one.Run.Shares[name][0], one.Run.Shares[name][1]))).ToArray();
        var pooled = known.Aggregate(default(Proportion), (sum, one) => sum + one.Item2);
        var interval = ClusteredShare.Of([.. known.Select(one => one.Item2)]);
        return new CellFigure(
            name, pooled.Share, string.Create(CultureInfo.InvariantCulture, $"{pooled.Share * 100:0.##}% ({interval.Low * 100:0.##} to {interval.High * 100:0.##})"),
            [.. known.Select(one => (one.Seed, one.Item2.Share))])
        {
            Interval = interval,
            IsShare = true,
        };
    }

    // Of all operations of all runs: the mean of percentiles of few would be a mean of their longest.
    private static CellFigure PercentileOf(string name, IReadOnlyList<(ulong Seed, SweepRun Run)> runs)
    {
        var (kind, share) = Percentiles[name];
        ImmutableArray<(ulong, double)> perSeed =
            [.. runs.Where(one => one.Run.Figures.ContainsKey(name)).Select(one => (one.Seed, one.Run.Figures[name]))];
        if (runs.Any(one => one.Run.Waits is null))
        {
            return new CellFigure(name, null, "unknown", perSeed); // an older version kept no times to put together
        }

        TimeCounts[] waits = [.. runs.Select(one => TimeCounts.FromNumbers(one.Run.Waits!.GetValueOrDefault(kind) ?? []))];
        var all = TimeCounts.Sum(waits);
        if (all.Total < TimeCounts.NeededFor(share))
        {
            return new CellFigure(name, null, TooFew, perSeed);
        }

        var value = runs.Count == 1 && perSeed is [var (_, exact)] ? exact : all.Quantile(share);
        var interval = TimeCounts.IntervalOf(waits, share);
        return new CellFigure(name, value, Text(value, interval), perSeed) { Interval = interval };
    }

    private static CellFigure MeanOf(string name, IReadOnlyList<(ulong Seed, SweepRun Run)> runs)
    {
        var known = runs.Where(one => one.Run.Figures.ContainsKey(name)).Select(one => (one.Seed, one.Run.Figures[name])).ToArray();
        if (runs.Count(one => one.Run.Unreached.Contains(name)) is > 0 and var unreached)
        {
            // The others alone would make it look shorter than it is.
            return new CellFigure(name, null, runs.Count == 1 ? "not reached" : $"not reached in {Number(unreached)} of {Number(runs.Count)} runs", [.. known]);
        }

        var mean = Mean.Of(known.Select(one => one.Item2));
        var around = mean.Interval(StudentQuantile.TwoSided95(known.Length - 1));
        var most = name == Balance ? 1 : double.PositiveInfinity;
        Interval? interval = double.IsFinite(around.Low) ? new Interval(Math.Max(0, around.Low), Math.Min(most, around.High)) : null;
        return new CellFigure(name, mean.Value, Text(mean.Value, interval), [.. known]) { Interval = interval };
    }

    private static string Text(double value, Interval? interval) =>
        interval is { } ends ? $"{Number(value)} ({Number(ends.Low)} to {Number(ends.High)})" : Number(value);

    private static string Number(double value) => value.ToString("0.###", CultureInfo.InvariantCulture);
}
