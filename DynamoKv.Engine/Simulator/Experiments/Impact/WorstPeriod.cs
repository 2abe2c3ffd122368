using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Chooses the period that the impact table, or a value beside a chart, shows.</summary>
internal static class WorstPeriod
{
    /// <summary>
    /// Returns the period whose share of harm has the highest lower confidence bound, so that chance in a short period
    /// does not decide. For any other metric, returns the period with the worst value. A tie goes to a fault.
    /// </summary>
    public static PeriodImpact? Find(IEnumerable<PeriodImpact> periods, MetricDefinition metric) =>
        periods.MaxBy(period => (Rank(period, metric), period.Id.Kind == RunPeriod.During, period.Seconds));

    private static double? Rank(PeriodImpact period, MetricDefinition metric)
    {
        if (period.Estimates[metric] is not { } estimate)
        {
            return null;
        }

        var counts = period.Counts
            .Where(one => one.Key.GetMetric() == metric || (metric == MetricCatalog.SuccessRate && one.Key.IsFailure()))
            .Select(one => one.Value).ToList();
        if (counts.Count > 0)
        {
            return counts.Aggregate((sum, one) => sum + one).Wilson().Low;
        }

        return metric.IsHigherBetter ? -estimate.Value : estimate.Value;
    }
}
