using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>A metric that the experiment page can chart, and the words and numbers that describe its values.</summary>
internal sealed record ChartMetric(MetricDefinition Definition)
{
    private static readonly MetricDefinition[] Defaults = [MetricCatalog.SuccessRate, MetricCatalog.PutP99];

    /// <summary>The metrics in the menus. Charts by node replace the balance, which only files can choose.</summary>
    public static ImmutableArray<ChartMetric> Offered { get; } =
        [.. MetricCatalog.All.Remove(MetricCatalog.Imbalance).Select(one => new ChartMetric(one))];

    public string Word => Definition.Word;

    public string Label => Definition.Label;

    public MetricUnit Unit => Definition.Unit;

    /// <summary>The definition, or null if the metric exists only for a whole run.</summary>
    public MetricDefinition? OverTime => Definition.Window == MetricWindow.Any ? Definition : null;

    /// <summary>Returns the cluster's metrics that a scenario chooses, if any, most important first.</summary>
    public static ImmutableArray<ChartMetric> GetChosen(ScenarioFile file) =>
    [
        .. file.Charts.Distinct().Select(MetricCatalog.Find).OfType<MetricDefinition>()
            .Select(one => new ChartMetric(one)),
    ];

    public static ImmutableArray<MetricDefinition> GetChosenByNode(ScenarioFile file) =>
        [.. file.Charts.Distinct().Select(NodeMetricCatalog.Find).OfType<MetricDefinition>()];

    /// <summary>
    /// Returns the metrics of the marked columns that have a time series, followed by the usual ones.
    /// </summary>
    public static IEnumerable<ChartMetric> Suggest(Conclusion conclusion) => ImpactColumns.OverTime
        .Select(conclusion.Table.FindWorstMarked).OfType<ImpactValue>()
        .OrderBy(worst => (worst.IsSlight, worst.Harm.IsMedian()))
        .Select(worst => worst.Harm.IsFailure() ? MetricCatalog.SuccessRate : worst.Harm.GetMetric())
        .Union(Defaults).Select(metric => new ChartMetric(metric));

    public string Format(double value) => FormatNumber(value) + GetUnitText(value);

    private string GetUnitText(double value) => Unit switch
    {
        MetricUnit.Share => "%",
        MetricUnit.Milliseconds => value >= 999.5 ? " s" : " ms",
        MetricUnit.Seconds => " s",
        MetricUnit.PerSecond => "/s",
        _ => "",
    };

    // A fraction just below 100% keeps enough digits to differ from it.
    private string FormatNumber(double value)
    {
        var scaled = Unit == MetricUnit.Share ? value * 100 : Unit == MetricUnit.Milliseconds && value >= 999.5 ? value / 1000 : value;
        var format = Unit switch
        {
            MetricUnit.Share => scaled is < 10 or > 99.9 ? "{0:0.##}" : "{0:0.#}",
            MetricUnit.Milliseconds => value >= 999.5 || scaled < 1 ? "{0:0.##}" : scaled < 10 ? "{0:0.#}" : "{0:0}",
            _ => scaled < 10 ? "{0:0.##}" : scaled < 100 ? "{0:0.#}" : "{0:N0}",
        };
        return TextTemplate.Format(format, scaled);
    }
}
