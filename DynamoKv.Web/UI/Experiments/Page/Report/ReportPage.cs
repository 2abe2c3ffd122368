using System.Net;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Renders results as one offline HTML page, with a section for each scenario.</summary>
internal sealed partial class ReportPage
{
    public const string FileName = "report.html";

    // The shared style stacks a table's cells on narrow screens, but these tables need their columns, so they scroll.
    private const string Style = """
        <style>
        .headline{font-size:1.25rem;font-weight:700;margin:.8rem 0 .4rem}
        .note{font-size:.9rem;margin:.3rem 0}
        .wide{overflow-x:auto;overflow-wrap:normal;margin:1rem 0}
        .wide thead{display:table-header-group}
        .wide tr{display:table-row}
        .wide :is(th,td){display:table-cell;padding:.3rem .6rem}
        .wide tbody th{white-space:nowrap}
        .wide small{display:block;font-weight:400;min-width:6.5rem}
        .marked{font-weight:700;background:light-dark(#fadbd7,#4a1f1b)}
        .slight{font-weight:400;background:light-dark(#fdf3f2,#2a1917)}
        .baseline{font-weight:400;background:color-mix(in srgb,CanvasText 9%,Canvas)}
        .plots{margin:1rem 0}
        .plots svg{width:100%;max-width:36rem;border-radius:.4rem}
        pre{overflow-x:auto;padding:.6rem;background:color-mix(in srgb,CanvasText 7%,Canvas)}
        summary{cursor:pointer;padding:.3rem 0}
        pre+h1{margin-top:3rem}
        </style>

        """;

    private readonly StringBuilder _page = new();

    private ReportPage()
    {
    }

    public static string Render(params IReadOnlyList<ReportSection> sections)
    {
        var page = new ReportPage();
        page.AppendHead(sections is [var only] ? only.Title : "Scenario results");
        foreach (var section in sections)
        {
            page.AppendIntroduction(section);
            page.AppendFaults([.. ReportFaults.Describe(section)]);
            page.AppendAnswer(section);
            page.AppendCharts(section);
            page.AppendElement("h2", "Scenario");
            page.AppendPreformatted(section.Text);
        }

        return page._page.Append("</body></html>\n").ToString();
    }

    private void AppendHead(string title) => _page
        .Append(ReplayTemplate.HeadHtml)
        .Replace("</head>", Style + "</head>")
        .Replace("{{title}}", Encode(title));

    private void AppendIntroduction(ReportSection section)
    {
        var report = section.Report;
        var runs = CountedNoun.Format(report.Done, section.IsReal ? "real run" : "simulated run");
        string[] sentences =
        [
            $"{runs} with {(report.Parts == report.Cells.Length ? "seed" : "seeds")} {report.Seeds}.",
            .. section.Assumptions,
            $"Created by DynamoKv {RunArchiveService.EngineVersion}.",
        ];
        AppendElement("h1", section.Title);
        AppendElement("p", section.File.Summary, "summary");
        AppendNote(string.Join(' ', sentences));
    }

    private void AppendFaults(string[] sentences)
    {
        if (sentences.Length > 0)
        {
            _page.Append("<ul aria-label=\"Faults\">\n")
                .AppendJoin("", sentences.Select(sentence => $"<li>{Encode(sentence)}</li>\n")).Append("</ul>\n");
        }
    }

    private void AppendAnswer(ReportSection section)
    {
        var names = section.ListRowNames();
        AppendElement("p", section.Conclusion?.Headline ?? "", "headline");
        AppendElement("p", section.Conclusion?.Subhead ?? "", "subhead");
        AppendElement("p", section.File.Explanation);
        if (section.Conclusion is { } conclusion)
        {
            AppendImpact(conclusion, names);
        }
        else
        {
            AppendTable("Metrics", section.Metrics);
        }

        AppendNote("Latencies cover only successful requests, from their scheduled start.");
        foreach (var warning in ModelWarnings.Describe(section.Report.Cells))
        {
            AppendElement("p", $"Warning: {warning}", "open");
        }

        if (AssertionRows.List("Cell", names.Zip(section.Report.Cells)) is { Length: > 1 } assertions)
        {
            AppendElement("h2", "Assertions");
            AppendTable("Assertions", assertions);
        }

        AppendPreformatted(section.RealRunSummary);
    }

    private void AppendImpact(Conclusion conclusion, ImmutableArray<string> names)
    {
        var (rows, columns) = (conclusion.Table.Rows, conclusion.Table.Columns);
        var cells = rows.Select(row => columns.Select(column => FormatImpactCell(new ImpactCell(row, column))));
        AppendElement("p", string.Join(' ', conclusion.Notes));
        foreach (var warning in conclusion.Warnings)
        {
            AppendElement("p", $"Warning: {warning}", "open");
        }

        AppendTable("Impact", ["Cell", .. columns.Select(ImpactWording.GetHeading)], names.Zip(cells));
        AppendNote($"The table shows the impact{ImpactWording.DescribePeriod(rows)}. A triangle marks harm. In a gray "
            + "cell, most of the harm also occurs without the faults. CI is the 95% confidence interval.");
        foreach (var note in ImpactWording.ListNotes(rows))
        {
            AppendNote(note);
        }
    }

    private static string FormatImpactCell(ImpactCell cell)
    {
        var value = cell.Main;
        List<string> details = [.. cell.ListDetails()];
        if (value is { Value: not null, IsRuledOut: false, Interval: { } interval })
        {
            var subject = !value.Harm.IsLatency() ? "" : value.Harm.IsMedian() ? "median " : "p99 ";
            details.Insert(0, $"{subject}CI {interval.Format(value.Format)}");
        }

        var content = EncodeWithUnits(ImpactWording.Format(cell))
            + string.Concat(details.Select(detail => $"<small>{EncodeWithUnits(detail)}</small>"));
        var style = value switch
        {
            { MatchesBaseline: true } => "baseline",
            { IsSlight: true } => "bad slight",
            _ => "bad",
        };
        return value.IsMarked ? $"<td class=\"marked {style}\">&#9650;&nbsp;{content}" : $"<td>{content}";
    }

    private void AppendTable(string label, IReadOnlyList<string[]> table)
    {
        var rows = table.Skip(1).Select(row => (row[0], row[1..].Select(cell => $"<td>{Encode(cell)}")));
        AppendTable(label, table[0], rows);
    }

    private void AppendTable(string label, string[] headers, IEnumerable<(string Name, IEnumerable<string> Html)> rows)
    {
        _page.Append($"<div class=\"wide\" role=\"group\" tabindex=\"0\" aria-label=\"{label}\"><table><thead><tr>")
            .AppendJoin("", headers.Select(header => $"<th scope=\"col\">{Encode(header)}"))
            .Append("</thead><tbody>\n");
        foreach (var (name, cells) in rows)
        {
            _page.Append($"<tr><th scope=\"row\">{Encode(name)}").AppendJoin("", cells).Append('\n');
        }

        _page.Append("</tbody></table></div>\n");
    }

    private void AppendCharts(ReportSection section)
    {
        var (shown, collapsed) = ReportCharts.Choose(section);
        if (shown.Length > 0)
        {
            AppendElement("h2", "Charts");
            AppendPlots(shown);
        }

        if (collapsed.Length > 0)
        {
            _page.Append("<details><summary>More charts</summary>\n");
            AppendPlots(collapsed);
            _page.Append("</details>\n");
        }
    }

    private void AppendPlots(IEnumerable<Plot> plots) =>
        _page.Append("<div class=\"plots\">\n").AppendJoin("", plots.Select(plot => plot.ToSvg())).Append("</div>\n");

    private void AppendNote(string text) => AppendElement("p", text, "note");

    private void AppendPreformatted(string text) =>
        _page.Append(text.Length == 0 ? "" : $"<pre tabindex=\"0\">{Encode(text)}</pre>\n");

    /// <summary>Appends an element with the given text, unless the text is empty.</summary>
    private void AppendElement(string name, string text, string? style = null)
    {
        var attribute = style is null ? "" : $" class=\"{style}\"";
        _page.Append(text.Length == 0 ? "" : $"<{name}{attribute}>{Encode(text)}</{name}>\n");
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private static string EncodeWithUnits(string text) => SpaceBeforeUnitRegex().Replace(Encode(text), "&nbsp;");

    [GeneratedRegex(@"(?<=\d) (?=m?s\b)")]
    private static partial Regex SpaceBeforeUnitRegex();
}
