// Tests the ticks and the numbers of charts.
using CsCheck;
using DynamoKv.Web.UI.Shared.Charts;
using DynamoKv.Web.UI.Shared.Drawings;

namespace DynamoKv.Tests.UI.Shared.Charts;

public sealed class ChartAxisTests
{
    [Theory]
    [InlineData("%", false, 68, 100, "60% | 80% | 100%")]
    [InlineData("%", false, 99.95, 100, "99.8% | 99.9% | 100%")]
    [InlineData("%", false, 100, 100, "98% | 99% | 100%")]
    [InlineData("%", false, 10, 100, "0% | 50% | 100%")]
    [InlineData("%", false, 0, 2.7, "0% | 1% | 2% | 3%")]
    [InlineData("%", false, 0, 0, "0% | 1% | 2%")]
    [InlineData(null, false, 1, 1, "0 | 1 | 2")]
    [InlineData("/s", false, 0, 25_000, "0/s | 10k/s | 20k/s | 30k/s")]
    [InlineData("ms", true, 25, 927, "10 ms | 100 ms | 1 s")]
    [InlineData("ms", true, 0, 20, "10 ms | 30 ms | 100 ms")]
    [InlineData("ms", true, 0, 0, "0 ms | 1 ms | 2 ms")]
    public void Ticks_fit_the_data(string? unit, bool isLogarithmic, double low, double high, string expected)
    {
        var axis = ValueAxis.Of(TestPlots.Create(unit, [low, high]) with { IsYLogarithmic = isLogarithmic });

        Assert.Equal(expected, string.Join(" | ", axis.Ticks.Select(tick => ChartNumbers.FormatTick(tick, unit))));
    }

    [Fact]
    public void Three_or_four_ticks_cover_any_data() =>
        Gen.Select(
            Gen.Double[-6, 9], Gen.Double[-6, 9], Gen.Bool.Select(isShare => isShare ? "%" : "ms"), Gen.Bool, Gen.Bool).ForAll(
            (first, second, unit, isLogarithmic, isNegative) =>
            {
                var (one, other) =
                    (Math.Pow(10, first), Math.Pow(10, second) * (isNegative && !isLogarithmic ? -1 : 1));
                var plot = TestPlots.Create(unit, [one, other]) with { IsYLogarithmic = isLogarithmic };
                var ticks = ValueAxis.Of(plot).Ticks;
                var slack = (ticks[^1] - ticks[0]) * 1e-8;

                Assert.InRange(ticks.Length, 3, 4);
                Assert.All([one, other], value => Assert.InRange(value, ticks[0] - slack, ticks[^1] + slack));
            });

    [Fact]
    public void A_given_range_replaces_the_range_of_the_data() =>
        Assert.Equal([0, 50, 100], ValueAxis.Of(TestPlots.Create("%", [99, 100]) with { YRange = (0, 100) }).Ticks);

    [Theory]
    [InlineData(72.66, "%", "72.7%")]
    [InlineData(99.996, "%", "99.996%")]
    [InlineData(1_250, "ms", "1.25 s")]
    [InlineData(0, null, "0")]
    public void A_value_has_its_unit_and_is_not_rounded_to_100_percent(double value, string? unit, string expected) =>
        Assert.Equal(expected, ChartNumbers.FormatValue(value, unit));

    [Theory]
    [InlineData(570, "0 s | 5 s | 10 s | 15 s | 20 s | 25 s | 30 s")]
    [InlineData(250, "0 s | 10 s | 20 s | 30 s")]
    public void The_time_axis_covers_all_plots_with_the_ticks_that_fit(double width, string expected)
    {
        var axis = new SharedAxis([TestPlots.Create("%"), TestPlots.Create("%") with { XRange = (0, 30) }]);

        var labels = axis.PlaceLabels(new Bounds(48, 0, width, 100), width + 64);

        Assert.Equal(expected, string.Join(" | ", labels.Select(label => label.Text)));
    }

    [Fact]
    public void Long_category_labels_stay_apart_and_inside_the_picture()
    {
        var plot = TestPlots.Create(null) with
        {
            XPlaces = [.. Enumerable.Range(0, 11).Select(at => ((double)at, "a long category"))],
        };

        var edges = new SharedAxis([plot]).PlaceLabels(new Bounds(48, 0, 250, 100), 314)
            .SelectMany(label => new[] { -0.5, 0.5 }
                .Select(side => label.X + (side * PictureFont.Small.Measure(label.Text))))
            .Prepend(0).Append(314.01).ToArray();

        Assert.True(edges.Length >= 8);
        Assert.Equal(edges.Order(), edges);
    }
}
