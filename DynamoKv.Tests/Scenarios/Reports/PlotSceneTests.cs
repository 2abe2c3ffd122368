// Where the parts of a plot stand, and its twin of numbers.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Tests.Scenarios.Reports;

public sealed class PlotSceneTests
{
    private static readonly Plot Sample = new()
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
    public void Ticks_of_a_linear_axis_are_round_and_within_it(double low, double high, double[] expected) =>
        Assert.Equal(expected, PlotScale.Of([low, high], 0, 100, isLogarithmic: false, fromZero: false).Ticks().Select(tick => Math.Round(tick.Value, 9)));

    [Theory]
    [InlineData(0.5, 50, new[] { 0.5, 1, 2, 5, 10, 20, 50 })]
    [InlineData(0.03, 4000, new[] { 0.1, 1, 10, 100, 1000 })]
    public void Ticks_of_a_logarithmic_axis_are_powers_of_ten_and_more_where_it_is_short(double low, double high, double[] expected) =>
        Assert.Equal(expected, PlotScale.Of([low, high], 0, 100, isLogarithmic: true, fromZero: true).Ticks().Select(tick => Math.Round(tick.Value, 9)));

    [Fact]
    public void Equal_factors_are_equally_far_apart_on_a_logarithmic_axis()
    {
        var scale = PlotScale.Of([1, 10, 100], 50, 250, isLogarithmic: true, fromZero: false);

        Assert.Equal([50, 150, 250], new[] { 1.0, 10, 100 }.Select(value => Math.Round(scale.At(value), 6)));
        Assert.False(scale.Holds(0) || scale.Holds(-1) || scale.Holds(double.NaN));
    }

    [Fact]
    public void Nothing_and_one_value_have_an_axis_too()
    {
        Assert.Equal((0.0, 1.0), Ends(PlotScale.Of([], 0, 1, false, true)));
        Assert.Equal((1.0, 10.0), Ends(PlotScale.Of([0, double.NaN], 0, 1, true, true)));
        Assert.Equal((7.0, 8.0), Ends(PlotScale.Of([7], 0, 1, false, false)));
    }

    [Fact]
    public void Lines_boxes_and_intervals_stand_where_their_values_are()
    {
        var scene = PlotScene.Of(Sample);

        Assert.Equal($"M{PlotScene.Left},143 384,79.5 {PlotScene.End},{PlotScene.Top}", scene.Traces[0].Outline);
        var box = Assert.Single(scene.Boxes);
        Assert.Equal(("p1", 226.0, 316.0), (box.What, box.X, box.Width));
        Assert.Equal((68.0, 117.6, 168.4), Rounded(scene.Traces[1].Bars[0]));
    }

    [Fact]
    public void What_has_no_place_on_a_logarithmic_axis_is_left_out_of_the_picture_and_stands_in_the_table()
    {
        var plot = Sample with { IsXLogarithmic = true, Lines = [new PlotLine("a", [(0, 1), (1, 2), (10, 3)])] };

        Assert.Equal(2, PlotScene.Of(plot).Traces[0].Marks.Length);
        Assert.Equal(["0", "1", "10"], PlotTable.Of(plot).Rows.Select(row => row[0]));
    }

    [Fact]
    public void A_line_is_broken_where_nothing_is_known_and_a_value_that_stands_alone_is_marked()
    {
        (double X, double? Y)[] values = [(0, 0), (1, 1), (2, null), (3, 1), (4, null), (5, null), (6, 1), (7, 0)];
        var plot = Sample with { XRange = (0, 10), Lines = [PlotLine.Of("get", values)] };

        Assert.Equal("M68,270 131.2,16 M257.6,16 M447.2,16 510.4,270", PlotScene.Of(plot).Traces[0].Outline);
        Mentions.InOrder(plot.Description(), "get: 5 ", "3 missing", "share", "0 to 1.");
        Assert.Equal(5, PlotTable.Of(plot).Rows.Length);
        var many = PlotLine.Of("get", [.. Enumerable.Range(0, 500).Select(x => ((double)x, x % 100 is 40 or 42 ? null : (double?)1))]);
        var alone = PlotScene.Of(plot with { XRange = (0, 500), Lines = [many] });
        Assert.All([41, 141, 241, 341, 441], x => Assert.Contains(alone.Traces[0].Marks, mark => Math.Abs(mark.X - (68 + (x * 632.0 / 500))) < 0.01));
    }

    [Fact]
    public void A_value_without_a_place_on_a_logarithmic_axis_breaks_the_line_too()
    {
        var plot = Sample with { IsYLogarithmic = true, Lines = [new PlotLine("get", [(0, 1), (1, 10), (2, 0), (3, 10), (4, 1)])] };
        Assert.Equal(2, PlotScene.Of(plot).Traces[0].Outline.Count(letter => letter == 'M'));
    }

    [Fact]
    public void A_line_of_many_points_has_a_few_markers() =>
        Assert.InRange(PlotScene.Of(Sample with { Lines = [new PlotLine("many", [.. Enumerable.Range(0, 500).Select(x => ((double)x, 1.0))])] }).Traces[0].Marks.Length, 24, 48);

    [Fact]
    public void What_is_nearly_always_0_is_marked_where_it_is_not()
    {
        var failed = new PlotLine("failed", [.. Enumerable.Range(0, 500).Select(x => ((double)x, x == 101 ? 1.0 : 0))]);
        var mark = Assert.Single(PlotScene.Of(Sample with { XRange = (0, 500), Lines = [failed] }).Traces[0].Marks);
        Assert.Equal((68 + (101 * 632.0 / 500), PlotScene.Top), (mark.X, mark.Y));
    }

    [Fact]
    public void The_table_has_each_place_once_and_gaps_where_a_line_has_no_value() => Assert.Equal(
        "time (ms),predicted,measured\n1,0.5,0.52 (0.4 to 0.6)\n3,0.75,\n5,1,0.99 (0.9 to 1)\n", PlotTable.Of(Sample).ToCsv());

    [Fact]
    public void Lines_are_told_apart_by_more_than_their_colours()
    {
        Assert.Equal(5, PlotStyle.All.Select(style => (style.Dash, style.Marker(0, 0, 3))).Distinct().Count());
        Assert.Equal(25, Enumerable.Range(0, 25).Select(PlotStyle.Of).Select(style => (style.Index, style.Dash, style.Marker(0, 0, 3))).Distinct().Count());
    }

    [Fact]
    public void Places_have_names_that_fit_and_staggered_lines_stand_beside_each_other()
    {
        var names = Enumerable.Range(0, 12).Select(place => ((double)place, $"a long name {place}")).ToImmutableArray();
        var lines = new[] { "a", "b" }.Select(name => new PlotLine(name, [(0, 1), (11, 2)])).ToImmutableArray();
        var plot = Sample with { XPlaces = names, XRange = (-0.5, 11.5), IsStaggered = true, Lines = lines };
        var scene = PlotScene.Of(plot);

        Assert.Equal(["a long name 0", "a long name 3", "a long name 6", "a long name 9"], scene.XTicks.Select(tick => tick.Text));
        Assert.Equal(["a long name 0", "a long name 11"], PlotTable.Of(plot).Rows.Select(row => row[0]));
        Assert.Equal(4, scene.Traces[1].Marks[0].X - scene.Traces[0].Marks[0].X, 6);
    }

    private static (double, double) Ends(PlotScale scale) => (scale.Low, scale.High);

    private static (double, double, double) Rounded((double X, double Top, double Bottom) bar) =>
        (bar.X, Math.Round(bar.Top, 1), Math.Round(bar.Bottom, 1));
}
