using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the "charts" field, which lists the metrics that an experiment shows.</summary>
internal static class ChartGrammar
{
    public static ListCodec<string> Charts { get; } = new(ScalarCodecs.Choice(
        [.. MetricCatalog.All.Concat(NodeMetricCatalog.All).Select(metric => (metric.Word, metric.Word))]));
}
