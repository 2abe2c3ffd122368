using System.Net;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Renders the results of a folder as one offline HTML page, with a section for each scenario.</summary>
internal sealed class ReportPage
{
    public const string FileName = "report.html";

    private const string TimelinePrefix = "timeline-";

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
        .wide small{display:block;font-weight:400}
        .marked{font-weight:700;background:light-dark(#fadbd7,#4a1f1b)}
        .slight{font-weight:400;background:light-dark(#fdf3f2,#2a1917)}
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

    /// <param name="scenarioTexts">The text of each scenario's file, by the name of the scenario.</param>
    public static string Render(RunSweeps sweeps, IReadOnlyDictionary<string, string> scenarioTexts)
    {
        var conclusions = sweeps.Conclude().ToDictionary(one => one.Scenario, one => one.Conclusion);
        var cells = RunTable.GroupByCell(sweeps.Records, sweeps).ToLookup(cell => cell.Runs[0].Scenario);
        var page = new ReportPage();
        page.AppendHead(sweeps.Reports is [var only] ? GetTitle(only.File) : "Scenario results");
        foreach (var (file, report) in sweeps.Reports)
        {
            page.AppendIntroduction(file, report);
            page.AppendAnswer(file, conclusions.GetValueOrDefault(file.Name), [.. cells[file.Name]]);
            page.AppendCharts(file, report.Plots);
            page.AppendElement("h2", "Scenario");
            page.AppendPreformatted(scenarioTexts[file.Name]);
        }

        return page._page.Append("</body></html>\n").ToString();
    }

    private static string GetTitle(ScenarioFile file) => file.Title.Length > 0 ? file.Title : file.Name;

    private void AppendHead(string title) => _page
        .Append(ReplayTemplate.HeadHtml)
        .Replace("</head>", Style + "</head>")
        .Replace("{{title}}", Encode(title));

    private void AppendIntroduction(ScenarioFile file, ExperimentReport report)
    {
        var hasOneSeed = report.Parts == report.Cells.Length;
        AppendElement("h1", GetTitle(file));
        AppendElement("p", file.Summary, "summary");
        AppendNote($"{ResultsText.FormatRunCount(report.Done)} with {(hasOneSeed ? "seed" : "seeds")} {report.Seeds}.");
    }

    private void AppendAnswer(ScenarioFile file, Conclusion? conclusion, CellRuns[] cells)
    {
        AppendElement("p", conclusion?.Headline ?? "", "headline");
        AppendElement("p", file.Explanation);
        if (conclusion is null)
        {
            AppendTable("Metrics", RunTable.Build(cells));
        }
        else
        {
            AppendImpact(conclusion);
        }

        AppendNote(ResultsText.FormatLatencyNote(cells).Trim());
        foreach (var warning in ModelWarnings.Describe([.. cells.Select(cell => cell.Report)]))
        {
            AppendElement("p", $"Warning: {warning}", "open");
        }

        if (AssertionTable.Build("Scenario", cells.Select(cell => (cell.Title, cell.Report))) is { } assertions)
        {
            AppendElement("h2", "Assertions");
            AppendTable("Assertions", assertions);
        }

        AppendPreformatted(RealRunTable.Format(cells).Trim());
    }

    private void AppendImpact(Conclusion conclusion)
    {
        var rows = conclusion.Table.Rows;
        var cells = rows.Select((row, index) => (
            row.Cell.Values.IsEmpty ? "All runs" : conclusion.Names.GetName(index),
            row.Values.Select(value => FormatImpactCell(row, value))));
        AppendElement("p", string.Join(' ', conclusion.Notes));
        AppendTable("Impact", ["Cell", .. ImpactColumns.All.Select(harm => harm.GetHeading())], cells);
        AppendNote($"The table shows the impact{ImpactReport.DescribePeriod(rows)}. A triangle marks harm.");
        foreach (var note in ImpactReport.ListNotes(rows))
        {
            AppendNote(note);
        }
    }

    private static string FormatImpactCell(ImpactRow row, ImpactValue value)
    {
        var text = Encode(ImpactReport.FormatValue(row, value));
        if (!value.IsMarked)
        {
            return $"<td>{text}";
        }

        var baseline = value.BaselineText is null
            ? ""
            : $"<small>{Encode($"{value.BaselineText} {row.BaselineLabel}")}</small>";
        return $"<td class=\"marked bad{(value.IsSlight ? " slight" : "")}\">&#9650;&nbsp;{text}{baseline}";
    }

    private void AppendTable(string label, TextTable table)
    {
        var rows = table.Rows.Skip(1).Select(row => (row[0], row[1..].Select(cell => $"<td>{Encode(cell)}")));
        AppendTable(label, table.Rows[0], rows);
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

    // If the scenario names charts, the other charts are collapsed.
    private void AppendCharts(ScenarioFile file, ImmutableArray<Plot> plots)
    {
        Plot[] all = [.. plots.Where(HasData).OrderByDescending(IsTimeline)];
        var named = Array.FindAll(
            all, plot => file.Charts.Any(chart => plot.Name == chart || plot.Name == TimelinePrefix + chart));
        var shown = named.Length > 0 ? named : all;
        if (shown.Length > 0)
        {
            AppendElement("h2", "Charts");
            AppendPlots(shown);
        }

        if (shown.Length < all.Length)
        {
            _page.Append("<details><summary>More charts</summary>\n");
            AppendPlots(all.Except(shown));
            _page.Append("</details>\n");
        }
    }

    private static bool HasData(Plot plot) => plot.Lines.Any(line => !line.Points.IsEmpty);

    private static bool IsTimeline(Plot plot) =>
        plot.Name?.StartsWith(TimelinePrefix, StringComparison.Ordinal) == true;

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
