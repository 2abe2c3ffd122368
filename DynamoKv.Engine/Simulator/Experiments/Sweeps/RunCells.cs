using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Converts a run's own metrics to the form that sweep cells aggregate.</summary>
internal static class RunCells
{
    /// <summary>The metrics that a run's history alone provides, which are a subset of the sweep metrics.</summary>
    public static ImmutableArray<string> Figures { get; } =
    [
        .. new[]
        {
            MetricCatalog.StaleReads, MetricCatalog.SuccessRate, MetricCatalog.SteadyThroughput,
            MetricCatalog.MostSiblings, MetricCatalog.Attempts, MetricCatalog.GetP50, MetricCatalog.GetP99,
            MetricCatalog.GetP999, MetricCatalog.PutP50, MetricCatalog.PutP99, MetricCatalog.PutP999,
        }.Select(metric => metric.Word),
    ];

    /// <summary>Returns a run's proportion metrics as [hits, trials] pairs.</summary>
    internal static SortedDictionary<string, long[]> GetProportions(RunMetrics metrics)
    {
        var requestCount = metrics.Done + metrics.Failed + metrics.Unknown;
        var shares = new SortedDictionary<string, long[]>(StringComparer.Ordinal);
        if (metrics.Reads > 0)
        {
            shares.Add(MetricCatalog.StaleReads.Name, [metrics.Stale, metrics.Reads]);
        }

        if (requestCount > 0)
        {
            shares.Add(MetricCatalog.SuccessRate.Name, [metrics.Done, requestCount]);
        }

        return shares;
    }

    internal static SortedDictionary<string, double> GetAveragedMetrics(RunMetrics metrics)
    {
        var all = new SortedDictionary<string, double>(StringComparer.Ordinal);
        Add(MetricCatalog.MostSiblings, metrics.MostSiblings);
        Add(MetricCatalog.Attempts, metrics.Amplification);
        Add(MetricCatalog.SteadyThroughput, metrics.Rate);
        Add(MetricCatalog.GetP50, metrics.GetP50);
        Add(MetricCatalog.GetP99, metrics.GetP99);
        Add(MetricCatalog.GetP999, metrics.GetP999);
        Add(MetricCatalog.PutP50, metrics.PutP50);
        Add(MetricCatalog.PutP99, metrics.PutP99);
        Add(MetricCatalog.PutP999, metrics.PutP999);
        return all;

        void Add(MetricDefinition metric, double? value)
        {
            if (value is { } number)
            {
                all.Add(metric.Name, number);
            }
        }
    }
}
