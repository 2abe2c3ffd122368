using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>One metric's formatted values for two runs, with a dash for a missing value.</summary>
/// <param name="Difference">The second value minus the first, with a sign.</param>
public sealed record MetricComparisonRow(string Name, string First, string Second, string Difference)
{
    private const string MissingValue = "–";

    public static IReadOnlyList<MetricComparisonRow> CreateRows(RunMetrics first, RunMetrics second) =>
    [
        CreateCountRow(CompareText.Succeeded, first.Done, second.Done), CreateCountRow(CompareText.Failed, first.Failed, second.Failed),
        CreateCountRow(CompareText.Unknown, first.Unknown, second.Unknown),
        CreateCountRow(CompareText.Reads, first.Reads, second.Reads), CreateCountRow(CompareText.Stale, first.Stale, second.Stale),
        CreateCountRow(CompareText.MaxSiblings, first.MostSiblings, second.MostSiblings),
        CreateLatencyRow(CompareText.GetP50, first.GetP50, second.GetP50), CreateLatencyRow(CompareText.GetP99, first.GetP99, second.GetP99),
        CreateLatencyRow(CompareText.PutP50, first.PutP50, second.PutP50), CreateLatencyRow(CompareText.PutP99, first.PutP99, second.PutP99),
    ];

    private static MetricComparisonRow CreateCountRow(string name, int first, int second) =>
        new(name, FormatInteger(first), FormatInteger(second), FormatDifference(second - first, "+#,0;-#,0;0"));

    private static MetricComparisonRow CreateLatencyRow(string name, double? first, double? second) => new(
        name, FormatValue(first), FormatValue(second), first is { } one && second is { } other ? FormatDifference(other - one, "+#,0.##;-#,0.##;0") : MissingValue);

    private static string FormatValue(double? milliseconds) => milliseconds is { } time ? time.ToString("#,0.##", CultureInfo.InvariantCulture) : MissingValue;

    private static string FormatDifference(double difference, string format) =>
        difference.ToString(format, CultureInfo.InvariantCulture);
}
