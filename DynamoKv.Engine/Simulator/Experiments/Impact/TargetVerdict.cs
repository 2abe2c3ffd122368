// Decides whether a row of the impact table meets its scenario's target.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Whether the runs show that a row meets its target.</summary>
internal enum TargetOutcome
{
    Met,
    Missed,
    Undecided,
}

/// <summary>The outcome of a row, with the reason for a miss or the effort that would decide.</summary>
internal sealed record TargetVerdict(TargetOutcome Outcome)
{
    public const string Heading = "Target";

    /// <summary>A row that needs more seeds than this is practically on its target.</summary>
    public const int MaxSeeds = 10_000;

    private const double SlowShare = 0.01;
    private const double Z = 1.96;

    /// <summary>What a row that misses the target has too much of, such as "failures".</summary>
    public ImmutableArray<string> Reasons { get; init; } = [];

    /// <summary>For an undecided row, about how many seeds would decide. Null if no number of them would.</summary>
    public int? SeedsNeeded { get; init; }

    public string Text => Outcome switch
    {
        TargetOutcome.Met => "met",
        TargetOutcome.Missed => "missed",
        _ => "not enough requests to tell",
    };

    /// <summary>A few words below the <see cref="Text"/>, or null.</summary>
    public string? Addition => Outcome switch
    {
        TargetOutcome.Missed => string.Join(", ", Reasons),
        _ => SeedsNeeded is { } seeds ? FormatSeeds(seeds) : null,
    };

    public static string FormatSeeds(int seeds) => string.Create(
        CultureInfo.InvariantCulture, $"{(seeds > MaxSeeds ? "over" : "about")} {Math.Min(seeds, MaxSeeds):N0} seeds");

    public static TargetVerdict Decide(ServiceTarget target, CellImpact? impact, bool losesWrites)
    {
        var checks = (impact?.TargetPeriods ?? []).Where(period => period.Failures.Denominator > 0)
            .SelectMany(period => ListChecks(target, period)).ToList();
        var reasons = checks.Where(check => check.Interval.Low > check.Limit).Select(check => check.Reason)
            .Concat(losesWrites ? ["lost writes"] : []).Distinct().Order(StringComparer.Ordinal).ToImmutableArray();
        if (!reasons.IsEmpty)
        {
            return new(TargetOutcome.Missed) { Reasons = reasons };
        }

        var open = checks.FindAll(check => check.IsWhole && check.Interval.High > check.Limit);
        return checks.Count == 0 ? new(TargetOutcome.Undecided)
            : open.Count == 0 ? new(TargetOutcome.Met)
            : new(TargetOutcome.Undecided) { SeedsNeeded = EstimateSeeds(open, impact!.Runs) };
    }

    private static IEnumerable<Check> ListChecks(ServiceTarget target, TargetPeriod period)
    {
        if (target.Success is { } success)
        {
            var failures = period.Failures;
            yield return new Check(
                "failures", 1 - success, new(failures.Numerator, failures.Denominator), failures.GetProportionInterval(),
                period.IsWhole);
        }

        if (target.P99 is { TotalMilliseconds: var limit })
        {
            // A request that fails late has made its client wait, but one that fails early must not count as fast.
            var fast = period.Waits.GetShareWithin(limit);
            var counted = fast.Denominator - period.FailedWaits.GetShareWithin(limit).Numerator;
            var slow = new Proportion(fast.Denominator - fast.Numerator, counted);
            var margin = fast.Runs < 2 || counted == 0 ? 0 : fast.Margin * fast.Denominator / counted;
            var (wilson, share) = (slow.Wilson(), counted == 0 ? 0 : slow.Share);
            yield return new Check(
                "p99", SlowShare, slow, new(Math.Min(wilson.Low, share - margin), Math.Max(wilson.High, share + margin)),
                period.IsWhole);
        }
    }

    // One period above its limit would decide a miss, whereas meeting the target takes all of them.
    private static int? EstimateSeeds(List<Check> open, int runs)
    {
        var above = open.FindAll(check => check.Counts.Share > check.Limit);
        var factor = above.Count > 0 ? above.Min(check => check.GetGrowth()) : open.Max(check => check.GetGrowth());
        if (open.TrueForAll(check => check.Counts.Trials == 0))
        {
            return null;
        }

        var seeds = Math.Min(Math.Max(runs + 1, runs * factor), 2 * MaxSeeds);
        var step = Math.Max(1, Math.Pow(10, Math.Floor(Math.Log10(seeds))) / 2);
        return (int)(Math.Ceiling(seeds / step) * step);
    }

    /// <param name="Limit">The highest share of such requests that the target allows.</param>
    private sealed record Check(string Reason, double Limit, Proportion Counts, Interval Interval, bool IsWhole)
    {
        /// <summary>Returns the factor by which the requests must grow if the measured share is the true one.</summary>
        public double GetGrowth()
        {
            if (Counts.Trials == 0)
            {
                return double.PositiveInfinity;
            }

            var distance = Math.Abs(Counts.Share - Limit);
            var reach = Counts.Share > Limit ? Counts.Share - Interval.Low : Interval.High - Counts.Share;
            var independent = Z * Z * Limit * (1 - Limit) / (distance * distance) / Counts.Trials;
            var isClustered = Interval != Counts.Wilson();
            return isClustered ? Math.Max(independent, Math.Pow(reach / distance, 2)) : independent;
        }
    }
}
