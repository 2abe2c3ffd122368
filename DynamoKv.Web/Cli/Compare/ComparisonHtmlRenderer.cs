using System.Net;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.RunRecords.Comparing;

namespace DynamoKv.Web.Cli.Compare;

/// <summary>Renders a comparison as a standalone HTML page with overlaid plots.</summary>
internal static class ComparisonHtmlRenderer
{
    // The shared style hides table headers on narrow screens, but these tables need them to tell the sides apart.
    private const string TableStyle =
        "<style>.wide{overflow-x:auto;overflow-wrap:normal;margin:1rem 0}.wide thead{display:table-header-group}"
        + ".wide tr{display:table-row}.wide td{display:table-cell;padding:.3rem .6rem}</style>\n";

    public static string Render(ComparisonReport report)
    {
        var title = $"Comparison of {report.Comparisons[0].Left.Name} and {report.Comparisons[0].Right.Name} runs";
        var page = new StringBuilder(ReplayTemplate.HeadHtml).Replace("{{title}}", WebUtility.HtmlEncode(title))
            .Replace("</head>", TableStyle + "</head>")
            .Append(FormatElement("h1", title)).Append(FormatElement("p", report.Conclusion, "summary"))
            .AppendJoin("", report.Notes.Select(note => FormatElement("p", note)));
        if (report.Comparisons.Length > 1)
        {
            page.Append(FormatElement("h2", report.SummaryCaption)).Append(FormatTable(report.SummaryTable));
        }

        foreach (var comparison in report.Comparisons)
        {
            AppendComparison(page, comparison);
        }

        return page.Append("</body></html>\n").ToString();
    }

    private static void AppendComparison(StringBuilder page, RunSetComparison comparison)
    {
        page.Append(FormatElement("h2", ComparisonReport.GetName(comparison.Left)))
            .AppendJoin("", comparison.Warnings.Select(text => FormatElement("p", $"Warning: {text}", "bad")))
            .Append(comparison.Assertions.IsEmpty ? "" : FormatTable(ComparisonReport.GetVerdictTable(comparison)))
            .Append(FormatTable(ComparisonReport.GetMetricTable(comparison)))
            .Append(FormatElement("p", comparison.IntervalNote))
            .AppendJoin(
                "", ComparisonReport.DescribeFirstDisagreement(comparison).Select(line => FormatElement("p", line)));
        if (comparison.PlottedSeed is { } seed)
        {
            page.Append(FormatElement("h3", $"Plots of seed {seed}")).Append("<div class=\"plots\">\n")
                .AppendJoin("", comparison.Plots.Select(plot => plot.ToSvg())).Append("</div>\n");
        }
    }

    private static string FormatTable(string[][] rows) =>
        $"<div class=\"wide\"><table><thead>{FormatRow(rows[0], "<th scope=\"col\">")}</thead><tbody>\n"
        + $"{string.Concat(rows.Skip(1).Select(row => FormatRow(row, "<td>")))}</tbody></table></div>\n";

    private static string FormatRow(string[] cells, string tag) =>
        $"<tr>{string.Concat(cells.Select(cell => tag + WebUtility.HtmlEncode(cell)))}\n";

    private static string FormatElement(string name, string text, string? style = null) =>
        $"<{name}{(style is null ? "" : $" class=\"{style}\"")}>{WebUtility.HtmlEncode(text)}</{name}>\n";
}
