// Tests plot geometry and the data table that accompanies each plot.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Tests.Scenarios.Reports;

public sealed class PlotSceneTests
{
    private static readonly Plot SamplePlot = new()
    {
        Title = "Fresh <reads>",
        XLabel = "time (ms)",
        YLabel = "share",
        Bands = [new PlotBand("p1", 2, 4), new PlotBand("long ago", -9, -5)],
        Lines =
        [
            new PlotLine("predicted", [(1, 0.5), (3, 0.75), (5, 1)]),
            new PlotLine("measured", [(1, 0.52), (5, 0.99)]) { IsMarksOnly = true, Spreads = [new Interval(0.4, 0.6), new Interval(0.9, 1)] },
        ],
    };

    [Theory]
    [InlineData(0, 10, new[] { 0.0, 2, 4, 6, 8, 10 })]
    [InlineData(0, 1, new[] { 0, 0.2, 0.4, 0.6, 0.8, 1 })]
    [InlineData(-30, 30, new[] { -30.0, -20, -10, 0, 10, 20, 30 })]
    [InlineData(0, 437, new[] { 0.0, 100, 200, 300, 400 })]
    public void Linear_axis_ticks_are_round_numbers_within_the_range(double low, double high, double[] expected) =>
        Assert.Equal(expected, PlotScale.Of([low, high], 0, 100, isLogarithmic: false, fromZero: false).Ticks().Select(tick => Math.Round(tick.Value, 9)));

    [Theory]
    [InlineData(0.5, 50, new[] { 0.5, 1, 2, 5, 10, 20, 50 })]
    [InlineData(0.03, 4000, new[] { 0.1, 1, 10, 100, 1000 })]
    public void Logarithmic_axis_has_ticks_at_powers_of_ten(double low, double high, double[] expected) =>
        Assert.Equal(expected, PlotScale.Of([low, high], 0, 100, isLogarithmic: true, fromZero: true).Ticks().Select(tick => Math.Round(tick.Value, 9)));

    [Fact]
    public void Equal_ratios_are_equally_spaced_on_a_logarithmic_axis()
    {
        var scale = PlotScale.Of([1, 10, 100], 50, 250, isLogarithmic: true, fromZero: false);

        Assert.Equal([50, 150, 250], new[] { 1.0, 10, 100 }.Select(value => Math.Round(scale.At(value), 6)));
        Assert.False(scale.Holds(0) || scale.Holds(-1) || scale.Holds(double.NaN));
    }

    [Fact]
    public void Axis_has_a_valid_range_for_empty_or_single_value_data()
    {
        Assert.Equal((0.0, 1.0), GetBounds(PlotScale.Of([], 0, 1, false, true)));
        Assert.Equal((1.0, 10.0), GetBounds(PlotScale.Of([0, double.NaN], 0, 1, true, true)));
        Assert.Equal((7.0, 8.0), GetBounds(PlotScale.Of([7], 0, 1, false, false)));
    }

    [Fact]
    public void Lines_bands_and_error_bars_are_positioned_by_their_values()
    {
        var scene = PlotScene.Of(SamplePlot);

        Assert.Equal($"M{PlotScene.Left},143 384,79.5 {PlotScene.End},{PlotScene.Top}", scene.Traces[0].Outline);
        var box = Assert.Single(scene.Boxes);
        Assert.Equal(("p1", 226.0, 316.0), (box.What, box.X, box.Width));
        Assert.Equal((68.0, 117.6, 168.4), RoundBar(scene.Traces[1].Bars[0]));
    }

    [Fact]
    public void Logarithmic_plot_shows_zero_values_only_in_the_table()
    {
        var plot = SamplePlot with { IsXLogarithmic = true, Lines = [new PlotLine("a", [(0, 1), (1, 2), (10, 3)])] };

        Assert.Equal(2, PlotScene.Of(plot).Traces[0].Marks.Length);
        Assert.Equal(["0", "1", "10"], PlotTable.Of(plot).Rows.Select(row => row[0]));
    }

    [Fact]
    public void Line_has_gaps_at_missing_values()
    {
        (double X, double? Y)[] values = [(0, 0), (1, 1), (2, null), (3, 1), (4, null), (5, null), (6, 1), (7, 0)];
        var plot = SamplePlot with { XRange = (0, 10), Lines = [PlotLine.Of("get", values)] };

        Assert.Equal("M68,270 131.2,16 M257.6,16 M447.2,16 510.4,270", PlotScene.Of(plot).Traces[0].Outline);
        MessageAssert.ContainsInOrder(plot.Description(), "get: 5 ", "3 missing", "share", "0 to 1.");
        Assert.Equal(5, PlotTable.Of(plot).Rows.Length);
        var many = PlotLine.Of("get", [.. Enumerable.Range(0, 500).Select(x => ((double)x, x % 100 is 40 or 42 ? null : (double?)1))]);
        var alone = PlotScene.Of(plot with { XRange = (0, 500), Lines = [many] });
        Assert.All([41, 141, 241, 341, 441], x => Assert.Contains(alone.Traces[0].Marks, mark => Math.Abs(mark.X - (68 + (x * 632.0 / 500))) < 0.01));
    }

    [Fact]
    public void Zero_on_a_logarithmic_axis_leaves_a_gap_in_the_line()
    {
        var plot = SamplePlot with { IsYLogarithmic = true, Lines = [new PlotLine("get", [(0, 1), (1, 10), (2, 0), (3, 10), (4, 1)])] };
        Assert.Equal(2, PlotScene.Of(plot).Traces[0].Outline.Count(letter => letter == 'M'));
    }

    [Fact]
    public void Line_with_many_points_has_a_limited_number_of_markers() =>
        Assert.InRange(
            PlotScene.Of(
                SamplePlot with
                {
                    Lines =
                    [new PlotLine(
                        "many", [.. Enumerable.Range(0, 500).Select(x => ((double)x, 1.0))])]
                }).Traces[0].Marks.Length,
            24, 48);

    [Fact]
    public void Mostly_zero_series_has_markers_only_at_nonzero_points()
    {
        var failed = new PlotLine("failed", [.. Enumerable.Range(0, 500).Select(x => ((double)x, x == 101 ? 1.0 : 0))]);
        var mark = Assert.Single(PlotScene.Of(SamplePlot with { XRange = (0, 500), Lines = [failed] }).Traces[0].Marks);
        Assert.Equal((68 + (101 * 632.0 / 500), PlotScene.Top), (mark.X, mark.Y));
    }

    [Fact]
    public void Data_table_has_one_row_per_x_value() => Assert.Equal(
        "time (ms),predicted,measured\n1,0.5,0.52 (0.4 to 0.6)\n3,0.75,\n5,1,0.99 (0.9 to 1)\n", PlotTable.Of(SamplePlot).ToCsv());

    [Fact]
    public void Line_styles_are_distinguishable_without_color()
    {
        Assert.Equal(5, PlotStyle.All.Select(style => (style.Dash, style.Marker(0, 0, 3))).Distinct().Count());
        Assert.Equal(25, Enumerable.Range(0, 25).Select(PlotStyle.Of).Select(style => (style.Index, style.Dash, style.Marker(0, 0, 3))).Distinct().Count());
    }

    [Fact]
    public void Category_axis_omits_labels_that_do_not_fit()
    {
        var names = Enumerable.Range(0, 12).Select(place => ((double)place, $"a long name {place}")).ToImmutableArray();
        var lines = new[] { "a", "b" }.Select(name => new PlotLine(name, [(0, 1), (11, 2)])).ToImmutableArray();
        var plot = SamplePlot with { XPlaces = names, XRange = (-0.5, 11.5), IsStaggered = true, Lines = lines };
        var scene = PlotScene.Of(plot);

        Assert.Equal(["a long name 0", "a long name 3", "a long name 6", "a long name 9"], scene.XTicks.Select(tick => tick.Text));
        Assert.Equal(["a long name 0", "a long name 11"], PlotTable.Of(plot).Rows.Select(row => row[0]));
        Assert.Equal(4, scene.Traces[1].Marks[0].X - scene.Traces[0].Marks[0].X, 6);
    }

    private static (double, double) GetBounds(PlotScale scale) => (scale.Low, scale.High);

    private static (double, double, double) RoundBar((double X, double Top, double Bottom) bar) =>
        (bar.X, Math.Round(bar.Top, 1), Math.Round(bar.Bottom, 1));
}
