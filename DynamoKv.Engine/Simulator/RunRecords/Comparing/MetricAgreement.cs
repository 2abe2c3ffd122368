using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>One metric in two sets of runs. A side is null if it has too few samples.</summary>
/// <param name="Unit"><see cref="Percent"/>, <see cref="Milliseconds"/>, or empty for a count.</param>
internal sealed record MetricAgreement(string Name, string Unit, MetricEstimate? Left, MetricEstimate? Right)
{
    public const string Percent = "%";
    public const string Milliseconds = "ms";

    public const string StaleReads = "Stale reads";
    public const string Availability = "Availability";
    public const string GetMedian = "Get latency, median";
    public const string PutMedian = "Put latency, median";

    private static readonly (string Name, string Unit, Func<RunSet, MetricEstimate?> Estimate)[] Definitions =
    [
        (StaleReads, Percent, runs => MetricEstimate.FromShares(
            runs.Records.Select(run => new Proportion(run.Figures.Stale, run.Figures.Reads)))),
        (Availability, Percent, runs => MetricEstimate.FromShares(runs.Records.Select(run => run.Figures)
            .Select(figures => new Proportion(figures.Done, figures.Done + figures.Failed + figures.Unknown)))),
        (GetMedian, Milliseconds, runs => EstimateLatency(runs, MetricCatalog.GetP50)),
        ("Get latency, p99", Milliseconds, runs => EstimateLatency(runs, MetricCatalog.GetP99)),
        (PutMedian, Milliseconds, runs => EstimateLatency(runs, MetricCatalog.PutP50)),
        ("Put latency, p99", Milliseconds, runs => EstimateLatency(runs, MetricCatalog.PutP99)),
        ("Most siblings in a read", "", runs => MetricEstimate.FromValues(
            [.. runs.Records.Select(run => (double)run.Figures.MostSiblings)])),
    ];

    /// <summary>Whether the confidence intervals overlap, or null if a side has none.</summary>
    public bool? IntervalsOverlap => Left?.Interval is { } left && Right?.Interval is { } right
        ? left.Low <= right.High && right.Low <= left.High
        : null;

    /// <summary>The left value and its interval, such as "24.6% (22.4 to 26.7)", or "no data".</summary>
    public string LeftText => Format(Left);

    /// <inheritdoc cref="LeftText"/>
    public string RightText => Format(Right);

    /// <summary>
    /// How much larger the right value is, such as "+2.8 points" for a percentage or "-12%" for a latency. Empty if a
    /// side has no value.
    /// </summary>
    public string DifferenceText => (Left?.Value, Right?.Value, Unit) switch
    {
        ({ } left, { } right, Percent) => FormatSigned(right - left, 2) + " points",
        ({ } left and > 0, { } right, Milliseconds) => FormatSigned(100 * (right - left) / left, 0) + "%",
        ({ } left, { } right, _) => FormatSigned(right - left, 2) + Suffix,
        _ => "",
    };

    private string Suffix => Unit == Milliseconds ? " ms" : Unit;

    public static ImmutableArray<MetricAgreement> FromRuns(RunSet left, RunSet right) =>
    [
        .. Definitions.Select(metric =>
            new MetricAgreement(metric.Name, metric.Unit, metric.Estimate(left), metric.Estimate(right))),
    ];

    /// <summary>Formats a value with its unit, but without its interval.</summary>
    public string FormatValue(MetricEstimate? estimate) =>
        estimate is null ? "no data" : FormatDecimal(estimate.Value, 2) + Suffix;

    private string Format(MetricEstimate? estimate) => estimate?.Interval is { } interval
        ? $"{FormatValue(estimate)} ({interval.Format(end => FormatDecimal(end, 2))})"
        : FormatValue(estimate);

    private static string FormatSigned(double value, int decimals) =>
        Math.Round(value, decimals).ToString("+0.##;-0.##;0", CultureInfo.InvariantCulture);

    private static MetricEstimate? EstimateLatency(RunSet runs, MetricDefinition metric)
    {
        var histograms = runs.Records.Select(run => run.Waits?.GetValueOrDefault(metric.IsForWrites ? "put" : "get"));
        return MetricEstimate.FromLatencies(
            histograms.Select(numbers => TimeCounts.FromNumbers(numbers ?? [])), metric.Quantile!.Value);
    }
}
