using System.Text.Encodings.Web;
using System.Text.Json;

namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>Formats experiment reports as CSV, JSON or Markdown.</summary>
internal static class ReportText
{
    private static readonly JsonSerializerOptions JsonOptions = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public const string NothingAsserted = "no assertions";

    public static string Word(Agreement agreement) => agreement switch
    {
        Agreement.Yes => "yes",
        Agreement.No => "no",
        Agreement.Unknown => "unknown",
        _ => throw new ArgumentOutOfRangeException(nameof(agreement), agreement, "Unknown agreement value."),
    };

    /// <summary>Formats one CSV row per metric, or per sweep cell, including its agreement.</summary>
    public static string VerdictsToCsv(ExperimentReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new StringBuilder("figure,published,independent,measured,interval_95,n,agrees,reason\n")
            .AppendJoin("", report.Rows.Select(row => FormatCsvRow(
                row.What, row.Published, row.Independent, row.Measured, row.Interval,
                    NumberText.FormatDigits(row.Trials), Word(row.Agrees), row.Reason)))
            .ToString();
    }

    public static string ToJson(IExperiment experiment, ExperimentReport report) =>
        JsonSerializer.Serialize(ReportDocument.Of(experiment, report), JsonOptions);

    /// <summary>Writes the text of <see cref="ToJson"/> without holding it in memory.</summary>
    internal static void WriteJson(Stream stream, IExperiment experiment, ExperimentReport report) =>
        JsonSerializer.Serialize(stream, ReportDocument.Of(experiment, report), JsonOptions);

    public static string ToMarkdown(IExperiment experiment, ExperimentReport report)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ArgumentNullException.ThrowIfNull(report);
        var (title, claim) = (MarkdownText.Escape(experiment.Title), MarkdownText.Escape(experiment.Claim));
        var text = new StringBuilder()
            .Append(CultureInfo.InvariantCulture, $"## {title}\n\n`{experiment.Name}`{(claim.Length > 0 ? $": {claim}" : ".")}")
            .Append(experiment.Source.Length > 0 ? $" Source: {MarkdownText.Escape(experiment.Source)}.\n\n" : "\n\n")
            .Append(CultureInfo.InvariantCulture, $"Seeds: {report.Seeds}. Parts completed: {report.Done:N0} of {report.Parts:N0}. ");
        if (!report.Cells.IsEmpty)
        {
            return text.Append(SweepMarkdownTable.Format(report.Cells, report.Rows)).ToString();
        }

        text.Append(CultureInfo.InvariantCulture, $"Agrees with the reference results: **{Word(report.Agrees)}**.")
            .Append(report.Summary.Length > 0 ? $" {report.Summary}\n\n" : "\n\n")
            .Append("| Metric | Published value | Independent value | Measured value | 95% confidence interval | Trials | Agreement |\n|---|---|---|---|---|---|---|\n");
        foreach (var row in report.Rows)
        {
            text.Append(CultureInfo.InvariantCulture, $"| {row.What} | {row.Published} | {row.Independent} | {row.Measured} | {row.Interval} | {row.Trials:N0} | {FormatAgreement(row)} |\n");
        }

        return text.Append('\n').ToString();
    }

    // Includes the reason only when the numbers alone do not explain the result.
    private static string FormatAgreement(ResultRow row) =>
        row is { Agrees: Agreement.Yes, ExceedsTolerance: false } ? "yes" : $"{Word(row.Agrees)}: {row.Reason}";

    private static string FormatCsvRow(params ReadOnlySpan<string> fields) => Csv.Row("\n", fields);
}
