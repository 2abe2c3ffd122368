// Compares the reads or the writes of one time with one limit of a target.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>How a measured share relates to its limit, from best to worst.</summary>
internal enum CheckOutcome
{
    Within,

    /// <summary>The share is within the limit, but the interval of a whole period is not.</summary>
    Uncertain,

    /// <summary>The share is beyond the limit, but its interval includes the limit.</summary>
    Beyond,
    Missed,
}

/// <summary>The share of failed or slow requests in one period.</summary>
/// <remarks>
/// A target is met if no period or piece is beyond it, and the intervals of every fault's whole period, and of the
/// remaining time, are within it.
/// </remarks>
/// <param name="Limit">The highest share that the target allows.</param>
internal sealed record TargetCheck(TargetPeriod Period, double Limit, Proportion Counts, Interval Interval)
{
    /// <summary>If more than this share fails, the latency of the other requests says little.</summary>
    public const double OutageShare = 0.75;

    private const double SlowShare = 0.01;
    private const double Z = 1.96;

    /// <summary>True for a share of slow requests, and false for a share of failed ones.</summary>
    public bool IsLatency { get; init; }

    /// <summary>The failed requests that count as slow.</summary>
    public long SlowFailures { get; init; }

    /// <summary>True if every failure counts as slow, because more than the <see cref="OutageShare"/> failed.</summary>
    public bool IsOutage { get; init; }

    /// <summary>The p99 in milliseconds, including slow failures, if it is beyond the target.</summary>
    public double? P99 { get; init; }

    public CheckOutcome Result => Interval.Low > Limit ? CheckOutcome.Missed
        : Counts.Share > Limit ? CheckOutcome.Beyond
        : Period.Key.IsWhole && Interval.High > Limit ? CheckOutcome.Uncertain
        : CheckOutcome.Within;

    public static IEnumerable<TargetCheck> List(ServiceTarget target, TargetPeriod period)
    {
        if (target.Success is { } success)
        {
            yield return CheckFailures(period, GetFailureLimit(success));
        }

        if (target.P99 is { } time && CheckLatency(period, time.TotalMilliseconds) is { } latency)
        {
            yield return latency;
        }
    }

    public static double GetFailureLimit(double success) => Math.Round(1 - success, 12);

    /// <summary>Returns the factor by which the requests must grow if the measured share is the true one.</summary>
    public double GetGrowth()
    {
        var distance = Math.Abs(Counts.Share - Limit);
        var reach = Counts.Share > Limit ? Counts.Share - Interval.Low : Interval.High - Counts.Share;
        var independent = Z * Z * Limit * (1 - Limit) / (distance * distance) / Counts.Trials;
        var isClustered = Interval != Counts.Wilson();
        return isClustered ? Math.Max(independent, Math.Pow(reach / distance, 2)) : independent;
    }

    private static TargetCheck CheckFailures(TargetPeriod period, double limit) => new(
        period, limit, new(period.Failures.Numerator, period.Failures.Denominator),
        period.Failures.GetProportionInterval());

    private static TargetCheck? CheckLatency(TargetPeriod period, double milliseconds)
    {
        if (period.Failures.Value > OutageShare)
        {
            // A few requests can all fail by chance, which shows no outage but no latency either.
            var failures = CheckFailures(period, SlowShare);
            return failures with
            {
                Interval = failures.Counts.Wilson().Low > 0.5 ? failures.Interval : new Interval(0, 1),
                IsLatency = true,
                IsOutage = true,
                SlowFailures = period.Failures.Numerator,
            };
        }

        // A request that fails late has made its client wait, but one that fails early must not count as fast.
        var fast = period.Waits.GetShareWithin(milliseconds);
        var slowFailures = period.FailedWaits.CountAbove(milliseconds);
        var successes = period.Waits.Total - period.FailedWaits.Total;
        if (successes == 0)
        {
            return null; // The only successes are deletes, whose latency is not recorded.
        }

        var slow = new Proportion(fast.Denominator - fast.Numerator, successes + slowFailures);
        var counted = (double)slow.Trials / fast.Denominator;
        var (wilson, margin) = (slow.Wilson(), fast.Runs < 2 ? 0 : fast.Margin / counted);
        var interval = new Interval(
            Math.Clamp(slow.Share - margin, 0, wilson.Low), Math.Clamp(slow.Share + margin, wilson.High, 1));
        return new TargetCheck(period, SlowShare, slow, interval)
        {
            IsLatency = true,
            SlowFailures = slowFailures,
            P99 = slow.Share > SlowShare ? period.Waits.GetQuantile(1 - (SlowShare * counted)) : null,
        };
    }
}
