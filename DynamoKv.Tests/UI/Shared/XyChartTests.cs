// Tests the rendering of the XY chart component.
using Bunit;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.UI.Shared.Charts;

namespace DynamoKv.Tests.UI.Shared;

[Trait("Kind", "Component")]
public sealed class XyChartTests
{
    private static readonly Plot LatencyPlot = new()
    {
        Title = "Waits",
        XLabel = "time (s)",
        YLabel = "latency (ms)",
        IsYLogarithmic = true,
        Bands = [new PlotBand("p1: a partition", 1, 2)],
        Lines = [new PlotLine("get", [(0, 1), (1, 10), (3, 100)]), new PlotLine("put", [(0, 2), (3, 50)]) { IsMarksOnly = true }],
    };

    [Fact]
    public async Task A_chart_has_text_labels_for_its_series_and_time_bands()
    {
        await using var page = new BunitContext();
        var chart = page.Render<XyChart>(with => with.Add(one => one.Plot, LatencyPlot));

        Assert.Equal(["get", "put", "p1: a partition"], chart.FindAll(".chart-legend li").Select(item => item.TextContent.Trim()));
        Assert.Matches(@"get: 3 data points\W+latency \(ms\) \D*from 1 to 100\.", chart.Find(".chart-picture").GetAttribute("aria-label"));
        Assert.Equal("p1: a partition", chart.Find(".chart-band title").TextContent);
        // The band is a thin strip, not the full height of the chart.
        Assert.InRange(double.Parse(chart.Find(".chart-picture .chart-band").GetAttribute("height")!, CultureInfo.InvariantCulture), 1, 8);
        Assert.Single(chart.FindAll("path.chart-line"));
        Assert.Equal(5, chart.FindAll(".chart-picture .chart-mark").Count);
    }

    [Fact]
    public async Task Each_fault_shown_in_the_chart_gets_its_own_number()
    {
        await using var page = new BunitContext();
        var band = Assert.Single(LatencyPlot.Bands);
        var chart = page.Render<XyChart>(with => with.Add(one => one.Plot, LatencyPlot with { Bands = [band, band with { What = "B is down" }, band] }));

        Assert.Equal(["1p1: a partition", "2B is down"], chart.FindAll(".chart-legend li").Skip(2).Select(item => item.TextContent.Trim()));
        Assert.Equal(["1", "2", "1"], chart.FindAll(".chart-picture .chart-fault").Select(number => number.TextContent));
    }

    [Fact]
    public async Task The_table_view_shows_the_same_values_as_the_chart()
    {
        await using var page = new BunitContext();
        var chart = page.Render<XyChart>(with => with.Add(one => one.Plot, LatencyPlot));
        Assert.Empty(chart.FindAll("table"));

        await chart.Find("details").TriggerEventAsync("ontoggle", EventArgs.Empty);

        Assert.Equal(["0", "1", "3"], chart.FindAll("tbody th").Select(cell => cell.TextContent));
        Assert.Equal(["1", "2", "10", "", "100", "50"], chart.FindAll("tbody td").Select(cell => cell.TextContent));
    }

    [Fact]
    public async Task A_chart_without_data_shows_an_empty_state_message()
    {
        await using var page = new BunitContext();
        var chart = page.Render<XyChart>(with => with.Add(one => one.Plot, LatencyPlot with { Lines = [] }));

        Assert.NotEmpty(chart.FindAll("p.quiet"));
        Assert.Empty(chart.FindAll("details"));
    }
}
