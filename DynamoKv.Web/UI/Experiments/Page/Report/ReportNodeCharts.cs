using System.Net;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Web.UI.Experiments.Page.Results;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Draws a report's charts by node. A report has no scripts, so its style shows the selected run.</summary>
internal static class ReportNodeCharts
{
    private const int MaxRows = 10;

    private const string LayoutStyle = """
        .by-node{--heat:var(--n0);--alarm:light-dark(#b3261e,#ff8a80);--dim:light-dark(#555e6d,#b4bbc6);
        --soft:color-mix(in srgb,CanvasText 6%,Canvas);max-width:60rem;margin:1rem 0;font-size:13px}
        .by-node.failures{--heat:var(--alarm)}
        .by-node select{max-width:100%;min-height:24px;margin:0 0 4px 8px;font:inherit}
        .by-node figure{display:flex;flex-wrap:wrap;gap:0 12px;margin:0}
        .by-node figure>p{flex:100%;margin:.3rem 0}
        .node-lanes{flex:3 1 20rem;min-width:0;padding-right:16px}
        .node-values{flex:1 1 19rem;min-width:0}
        .node-lanes>div,.node-values>div{display:flex;align-items:center;height:28px;white-space:nowrap}
        .node-lanes b,.node-values b{flex:none;width:80px;padding-right:6px;overflow:hidden;text-overflow:ellipsis;
        text-align:right}
        .node-values span{flex:1;text-align:right}
        .node-scale{justify-content:end;gap:6px;color:var(--dim)}
        .node-scale span{width:80px;height:10px;background:linear-gradient(to right in srgb,var(--soft),var(--heat))}
        .node-track{position:relative;flex:1;display:flex;height:24px}
        .node-track i{box-sizing:border-box;flex:none;width:var(--cell);border-right:1px solid transparent;
        border-radius:2px;background:color-mix(in srgb,var(--heat) var(--shade),var(--soft)) padding-box}
        .node-track i:last-of-type{flex-shrink:1}
        .node-track,.node-scale{forced-color-adjust:none;print-color-adjust:exact}
        .node-span{box-sizing:border-box;position:absolute;inset-block:0;min-width:4px;overflow:hidden;
        border:1px dashed;border-radius:4px;color:var(--alarm);font-size:12px;font-weight:600;line-height:22px;
        text-align:center;text-shadow:0 0 2px Canvas,0 0 2px Canvas;pointer-events:none}
        .node-span.fault{inset-block:-2px;border:2px solid;box-shadow:inset 0 0 0 1px Canvas;font-size:0}
        .node-span.absent{color:var(--dim)}
        .node-axis{position:relative;margin-left:86px;color:var(--dim);font-size:12px}
        .node-axis span{position:absolute;translate:-50%}

        """;

    public static string Style { get; } = LayoutStyle
        + CreateSelectorStyle("row", MaxRows) + CreateSelectorStyle("run", NodeTimeline.MaxDetailedRuns);

    /// <summary>Returns the HTML of the charts that explain failures or that the scenario names.</summary>
    public static string RenderNamed(ReportSection section) => string.Concat(
        ListOpenCharts(section).Select(metric => Render(section, metric, NodeTimeline.MaxDetailedRuns)));

    /// <summary>Returns the HTML of the other charts that have data, collapsed and with only the first run.</summary>
    public static string RenderOthers(ReportSection section)
    {
        var runs = section.Report.Cells.Take(MaxRows).SelectMany(cell => cell.Timeline.NodeRuns.Take(1)).ToList();
        var charts = string.Concat(NodeMetricCatalog.All.Except(ListOpenCharts(section))
            .Where(metric => runs.Exists(run => run.Has(metric)))
            .Select(metric => Render(section, metric, maxRuns: 1)));
        return charts.Length == 0 ? "" : $"<details><summary>{NodeChartText.More}</summary>\n{charts}</details>\n";
    }

    private static ImmutableArray<MetricDefinition> ListOpenCharts(ReportSection section)
    {
        var chosen = ChartMetric.GetChosenByNode(section.File);
        var runs = section.Report.Cells.Take(MaxRows).SelectMany(cell => cell.Timeline.NodeRuns);
        return NodeChartChoice.Suggest(runs) is { } first && !chosen.Contains(first) ? [first, .. chosen] : chosen;
    }

    private static string CreateSelectorStyle(string name, int options) =>
        string.Join(",\n", Enumerable.Range(1, options).Select(number => TextTemplate.Format(
            ".by-node:has(.{0}s :nth-child({1}):checked) figure[data-{0}]:not([data-{0}=\"{1}\"])", name, number)))
        + "{display:none}\n";

    private static string Render(ReportSection section, MetricDefinition metric, int maxRuns)
    {
        var rows = section.Report.Cells.Take(MaxRows).ToList();
        var seeds = rows.SelectMany(row => row.Timeline.NodeRuns.Take(maxRuns)).Select(run => run.Seed)
            .Distinct().Order().Take(maxRuns).ToList();
        var showsFailures = NodeMetricCatalog.CountsFailures(metric);
        var html = new StringBuilder(
            $"<div class=\"by-node{(showsFailures ? " failures" : "")}\"><b>{metric.Label}</b>");
        AppendSelector(html, "rows", NodeChartText.RowLabel, [.. section.ListRowNames().Take(MaxRows)]);
        AppendSelector(html, "runs", NodeChartText.RunLabel, seeds.ConvertAll(FormatSeed));
        foreach (var (index, row) in rows.Index())
        {
            var runs = row.Timeline.NodeRuns.Where(run => run.Has(metric) && seeds.Contains(run.Seed)).ToList();
            foreach (var run in runs)
            {
                html.Append(TextTemplate.Format(
                    "<figure data-row=\"{0}\" data-run=\"{1}\">", index + 1, seeds.IndexOf(run.Seed) + 1));
                var layout = new NodeChartLayout(run, metric);
                AppendLanes(html, layout);
                AppendValues(html, layout, metric.Label);
                html.Append("</figure>\n");
            }

            var sentence = runs.Count > 0 ? NodeChartWording.Summarize(row, metric)
                : section.IsReal ? NodeChartText.NotObserved
                : NodeChartWording.ExplainAbsence(section.Cells[index].File, metric);
            html.Append(sentence is null ? "" : TextTemplate.Format(
                "<figure data-row=\"{0}\"><p class=\"node-sentence\">{1}</p></figure>\n", index + 1, Encode(sentence)));
        }

        return html.Append(NodeChartWording.GetNote(metric) is { } note ? $"<small>{note}</small>" : "")
            .Append("</div>\n").ToString();

        string FormatSeed(ulong seed) => TextTemplate.Format(NodeChartText.Seed, seed);
    }

    private static void AppendSelector(StringBuilder html, string name, string label, List<string> options) =>
        html.Append(options.Count == 0 ? "" : TextTemplate.Format(
            "<select class=\"{0}\" aria-label=\"{1}\"{2}>{3}</select>",
            name, label, options.Count == 1 ? " disabled" : "",
            string.Concat(options.Select(option => $"<option>{Encode(option)}</option>"))));

    private static void AppendLanes(StringBuilder html, NodeChartLayout layout)
    {
        html.Append(TextTemplate.Format(
            "<div class=\"node-lanes\" style=\"{0}\"><div class=\"node-scale\">{1}<span></span>{2}</div>\n",
            layout.TrackStyle, layout.Scale.Low, layout.Scale.High));
        foreach (var lane in layout.Lanes)
        {
            var cells = lane.Intervals.Select((value, interval) =>
                $"<i style=\"{layout.GetCellStyle(value)}\" title=\"{layout.FormatInterval(lane, interval)}\"></i>");
            var spans = lane.Spans.Select(span => TextTemplate.Format(
                "<span class=\"node-span {0}\" style=\"{1}\">{2}</span>", span.Kind.ToString().ToLowerInvariant(),
                layout.GetSpanStyle(span), NodeChartLayout.GetName(span.Kind)));
            html.Append(TextTemplate.Format(
                "<div class=\"node-lane\"><b>{0}</b>"
                + "<div class=\"node-track\" role=\"img\" aria-label=\"{0} {1}\">{2}</div></div>\n",
                Encode(NodeChartLayout.GetName(lane)), NodeChartLayout.DescribeSpans(lane),
                string.Concat(cells.Concat(spans))));
        }

        html.Append("<div class=\"node-axis\">")
            .AppendJoin("", layout.ListTicks().Select(tick => $"<span style=\"{tick.Style}\">{tick.Text}</span>"))
            .Append("</div></div>\n");
    }

    // The shared style stacks the cells of a table element on narrow screens.
    private static void AppendValues(StringBuilder html, NodeChartLayout layout, string label)
    {
        var headings = layout.Periods.Select(period => TextTemplate.Format(
            "<span role=\"columnheader\"{0}>{1}</span>", period == RunPeriod.During ? " class=\"bad\"" : "",
            PeriodColumns.GetName(period)));
        html.Append(TextTemplate.Format(
            "<div class=\"node-values\" role=\"table\" aria-label=\"{0}\">"
            + "<div role=\"row\"><b role=\"columnheader\">{1}</b>{2}</div>\n",
            label, NodeChartText.NodeColumn, string.Concat(headings)));
        foreach (var lane in layout.Lanes)
        {
            var values = lane.Periods.Select((_, period) => TextTemplate.Format(
                layout.IsHighest(lane, period)
                    ? "<span role=\"cell\"><strong>{0}</strong></span>"
                    : "<span role=\"cell\">{0}</span>",
                layout.FormatPeriod(lane, period)));
            html.Append(TextTemplate.Format(
                "<div role=\"row\"><b role=\"rowheader\">{0}</b>{1}</div>\n", Encode(NodeChartLayout.GetName(lane)),
                string.Concat(values)));
        }

        html.Append("</div>");
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
