using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Turns the pooled runs of one cell into the values of its row in the impact table.</summary>
internal sealed class ImpactEstimator(ScenarioFile file, CellImpact cell, bool isReal = false)
{
    // The upper end of the 95% interval of a Poisson count of zero.
    private const double UnseenEvents = 3.689;

    // The worst of many periods is tested, so the intervals have 99% confidence.
    private const double MedianZ = 2.58;

    // In a period in which fewer requests are due, chance could halve the rate.
    private const int MinExpectedRequests = 30;

    /// <summary>Estimates a harm in its worst period.</summary>
    public ImpactValue Estimate(Harm harm)
    {
        var value = Estimate(harm, ImpactColumns.OverTime.Contains(harm) ? FindWorstPeriod(harm) : null);
        return harm.GetMedian() is null || cell.Unobserved.Contains(harm)
            ? value
            : new LongWaits(cell).Find(value, Estimate(harm.GetFailures()).IsMarked) ?? value;
    }

    /// <summary>Estimates a harm in a given period. Lost writes, siblings and recovery cover the whole run.</summary>
    public ImpactValue Estimate(Harm harm, PeriodImpact? period) => harm switch
    {
        _ when cell.Unobserved.Contains(harm) => new ImpactValue(harm) { Note = "unknown" },
        Harm.LostWrites => EstimateLostWrites(),
        Harm.Siblings => EstimateSiblings(),
        Harm.Recovery => EstimateRecovery(),
        Harm.Throughput => EstimateThroughput(),
        _ => EstimateInPeriod(harm, period),
    };

    /// <summary>
    /// Returns true if a median may exceed an earlier one by chance. If about half of the requests are slow, a few
    /// more of them make the median jump, so the shares of slow requests are compared.
    /// </summary>
    public static bool MayRiseByChance(Harm harm, PeriodImpact period, PeriodImpact? earlier)
    {
        if (!harm.IsMedian() || earlier is null || (period[harm]?.Value + earlier[harm]?.Value) / 2 is not { } middle)
        {
            return false;
        }

        return EstimateSlowShare(period).Low <= EstimateSlowShare(earlier).High;

        Interval EstimateSlowShare(PeriodImpact one)
        {
            var latencies = one.GetLatencies(harm.GetMetric().IsForWrites);
            return new Proportion(latencies.CountAbove(middle), latencies.Total).Wilson(MedianZ);
        }
    }

    // A median above every known p99 comes from a period with too few requests for a p99. The worst p99 is in that
    // period, so it is unknown.
    private PeriodImpact? FindWorstPeriod(Harm harm)
    {
        var worst = WorstPeriod.Find(cell.Periods, harm.GetMetric());
        return harm.GetMedian() is { } median && FindWorstPeriod(median) is { } slowest
            && slowest[median]?.Value > worst?[harm]?.Value
                ? slowest
                : worst;
    }

    private ImpactValue EstimateInPeriod(Harm harm, PeriodImpact? period)
    {
        var value = period is null
            ? new ImpactValue(harm)
            : new ImpactValue(harm) { Period = period.Id, LastPiece = period.LastPiece };
        if (period?[harm] is not { } found)
        {
            return value with { Note = ExplainMissingValue(harm, period) };
        }

        var isUnseen = harm == Harm.StaleReads && cell.Periods.All(one => one.Counts[harm].Hits == 0);
        return value with
        {
            Value = found.Value,
            Interval = found.Interval,
            Seconds = period.Id.Kind == RunPeriod.All ? null : period.Seconds,
            PerRun = harm.IsShare() ? (double)cell.Periods.Sum(one => one.Counts[harm].Hits) / cell.Runs : null,
            Before = cell.Before?[harm]?.Value,
            P99 = FindP99(harm, period),
            P99Before = FindP99(harm, cell.Before),
            MayRiseByChance = MayRiseByChance(harm, period, cell.Before),
            Guarantee = isUnseen ? Restrict(HarmGuarantee.ForStaleReads(file)) : null,
            Causes = PeriodImpact.RankCauses([period], harm),
        };
    }

    // Real runs test the guarantees, so they must not assume them.
    private HarmGuarantee Restrict(HarmGuarantee guarantee) => isReal && guarantee.IsRuledOut
        ? new HarmGuarantee(IsRuledOut: false, "A real run shows only what occurred, not what is possible.")
        : guarantee;

    private static double? FindP99(Harm median, PeriodImpact? period) =>
        median.GetP99() is { } p99 ? period?[p99]?.Value : null;

    private ImpactValue EstimateLostWrites()
    {
        var lost = cell.LostWrites;
        var value = new ImpactValue(Harm.LostWrites);
        var missesKinds = cell.LossKinds is null && (HarmGuarantee.HasDeletes(file) || HarmGuarantee.HasSets(file));
        if (lost.Runs < cell.Runs || missesKinds)
        {
            var unknown = lost.Runs == 0 || missesKinds ? "unknown" : $"unknown{FormatMissingRuns(lost)}";
            var atLeast = (double)lost.Numerator / cell.Runs;
            return atLeast == 0
                ? value with { Note = unknown }
                : value with
                {
                    AtLeast = atLeast,
                    IsLowerBound = true,
                    Note = $"at least {value.Format(atLeast)}, {unknown}",
                };
        }

        if (lost.Numerator > 0)
        {
            return value with
            {
                Value = lost.Value,
                Interval = GetInterval(lost, scale: 1),
                IsLowerBound = cell.MayHideLosses,
            };
        }

        var guarantee = Restrict(HarmGuarantee.ForLostWrites(file));
        var high = guarantee.IsRuledOut ? 0 : UnseenEvents / cell.Runs;
        return value with { Value = 0, Interval = new Interval(0, high), Guarantee = guarantee };
    }

    // The time before the clients start, or after they stop, does not lower their rate.
    private ImpactValue EstimateThroughput()
    {
        if (file.Workload is not { Clients: > 0, Pace: ClientPace.Closed } workload)
        {
            return new ImpactValue(Harm.Throughput);
        }

        var (start, stop) = (workload.Start.TotalSeconds, (workload.Stop ?? file.Until).TotalSeconds);
        var before = cell.Before is { } first && first.Estimates.Until > start ? GetRate(first) : null;
        var worst = cell.Periods
            .Where(period => period.Estimates.From < stop && period.Estimates.Until > start)
            .Where(period => period == cell.Before || !(before * GetActiveSeconds(period) * cell.Runs < MinExpectedRequests))
            .MinBy(period => GetRate(period) ?? double.MaxValue);
        return worst is null || GetRate(worst) is not { } rate ? new(Harm.Throughput) { Note = "unknown" } : new(Harm.Throughput)
        {
            Value = rate,
            Interval = GetActiveSeconds(worst) == worst.Seconds ? worst[Harm.Throughput]?.Interval : null,
            Period = worst.Id,
            LastPiece = worst.LastPiece,
            Seconds = worst.Id.Kind == RunPeriod.All ? null : worst.Seconds,
            Before = before,
        };

        double? GetActiveSeconds(PeriodImpact period) =>
            period.Seconds - Math.Max(0, start - period.Estimates.From) - Math.Max(0, period.Estimates.Until - stop);

        double? GetRate(PeriodImpact period) => GetActiveSeconds(period) is > 0 and var seconds
            ? period[Harm.Throughput]?.Value * (period.Seconds / seconds)
            : null;
    }

    // The versions of a set are merged before its reads are recorded.
    private ImpactValue EstimateSiblings() => cell.Siblings.Runs == 0
        ? new(Harm.Siblings) { Note = HarmGuarantee.HasSets(file) ? "unknown" : "no reads" }
        : new(Harm.Siblings) { Value = cell.Siblings.Value, Interval = cell.Siblings.GetProportionInterval() };

    // A mean of only the runs that recovered would understate the time.
    private ImpactValue EstimateRecovery()
    {
        var times = cell.InSyncAfter;
        var value = new ImpactValue(Harm.Recovery);
        if (times.Runs == cell.Runs)
        {
            return value with { Value = times.Value / 1e6, Interval = GetInterval(times, scale: 1e6) };
        }

        var limit = cell.RecoveryLimit / 1e6;
        return value with
        {
            AtLeast = ((times.Numerator / 1e6) + (limit * (cell.Runs - times.Runs))) / cell.Runs,
            RecoveryLimit = limit,
            UnrecoveredRuns = cell.Runs - times.Runs,
            Note = $"not within {value.Format(limit)}{FormatMissingRuns(times)}",
        };
    }

    private static string ExplainMissingValue(Harm harm, PeriodImpact? period)
    {
        var requests = period?.Counts[harm.GetFailures()] ?? default;
        return requests.Trials == 0 ? (harm.GetFailures() == Harm.FailedWrites ? "no writes" : "no reads")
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
