using DynamoKv.Engine.RunRecords.Comparing;

namespace DynamoKv.Web.Cli.Compare;

/// <summary>The sentences and tables that the text and HTML reports share. A table's first row is its header.</summary>
/// <param name="Notes">Sentences that apply to all comparisons.</param>
internal sealed record ComparisonReport(ImmutableArray<RunSetComparison> Comparisons, ImmutableArray<string> Notes)
{
    private static readonly string[] SummarizedMetrics =
    [
        MetricAgreement.StaleReads, MetricAgreement.Availability, MetricAgreement.GetMedian, MetricAgreement.PutMedian,
    ];

    public int ExitCode =>
        Comparisons.Any(comparison => comparison.VerdictsAgree == false) ? ExitCodes.Failure
        : Comparisons.Any(comparison => comparison.VerdictsAgree is null) ? ExitCodes.Inconclusive
        : ExitCodes.Success;

    public string Conclusion => Comparisons switch
    {
        _ when Comparisons.All(comparison => comparison.Assertions.IsEmpty) =>
            "There are no assertions, so only the metrics were compared.",
        [{ VerdictsAgree: true }] => "The verdicts agree.",
        [{ VerdictsAgree: false }] => "The verdicts disagree.",
        [_] => "The comparison of the verdicts is inconclusive.",
        _ => $"Of {Comparisons.Length} comparisons, the verdicts agree in {Count(true)}, disagree in {Count(false)}, "
            + $"and are inconclusive in {Count(null)}.",
    };

    public string SummaryCaption => $"Summary ({Comparisons[0].Left.Name} / {Comparisons[0].Right.Name})";

    public string[][] SummaryTable =>
    [
        ["Scenario", "Verdicts", .. SummarizedMetrics],
        .. Comparisons.Select(comparison => (string[])
        [
            GetName(comparison.Left),
            comparison.Assertions.IsEmpty ? "none"
                : comparison.VerdictsAgree is null ? "inconclusive"
                : $"{comparison.Assertions.Count(one => one.Agrees == true)} of {comparison.Assertions.Length} agree",
            .. SummarizedMetrics.Select(name => comparison.Metrics.Single(metric => metric.Name == name))
                .Select(metric => $"{metric.FormatValue(metric.Left)} / {metric.FormatValue(metric.Right)}"),
        ]),
    ];

    /// <summary>Returns the name of the scenario, followed by the sweep cell if there is one.</summary>
    public static string GetName(RunSet runs) =>
        runs.Records[0] is { Cell.Length: > 0 } run ? $"{run.Scenario} ({run.Cell})" : runs.Records[0].Scenario;

    public static string[][] GetVerdictTable(RunSetComparison comparison) =>
    [
        ["Assertion", "Kind", .. GetSideHeaders(comparison), "Result"],
        .. comparison.Assertions.Select(assertion => new[]
        {
            assertion.Id, assertion.Kind, assertion.Left.ToString(), assertion.Right.ToString(),
            assertion.Agrees switch { true => "agree", false => "DISAGREE", null => "inconclusive" },
        }),
    ];

    public static string[][] GetMetricTable(RunSetComparison comparison) =>
    [
        ["Metric", .. GetSideHeaders(comparison), "Difference", "Intervals"],
        .. comparison.Metrics.Select(metric => new[]
        {
            metric.Name, metric.LeftText, metric.RightText, metric.DifferenceText,
            metric.IntervalsOverlap switch { true => "overlap", false => "do not overlap", null => "" },
        }),
    ];

    /// <summary>Returns a sentence, followed by one line for each side if the clients saw different results.</summary>
    public static string[] DescribeFirstDisagreement(RunSetComparison comparison) =>
        comparison.FirstDisagreement is not { } first ? [comparison.NoDisagreementNote] :
        [
            $"First disagreement in what clients saw (seed {first.Seed}, client {first.Client}):",
            $"  {comparison.Left.Name}: {first.LeftText}",
            $"  {comparison.Right.Name}: {first.RightText}",
        ];

    private static IEnumerable<string> GetSideHeaders(RunSetComparison comparison) =>
        new[] { comparison.Left.Name, comparison.Right.Name }
            .Select(name => char.ToUpperInvariant(name[0]) + name[1..]);

    private int Count(bool? agreement) => Comparisons.Count(comparison => comparison.VerdictsAgree == agreement);
}
