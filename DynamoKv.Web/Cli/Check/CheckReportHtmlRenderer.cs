using System.Net;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.Cli.Check;

/// <summary>Renders a history check as a standalone HTML page with verdicts and counterexample diagrams.</summary>
internal static class CheckReportHtmlRenderer
{
    public static string Render(CheckReport report, RecordedHistory recorded)
    {
        var title = Path.GetFileName(report.File);
        var page = new StringBuilder(ReplayTemplate.HeadHtml).Replace("{{title}}", HtmlEncode(title));
        page.Append($"<h1>{HtmlEncode(title)}</h1>\n<p>{HtmlEncode(string.Join(' ', report.Notes.Prepend(report.Summary)))}</p>\n");
        page.Append(FormatTableHeader("Check", "Verdict", "Explanation"));
        foreach (var verdict in report.Verdicts)
        {
            page.Append($"<tr><td>{HtmlEncode(verdict.Kind).Replace("_", "_<wbr>", StringComparison.Ordinal)}<td>{FormatVerdict(verdict)}<td>{HtmlEncode(verdict.Verdict.Sentence)}\n");
        }

        page.Append("</tbody></table>\n");
        if (report.StalenessSummary is { } stale)
        {
            page.Append($"<p>{HtmlEncode(stale)}</p>\n");
        }

        // One read often violates several guarantees, so draw each counterexample only once.
        foreach (var violations in report.Verdicts.Where(verdict => !verdict.Verdict.Example.IsEmpty).GroupBy(verdict => string.Join(' ', verdict.Verdict.Example.Select(row => row.Number))))
        {
            AppendCounterexample(page, [.. violations], recorded);
        }

        return page.Append("</body></html>\n").ToString();
    }

    private static void AppendCounterexample(StringBuilder page, RecordedVerdict[] violations, RecordedHistory recorded)
    {
        var example = violations[0].Verdict.Example;
        var drawing = new CounterexampleDiagram(recorded.History.Keys.First(key => key.Key == example[0].Key).Rows, example);
        page.Append($"<h2>{HtmlEncode(string.Join(", ", violations.Select(verdict => verdict.Kind)))}</h2>\n<p>{HtmlEncode(violations[0].Verdict.Sentence)}</p>\n")
            .Append($"<div style=\"overflow-x:auto\">{drawing.ToSvg()}</div>\n")
            .Append(FormatTableHeader("Step", "Line in file", "Client", "Operation", "Start (ms)", "End (ms)"));
        foreach (var row in drawing.Rows)
        {
            page.Append(CultureInfo.InvariantCulture, $"<tr><td>{(drawing.GetStepNumber(row) is > 0 and var number ? number : "")}<td>{(row.BeginLine > 0 ? row.BeginLine : "")}")
                .Append($"<td>{HtmlEncode(CounterexampleDiagram.GetClientLabel(row))}<td>{HtmlEncode(CounterexampleDiagram.FormatOperation(row))}<td>{FormatMilliseconds(row.Invoked)}")
                .Append($"<td>{(row.Returned is { } end && row.Outcome != HistoryOutcome.Info ? FormatMilliseconds(end) : "unknown")}\n");
        }

        page.Append("</tbody></table>\n");
    }

    private static string FormatTableHeader(params IEnumerable<string> columns) =>
        $"<table><thead><tr>{string.Concat(columns.Select(column => $"<th scope=\"col\">{column}"))}</thead><tbody>\n";

    private static string FormatVerdict(RecordedVerdict verdict) => verdict.Verdict.Outcome switch
    {
        VerdictOutcome.Pass => "<b class=\"good\">&#10003; pass</b>",
        VerdictOutcome.Fail => "<b class=\"bad\">&#10007; fail</b>",
        _ => $"<b class=\"open\">? {CheckReport.FormatOutcome(verdict)}</b>",
    };

    private static string FormatMilliseconds(Engine.Primitives.Instant at) =>
        string.Create(CultureInfo.InvariantCulture, $"{at.Microseconds / 1000m:0.###}");

    private static string HtmlEncode(string text) => WebUtility.HtmlEncode(text);
}
