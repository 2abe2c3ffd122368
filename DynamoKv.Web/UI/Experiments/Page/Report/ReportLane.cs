using System.Net;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Results;

namespace DynamoKv.Web.UI.Experiments.Page.Report;

/// <summary>Draws the faults of a report as bars on the time axis, as the experiment page does.</summary>
internal static class ReportLane
{
    public const string Style = """
        .lane{position:relative;width:570px;height:calc(var(--rows)*28px + 4px);border-radius:.4rem;
        background:color-mix(in srgb,CanvasText 6%,Canvas)}
        .lane div{position:absolute;box-sizing:border-box;top:calc(var(--row)*28px + 4px);height:24px;min-width:4px;
        border:1.5px solid;border-radius:5px;background:Canvas;color:light-dark(#b3261e,#f2b8b5);
        font-size:12px;font-weight:600;line-height:21px;text-align:center;white-space:nowrap}
        .lane .change{color:CanvasText}
        .lane .wait{border-style:dashed;color:light-dark(#566072,#aab3c2)}
        .lane .right span{position:absolute;left:calc(100% + 8px)}
        .lane .left span{position:absolute;right:calc(100% + var(--wait) + 8px)}
        .lane-axis{display:flex;justify-content:space-between;width:570px;margin:0;font-size:12px}

        """;

    private const int Width = 570;

    /// <summary>Returns the HTML, which is empty if the scenario has no faults.</summary>
    public static string Render(ReportSection section)
    {
        var axis = ExperimentLines.GetDuration(section.File);
        var changes = section.IsReal ? null : section.Conclusion?.Table.GetSlowestChanges();
        var bars = FaultBars.LayOut(section.File, axis, Width, changes);
        if (bars.Count == 0)
        {
            return "";
        }

        var note = bars.Exists(bar => bar.Measured is not null)
            ? "<p class=\"note\">A join or leave has the length that it had in the slowest run.</p>\n"
            : "";
        return "<div class=\"wide\" role=\"group\" tabindex=\"0\" aria-label=\"Faults over time\">"
            + TextTemplate.Format("<div class=\"lane\" style=\"--rows:{0}\">\n", bars.Max(bar => bar.Row) + 1)
            + string.Concat(bars.Select(RenderFault))
            + $"</div><p class=\"lane-axis\"><span>0 s</span><span>{FaultPhrases.FormatDuration(axis)}</span></p>"
            + $"</div>\n{note}";
    }

    private static string RenderFault(FaultBar bar)
    {
        var style = $"{bar.LabelPlace.ToString().ToLowerInvariant()}{(bar.Measured is null ? "" : " change")}";
        var wait = bar.Wait is { } waited ? RenderBar("wait", waited.From, bar.From, bar, waited.Label) : "";
        return wait + RenderBar(style, bar.From, bar.Until, bar, bar.Label);
    }

    private static string RenderBar(string style, double from, double until, FaultBar bar, string label) =>
        TextTemplate.Format(
            "<div class=\"{0}\" style=\"left:{1:0.##}%;width:{2:0.##}%;--row:{3};--wait:{4:0}px\" "
            + "title=\"{5}\"><span>{6}</span></div>\n",
            style, from * 100, (until - from) * 100, bar.Row, (bar.From - bar.Start) * Width,
            WebUtility.HtmlEncode(bar.Title), WebUtility.HtmlEncode(label));
}
