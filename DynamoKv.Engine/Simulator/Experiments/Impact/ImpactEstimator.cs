using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Turns the pooled runs of one cell into the values of its row in the impact table.</summary>
internal sealed class ImpactEstimator(ScenarioFile file, CellImpact cell)
{
    // A period is clearly worse than another if its value is this much higher, by more than chance would explain.
    private const double WorseShareFactor = 1.5;
    private const double WorseShareDifference = 0.05;
    private const double WorseLatencyFactor = 1.25;

    // The upper end of the 95% interval of a Poisson count of zero.
    private const double UnseenEvents = 3.689;

    private readonly PeriodImpact? _main = cell.Find(RunPeriod.During) ?? cell.Find(RunPeriod.All);
    private readonly PeriodImpact? _before = cell.Find(RunPeriod.Before);
    private readonly PeriodImpact? _after = cell.Find(RunPeriod.After);

    private bool HasFaults => _main?.Estimates.Period == RunPeriod.During;

    public ImpactValue Estimate(Harm harm) => harm switch
    {
        Harm.LostWrites => EstimateLostWrites(),
        Harm.Recovery => EstimateRecovery(),
        _ => Estimate(harm, IsWorseAfter(harm) ? _after : _main),
    };

    /// <summary>Estimates a harm in a given period, so that rows can be compared within one period.</summary>
    public ImpactValue Estimate(Harm harm, PeriodImpact? period)
    {
        var value = new ImpactValue(harm, period?.Estimates.Period ?? RunPeriod.All);
        if (period?.Estimates[harm.GetMetric()] is not { } found)
        {
            return value with { Note = ExplainMissingValue(harm, period) };
        }

        var before = _before?.Estimates[harm.GetMetric()];
        value = value with { Value = found.Value, Interval = found.Interval, Before = before?.Value };
        if (harm.IsLatency())
        {
            return value with { IsCausedByFault = before is not null && IsClearlySlower(found, before) };
        }

        var isUnseen = harm == Harm.StaleReads && cell.Periods.All(one => one.Counts[harm].Hits == 0);
        return value with
        {
            IsCausedByFault = HasFaults && ExceedsBaseline(harm, period.Counts[harm]),
            Guarantee = isUnseen ? HarmGuarantee.ForStaleReads(file) : null,
            Causes =
            [
                .. from one in period.Causes
                   where one.Key.Harm == harm && one.Value > 0
                   orderby one.Value descending, one.Key.Cause
                   select (one.Key.Cause, one.Value),
            ],
        };
    }

    private ImpactValue EstimateLostWrites()
    {
        var lost = cell.LostWrites;
        var value = new ImpactValue(Harm.LostWrites) { IsCausedByFault = lost.Numerator > cell.LostToConflicts };
        if (lost.Runs < cell.Runs)
        {
            var unknown = lost.Runs == 0 ? "unknown" : $"unknown{FormatMissingRuns(lost)}";
            var atLeast = (double)lost.Numerator / cell.Runs;
            return atLeast == 0
                ? value with { Note = unknown }
                : value with { AtLeast = atLeast, Note = $"at least {value.Format(atLeast)}, {unknown}" };
        }

        if (lost.Numerator > 0)
        {
            return value with { Value = lost.Value, Interval = GetInterval(lost, scale: 1) };
        }

        var guarantee = HarmGuarantee.ForLostWrites(file);
        var high = guarantee.IsRuledOut ? 0 : UnseenEvents / cell.Runs;
        return value with { Value = 0, Interval = new Interval(0, high), Guarantee = guarantee };
    }

    // A mean of only the runs that recovered would understate the time.
    private ImpactValue EstimateRecovery()
    {
        var times = cell.InSyncAfter;
        var value = new ImpactValue(Harm.Recovery) { IsCausedByFault = HasFaults };
        if (times.Runs == cell.Runs)
        {
            return value with { Value = times.Value / 1e6, Interval = GetInterval(times, scale: 1e6) };
        }

        var limit = cell.RecoveryLimit / 1e6;
        return value with
        {
            AtLeast = ((times.Numerator / 1e6) + (limit * (cell.Runs - times.Runs))) / cell.Runs,
            Note = $"not within {value.Format(limit)}{FormatMissingRuns(times)}",
        };
    }

    private bool IsWorseAfter(Harm harm)
    {
        if (_main is null || _after?.Estimates[harm.GetMetric()] is not { } after)
        {
            return false;
        }

        if (harm.IsLatency())
        {
            // Failed requests have no latency, so a fault can make the rest look faster than they are afterward.
            var earlier = new[] { _main, _before }.Select(one => one?.Estimates[harm.GetMetric()]).OfType<MetricValue>();
            return earlier.MaxBy(one => one.Value) is { } slowest && IsClearlySlower(after, slowest);
        }

        // A zero must not hide harm that follows it, however little.
        var during = _main.Counts[harm];
        return during.Hits == 0 ? after.Value > 0 : IsClearlyHigher(_after.Counts[harm], during, standardErrors: 2.5);
    }

    private bool ExceedsBaseline(Harm harm, Proportion counts)
    {
        if (_before?.Counts[harm] is not { Trials: > 0 } before)
        {
            return counts.Hits > 0;
        }

        var interrupted = harm switch
        {
            Harm.FailedReads => cell.InterruptedReads,
            Harm.FailedWrites => cell.InterruptedWrites,
            _ => 0,
        };
        var baseline = new Proportion(before.Hits - interrupted, before.Trials);
        if (baseline.Hits == 0 && !CanOccurByChance(harm))
        {
            return counts.Hits > 0;
        }

        // A short baseline cannot prove a rise, but it must not excuse large harm either.
        var hasMultiplied = counts is { Share: >= ImpactValue.LargeShare, Hits: >= 5 } && counts.Share > 3 * baseline.Share;
        return hasMultiplied || IsClearlyHigher(counts, baseline, standardErrors: 3);
    }

    // Rare harm can be absent before the fault and still have nothing to do with it.
    private bool CanOccurByChance(Harm harm) =>
        file.Network.Options.Loss > 0 || (harm == Harm.StaleReads && !file.Cluster.Node.Quorum.Overlaps);

    private static bool IsClearlyHigher(Proportion one, Proportion other, double standardErrors)
    {
        var (difference, pooled) = (one.Share - other.Share, (one + other).Share);
        var error = Math.Sqrt(pooled * (1 - pooled) * ((1.0 / one.Trials) + (1.0 / other.Trials)));
        var matters = one.Share >= other.Share * WorseShareFactor || difference >= WorseShareDifference;
        return matters && difference > standardErrors * error;
    }

    // A percentile on the edge of a few very slow requests has a wide interval, which must not hide them.
    private static bool IsClearlySlower(MetricValue one, MetricValue other) =>
        one.Value > other.Value * 2 || (one.Value > other.Value * WorseLatencyFactor && one.Interval?.Low > other.Value);

    private static string ExplainMissingValue(Harm harm, PeriodImpact? period)
    {
        var isWrite = harm is Harm.FailedWrites or Harm.WriteLatency;
        var requests = period?.Counts[isWrite ? Harm.FailedWrites : Harm.FailedReads] ?? default;
        return requests.Trials == 0 ? (isWrite ? "no writes" : "no reads")
            : requests.Hits == requests.Trials ? "all failed"
            : harm.IsLatency() ? "too few"
            : "unknown";
    }

    private string FormatMissingRuns(RatioSums known) => cell.Runs == 1
        ? ""
        : string.Create(CultureInfo.InvariantCulture, $" in {cell.Runs - known.Runs} of {cell.Runs} runs");

    private static Interval? GetInterval(RatioSums sums, double scale) => sums.Runs < 2
        ? null
        : new Interval(Math.Max(0, sums.Value - sums.Margin) / scale, (sums.Value + sums.Margin) / scale);
}
