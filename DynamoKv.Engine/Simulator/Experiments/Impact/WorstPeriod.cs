using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Chooses the period that the impact table, or a value beside a chart, shows.</summary>
internal static class WorstPeriod
{
    /// <summary>
    /// Returns the period whose share of harm has the highest lower confidence bound, so that chance in a short period
    /// does not decide. For any other metric, returns the period with the worst value. A tie goes to a fault.
    /// </summary>
    /// <param name="periods">The periods in time order.</param>
    public static PeriodImpact? Find(IReadOnlyList<PeriodImpact> periods, MetricDefinition metric)
    {
        PeriodImpact? worst = null;
        foreach (var period in periods.OrderBy(period => period.Id.Piece > 0))
        {
            var candidate = PeriodPieces.Extend(period, periods, metric);
            worst = worst is null || Replaces(candidate, worst, metric) ? candidate : worst;
        }

        return worst;
    }

    // A later piece replaces an earlier one only with a higher share, or a longer run could lower the value.
    private static bool Replaces(PeriodImpact candidate, PeriodImpact worst, MetricDefinition metric)
    {
        if (worst.Id.Piece > 0 && CountHarm(worst, metric) is { } harm && harm.Hits >= worst.Estimates.Runs
            && !(CountHarm(candidate, metric)?.Share > harm.Share))
        {
            return false;
        }

        return Rank(candidate, metric).CompareTo(Rank(worst, metric)) > 0;
    }

    private static (bool, double?, bool, bool, double?) Rank(PeriodImpact period, MetricDefinition metric)
    {
        var severity = period.Estimates[metric] is not { } estimate ? (double?)null
            : CountHarm(period, metric) is { } harm ? harm.Wilson().Low
            : metric.IsHigherBetter ? -estimate.Value : estimate.Value;
        var isReliable = severity is not null && PeriodPieces.HasEnoughRequests(period, metric);
        return (isReliable, severity, period.Id.Kind == RunPeriod.During, period.Id.Piece <= 1, period.Seconds);
    }

    private static Proportion? CountHarm(PeriodImpact period, MetricDefinition metric)
    {
        var counts = period.Counts
            .Where(one => one.Key.GetMetric() == metric || (metric == MetricCatalog.SuccessRate && one.Key.IsFailure()))
            .Select(one => one.Value).ToList();
        return counts.Count > 0 ? counts.Aggregate((sum, one) => sum + one) : null;
    }
}
