// Tests what a stack of charts draws.
using Bunit;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.UI.Shared.Charts;

namespace DynamoKv.Tests.UI.Shared.Charts;

[Trait("Kind", "Component")]
public sealed class StackedChartsTests : IAsyncDisposable
{
    private static readonly Plot Waits = TestPlots.Create("ms", [0, 20, null, 10]);

    private readonly BunitContext _page = new() { JSInterop = { Mode = JSRuntimeMode.Loose } };

    public ValueTask DisposeAsync() => _page.DisposeAsync();

    [Fact]
    public void A_dense_line_spans_the_plot_area_and_marks_only_an_isolated_point()
    {
        var stack = Render(Waits with { XRange = (0, 4) });

        Assert.Equal("M48 126L192 8", stack.Find(".series .series-line").GetAttribute("d"));
        Assert.Single(stack.FindAll(".series-marker"));
    }

    [Theory]
    [InlineData(true, 1, 0)]
    [InlineData(false, 0, 2)]
    public void Intervals_are_a_band_on_a_dense_line_and_bars_on_a_sparse_one(bool isDense, int bands, int bars)
    {
        var line = new PlotLine("get", [(1, 5), (2, 6)]) { IsDense = isDense, Spreads = [new(4, 6), new(5, 7)] };

        var stack = Render(Waits with { Lines = [line] });

        Assert.Equal((bands, bars), (stack.FindAll(".series-band").Count, stack.FindAll(".series-bar").Count));
    }

    [Fact]
    public void A_fault_is_named_once_and_tinted_in_every_chart()
    {
        var stack = Render(
            Waits with { Bands = [new("C is down", 1, 2), new("F joins", 5, 5), new("late", 11, 12)] }, Waits);

        Assert.Equal(["C is down, 1 s to 2 s", "F joins, at 5 s"],
            stack.FindAll(".chart-faults li").Select(item => item.TextContent));
        Assert.Equal((4, 2), (stack.FindAll(".chart-tints i").Count, stack.FindAll(".chart-tints .is-instant").Count));
    }

    [Fact]
    public async Task Only_the_last_chart_has_x_ticks_unless_the_window_is_narrow()
    {
        var stack = Render(Waits, Waits);
        Assert.Equal([false, true], HaveTicks());

        await stack.InvokeAsync(() => stack.Instance.SetNarrow(true));
        Assert.Equal([true, true], HaveTicks());

        IEnumerable<bool> HaveTicks() =>
            stack.FindAll(".chart").Select(chart => chart.QuerySelector(".chart-x") is not null);
    }

    [Fact]
    public async Task The_cursor_crosses_all_charts_without_repainting_them()
    {
        var stack = Render(Waits, Waits);
        var picture = stack.FindComponent<Web.UI.Shared.Drawings.PictureSurface>();
        var renders = picture.RenderCount;

        await stack.InvokeAsync(() => stack.Instance.PointAt(1, 10, 0, 100, 100, isClick: false));

        Assert.Equal(
            ["line 0, at 1 s", "20 ms"], stack.Find(".chart-card").Children.Select(part => part.TextContent.Trim()));
        Assert.Equal((2, renders), (stack.FindAll(".chart-cursor").Count, picture.RenderCount));
    }

    [Fact]
    public void Zeros_that_a_logarithmic_axis_omits_are_noted_and_listed_in_the_table()
    {
        var stack = Render(Waits with { IsYLogarithmic = true });
        Assert.Equal(ChartText.NoZero, stack.Find(".chart-note").TextContent.Trim());
        Assert.Empty(stack.FindAll("table"));

        stack.Find(".chart-table-button").Click();

        Assert.Equal(["0", "20", "10"], stack.FindAll("tbody td").Select(cell => cell.TextContent));
    }

    [Fact]
    public void A_chart_without_points_keeps_its_frame()
    {
        var stack = Render(TestPlots.Create("ms", [null], [null]));

        Assert.Equal(3, stack.FindAll(".chart-rule").Count);
        Assert.Contains(ChartText.TooFewSamples, stack.Find(".chart-picture").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Series_styles_repeat_only_after_every_combination() =>
        Assert.Equal(36, Enumerable.Range(0, 36).Select(index => SeriesStyle.ClassOf(index)).Distinct().Count());

    private IRenderedComponent<StackedCharts> Render(params Plot[] plots) =>
        _page.Render<StackedCharts>(with => with.Add(stack => stack.Plots, plots));
}
