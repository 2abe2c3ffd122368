using System.Net;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Renders results as one offline HTML page, with a section for each scenario.</summary>
internal sealed class ReportPage
{
    public const string FileName = "report.html";

    // The shared style stacks a table's cells on narrow screens, but these tables need their columns, so they scroll.
    private const string Style = """
        .headline{font-size:1.25rem;font-weight:700;margin:.8rem 0 .4rem}
        .note{font-size:.9rem;margin:.3rem 0}
        .subhead{font-weight:500}
        .warning{margin:.3rem 0}
        .warning::before{content:"\26A0\FE0E  " / ""}
        .wide{overflow-x:auto;overflow-wrap:normal;margin:1rem 0}
        .wide thead{display:table-header-group}
        .wide tr{display:table-row}
        .wide :is(th,td){display:table-cell;padding:.3rem .6rem}
        .wide tbody th{white-space:nowrap}
        .plots{margin:1rem 0}
        .plots svg{width:100%;max-width:36rem;border-radius:.4rem}
        pre{overflow-x:auto;padding:.6rem;background:color-mix(in srgb,CanvasText 7%,Canvas)}
        summary{cursor:pointer;padding:.3rem 0}
        pre+h1{margin-top:3rem}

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
            page._page.Append(ReportLane.Render(section));
            page.AppendCharts(section);
            page.AppendElement("h2", "Scenario");
            page.AppendPreformatted(section.Text);
        }

        return page._page.Append("</body></html>\n").ToString();
    }

    private void AppendHead(string title) => _page
        .Append(ReplayTemplate.HeadHtml)
        .Replace(
            "</head>",
            $"<style>\n{Style}{ReportImpactTable.Style}{ReportLane.Style}{ReportNodeCharts.Style}</style>\n</head>")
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
        foreach (var finding in section.Conclusion?.Findings ?? [])
        {
            AppendElement("p", finding, "subhead");
        }

        AppendElement("p", section.File.Explanation);
        AppendElement("p", string.Join(' ', section.Conclusion?.Notes ?? []));
        foreach (var line in section.Conclusion?.FaultLines ?? [])
        {
            AppendElement("p", line);
        }

        string[] warnings = [.. section.Conclusion?.Warnings ?? [], .. ModelWarnings.Describe(section.Report.Cells)];
        foreach (var warning in warnings)
        {
            AppendElement("p", $"Warning: {warning}", "bad warning");
        }

        if (section.Conclusion is { } conclusion)
        {
            AppendImpact(conclusion, names);
        }
        else
        {
            AppendTable("Metrics", section.Metrics);
        }

        AppendNote("Latencies cover only successful requests, from their scheduled start."
            + (section.Conclusion?.Table.Rows.Any(row => row.Values.Any(value => value.LongestWait is not null)) == true
                ? " \"Up to\" is the longest wait, and includes failed requests."
                : ""));
        if (ScenarioAssumptions.AssumesFreeFailover(section.Cells.Select(cell => cell.File)))
        {
            var address = Encode(new Uri(section.Server, ManualAddress.Of("experiment/simulator-limits")).AbsoluteUri);
            _page.Append($"<p class=\"note\">{ScenarioAssumptions.FreeFailover} See <a href=\"{address}\">the simulator's ")
                .Append("limits</a> in the manual, which a running server provides.</p>\n");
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
        _page.Append(ReportImpactTable.Render(conclusion, names));
        AppendNote("A cross marks lost data, and a triangle other harm. In a gray cell, most of the harm also occurs "
            + "without the faults. \"Normally\" is the value without them.");
        foreach (var note in ImpactWording.ListNotes(conclusion.Table.Rows))
        {
            AppendNote(note);
        }
    }

    private void AppendTable(string label, IReadOnlyList<string[]> table)
    {
        _page.Append($"<div class=\"wide\" role=\"group\" tabindex=\"0\" aria-label=\"{label}\"><table><thead><tr>")
            .AppendJoin("", table[0].Select(header => $"<th scope=\"col\">{Encode(header)}"))
            .Append("</thead><tbody>\n");
        foreach (var row in table.Skip(1))
        {
            _page.Append($"<tr><th scope=\"row\">{Encode(row[0])}")
                .AppendJoin("", row[1..].Select(cell => $"<td>{Encode(cell)}")).Append('\n');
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

        _page.Append(ReportNodeCharts.RenderNamed(section));
        if (collapsed.Length > 0)
        {
            _page.Append("<details><summary>More charts</summary>\n");
            AppendPlots(collapsed);
            _page.Append("</details>\n");
        }

        _page.Append(ReportNodeCharts.RenderOthers(section));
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
}
