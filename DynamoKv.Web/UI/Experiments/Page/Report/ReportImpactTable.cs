using System.Net;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.UI.Experiments.Page.Impact;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Renders the impact table of a report, and the details of its marked cells.</summary>
internal static class ReportImpactTable
{
    public const string Style = """
        .impact table{font-size:.9rem;line-height:1.3}
        .impact :is(th,td){padding:.25rem .6rem;vertical-align:middle;white-space:nowrap}
        .impact thead th{vertical-align:top}
        .impact tr>:first-child{white-space:normal;min-width:7rem}
        .impact td>*,.impact small{display:block}
        .impact small{font-size:.8rem;font-weight:400;color:light-dark(#555e6d,#b4bbc6)}
        .impact [data-symbol]{font-weight:700}
        .impact [data-symbol]::before{content:attr(data-symbol) " "}
        .impact td.is-harm{background:light-dark(#f8e6e5,#3d1d1a)}
        .impact td.is-slight{background:light-dark(#fdf3f2,#2a1917)}
        .impact td.is-baseline{background:color-mix(in srgb,CanvasText 7%,Canvas)}
        .impact td.is-lost{background:light-dark(#b3261e,#ff8a80)}
        .impact td.is-lost>*{color:Canvas}
        .impact td>.is-harm{color:light-dark(#b3261e,#ff8a80)}
        .impact td>.is-ruled-out{color:light-dark(#00693e,#5fd39a)}
        .impact td>.is-undecided{width:7rem;white-space:normal}
        .impact td>.is-baseline{color:light-dark(#555e6d,#b4bbc6)}
        .impact td>:is(.is-slight,.is-baseline,.is-ruled-out){font-weight:400}
        .impact tr>th.source{min-width:0;font-weight:400;color:light-dark(#555e6d,#b4bbc6)}
        .impact th[rowspan]~*{border-bottom:0}
        .cell-details{font-size:.9rem}
        .cell-details dt{font-weight:700;margin-top:.4rem}
        .cell-details dd{margin:.2rem 0 .2rem 1rem}

        """;

    /// <param name="names">The full name of each sweep cell.</param>
    public static string Render(Conclusion conclusion, ImmutableArray<string> names)
    {
        var table = conclusion.Table;
        names = table.IsPaired ? [.. names.SelectMany(name => Enumerable.Repeat(name, 2))] : names;
        var html = new StringBuilder("<div class=\"wide impact\" role=\"group\" tabindex=\"0\" aria-label=\"Impact\">");
        var heading = conclusion.Names.Heading;
        html.Append("<table><thead><tr>").Append(heading.Length == 0 ? "<td>" : $"<th scope=\"col\">{Encode(heading)}");
        html.Append(table.IsPaired ? "<td>" : "");
        html.Append(table.HasTarget
            ? $"<th scope=\"col\">{TargetVerdict.Heading} <small>{ImpactLabels.GetTargetScope(table)}</small>"
            : "");
        foreach (var column in table.Columns)
        {
            var scope = ImpactLabels.GetScope(table, column);
            html.Append($"<th scope=\"col\">{column.GetColumnHeading()} <small>{scope}</small>");
        }

        html.Append("</thead><tbody>\n");
        foreach (var (index, row) in table.Rows.Index())
        {
            var name = heading.Length == 0 ? names[index] : conclusion.Names.GetShortName(index);
            html.Append("<tr>").Append(RenderRowHeadings(name, row, table)).Append(table.HasTarget ? RenderTarget(row.Target) : "")
                .AppendJoin("", table.Columns.Select(column => RenderCell(new ImpactCell(row, column)))).Append('\n');
        }

        return html.Append("</tbody></table></div>\n").Append(RenderDetails(table, names)).ToString();
    }

    private static string RenderRowHeadings(string name, ImpactRow row, ImpactTable table)
    {
        var source = $"<th scope=\"row\" class=\"source\">{ValueWords.Capitalize(row.Source)}";
        return !table.IsPaired ? $"<th scope=\"row\">{Encode(name)}"
            : row.IsReal ? source
            : $"<th scope=\"row\" rowspan=\"2\">{Encode(name)}{source}";
    }

    private static string RenderTarget(TargetVerdict? verdict)
    {
        var mark = ImpactMark.ChooseForTarget(verdict);
        return $"<td><span{RenderClass(mark)}{RenderSymbol(mark)}>{ValueWords.Capitalize(verdict?.Text ?? "")}</span>"
            + (verdict?.Addition is { } addition ? $"<small>{addition}</small>" : "");
    }

    private static string RenderCell(ImpactCell cell)
    {
        var headings = cell.Values.Select(value => new ImpactExplanation(cell.Row, value.Harm).Heading);
        return $"<td{RenderClass(ImpactMark.Choose(cell.Main))} title=\"{Encode(string.Join(". ", headings))}\">"
            + string.Concat(cell.Lines.Select(RenderLine));
    }

    private static string RenderLine(ImpactLine line, int index)
    {
        var mark = ImpactMark.Choose(line.Value);
        var element = index == 0 ? "span" : "small";
        return $"<{element}{RenderClass(mark)}{RenderSymbol(mark)}>{Encode(ImpactLabels.Format(line))}</{element}>";
    }

    private static string RenderSymbol(ImpactMark mark) =>
        mark.Symbol is null ? "" : $" data-symbol=\"{Encode(mark.Symbol)}\"";

    private static string RenderClass(ImpactMark mark) => mark.Style is null ? "" : $" class=\"{mark.Style}\"";

    private static string RenderDetails(ImpactTable table, ImmutableArray<string> names)
    {
        var rows = string.Concat(
            from row in table.Rows.Index()
            let details = ImpactWording.ListDetails(row.Item).Select(text => $"<dd>{Encode(text)}</dd>\n").ToList()
            where details.Count > 0
            let name = ImpactWording.AddSource(names[row.Index], row.Item, table)
            select $"<dt>{Encode(name)}</dt>\n{string.Concat(details)}");
        var summary = $"<summary>Details of the {(table.HasTarget ? "verdicts and " : "")}marked cells</summary>";
        return rows.Length == 0 ? "" : $"<details class=\"cell-details\">{summary}<dl>\n{rows}</dl></details>\n";
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
