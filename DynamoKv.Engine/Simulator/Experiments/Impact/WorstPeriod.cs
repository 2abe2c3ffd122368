using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>
/// Chooses the period that a cell of the impact table shows. It is the worst period of a fault, unless a period outside
/// the faults is clearly worse, or has harm where the faults have none.
/// </summary>
internal static class WorstPeriod
{
    // A period is clearly worse than another if its value is this much higher, by more than chance would explain.
    private const double WorseShareFactor = 1.5;
    private const double WorseShareDifference = 0.05;
    private const double StandardErrors = 2.5;
    private const double WorseLatencyFactor = 1.25;

    public static PeriodImpact? Find(CellImpact cell, Harm harm)
    {
        var worstFirst = cell.Periods.OrderByDescending(period => period[harm]?.Value).ToList();
        if (worstFirst.Find(period => period.Id.Kind == RunPeriod.During) is not { } fault)
        {
            return worstFirst.FirstOrDefault();
        }

        return worstFirst.Where(period => period.Id.Kind != RunPeriod.During).FirstOrDefault(IsWorse, fault);

        bool IsWorse(PeriodImpact period) => harm.IsLatency()
            ? IsSlower(period[harm], fault[harm], period == cell.Before ? null : cell.Before?[harm])
            : IsMoreFrequent(period.Counts[harm], fault.Counts[harm]);
    }

    // A zero must not hide harm at another time, however little.
    private static bool IsMoreFrequent(Proportion outside, Proportion during)
    {
        if (during.Hits == 0 || outside.Hits == 0)
        {
            return outside.Hits > 0;
        }

        var (difference, pooled) = (outside.Share - during.Share, (outside + during).Share);
        var error = Math.Sqrt(pooled * (1 - pooled) * ((1.0 / outside.Trials) + (1.0 / during.Trials)));
        var matters = outside.Share >= during.Share * WorseShareFactor || difference >= WorseShareDifference;
        return matters && difference > StandardErrors * error;
    }

    // Failed requests have no latency, so a fault can make the rest look faster than they were before it.
    private static bool IsSlower(MetricValue? outside, MetricValue? during, MetricValue? before)
    {
        if (outside is null || new[] { during, before }.MaxBy(one => one?.Value) is not { } usual)
        {
            return false;
        }

        // A percentile on the edge of a few very slow requests has a wide interval, which must not hide them.
        return outside.Value > usual.Value * 2
            || (outside.Value > usual.Value * WorseLatencyFactor && outside.Interval?.Low > usual.Value);
    }
}
