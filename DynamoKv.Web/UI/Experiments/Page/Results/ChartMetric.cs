using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>A metric that the experiment page can chart, and the words and numbers that describe its values.</summary>
internal sealed record ChartMetric(MetricDefinition Definition)
{
    private static readonly ImmutableArray<ChartMetric> Defaults =
        [new(MetricCatalog.SuccessRate), new(MetricCatalog.PutP99), new(MetricCatalog.StaleReads)];

    public static ImmutableArray<ChartMetric> All { get; } = [.. MetricCatalog.All.Select(one => new ChartMetric(one))];

    public string Word => Definition.Word;

    public string Label => Definition.Label;

    public MetricUnit Unit => Definition.Unit;

    /// <summary>The definition, or null if the metric exists only for a whole run.</summary>
    public MetricDefinition? OverTime => Definition.Window == MetricWindow.Any ? Definition : null;

    /// <summary>Returns the metrics that a scenario shows, most important first.</summary>
    public static ImmutableArray<ChartMetric> GetShown(ScenarioFile file) => file.Charts.IsEmpty
        ? Defaults
        : [.. file.Charts.Distinct().Select(word => new ChartMetric(MetricCatalog.Find(word)!))];

    public string Format(double value) => FormatNumber(value, value) + GetUnitText(value);

    /// <summary>Formats a range without its unit, which is that of the given value. Null if its ends look the same.</summary>
    public string? FormatRange(double low, double high, double value)
    {
        if (double.IsPositiveInfinity(high))
        {
            return $"≥ {FormatNumber(low, value)}";
        }

        // Large percentages are rounded outward to one decimal, so that the range fits its column.
        if (Unit == MetricUnit.Share && low >= 0.1)
        {
            (low, high) = (Math.Floor((low * 1000) + 1e-9) / 1000, Math.Ceiling((high * 1000) - 1e-9) / 1000);
        }

        return (FormatNumber(low, value), FormatNumber(high, value)) is var (from, to) && from == to ? null : $"{from}–{to}";
    }

    private string GetUnitText(double value) => Unit switch
    {
        MetricUnit.Share => "%",
        MetricUnit.Milliseconds => value >= 999.5 ? " s" : " ms",
        MetricUnit.Seconds => " s",
        MetricUnit.PerSecond => "/s",
        _ => "",
    };

    // A fraction just below 100% keeps enough digits to differ from it.
    private string FormatNumber(double number, double value)
    {
        var scaled = Unit == MetricUnit.Share ? number * 100 : Unit == MetricUnit.Milliseconds && value >= 999.5 ? number / 1000 : number;
        var format = Unit switch
        {
            MetricUnit.Share => scaled is < 10 or > 99.9 ? "{0:0.##}" : "{0:0.#}",
            MetricUnit.Milliseconds => value >= 999.5 || scaled < 1 ? "{0:0.##}" : scaled < 10 ? "{0:0.#}" : "{0:0}",
            _ => scaled < 10 ? "{0:0.##}" : scaled < 100 ? "{0:0.#}" : "{0:N0}",
        };
        return TextTemplate.Format(format, scaled);
    }
}
