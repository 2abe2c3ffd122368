// Tests the plot of one metric against the swept parameters.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Tests.Experiments.Sweeps;

public sealed class SweepFigurePlotTests
{
    [Fact]
    public void Plots_the_first_parameter_on_the_x_axis_and_the_second_as_separate_lines()
    {
        var plot = SweepFigurePlot.Of(
            CreateCells("network.latency", ["20ms", "1ms", "5ms"], "cluster.quorum.r", ["1", "2"]), "stale_reads")!;

        Assert.Equal(("network.latency (ms)", "Stale reads (%)", "Stale reads by latency and r (3 seeds, 95% confidence intervals)"), (plot.XLabel, plot.YLabel, plot.Title));
        Assert.Equal([(1.0, "1"), (5, "5"), (20, "20")], plot.XPlaces);
        Assert.Equal(["r = 1", "r = 2"], plot.Lines.Select(line => line.Name));
        Assert.Equal([1.0, 5, 20], plot.Lines[0].Points.Select(point => point.X));
        // The points are sorted along the x-axis and expressed in percent.
        Assert.Equal([4.0, 8, 0], plot.Lines[0].Points.Select(point => Math.Round(point.Y, 9)));
        var interval = plot.Lines[0].Spreads[0];
        Assert.Equal((3.0, 5.0), (Math.Round(interval.Low, 9), Math.Round(interval.High, 9)));
    }

    [Fact]
    public void The_title_names_the_measurement_and_the_field_of_a_preposition()
    {
        var cells = CreateCells("faults.f.slow.by", ["1ms", "2ms"], "cluster.quorum.r", ["1"]);

        var plot = SweepFigurePlot.Of(cells, "stale_reads", "Success rate, 1 to 2 s")!;

        Assert.StartsWith("Success rate, 1 to 2 s by slow.by and r", plot.Title, StringComparison.Ordinal);
    }

    [Fact]
    public void Non_numeric_values_are_evenly_spaced()
    {
        var plot = SweepFigurePlot.Of(CreateCells("network.latency", ["{ dist: exponential, mean: 6ms }", "5ms"], "cluster.hints", ["off"]), "stale_reads")!;

        Assert.Equal([(1.0, "exponential, 6ms"), (2, "5ms")], plot.XPlaces);
        Assert.Equal("hints = off", Assert.Single(plot.Lines).Name);
    }

    [Theory]
    [InlineData("{ count: 50 }", 3, 50)]
    [InlineData("{ weight: 50 }", 1, 2)]
    public void The_x_axis_is_numeric_only_when_all_values_set_the_same_field(string other, double first, double second)
    {
        var plot = SweepFigurePlot.Of(CreateCells("cluster.nodes", ["{ count: 3 }", other], "c", ["1"]), "stale_reads")!;
        Assert.Equal([first, second], plot.Lines[0].Points.Select(point => point.X));
    }

    [Fact]
    public void Labels_include_field_names_when_the_values_are_identical()
    {
        var plot = SweepFigurePlot.Of(CreateCells("a.b", ["{ low: 1 }", "{ high: 1 }"], "c", ["1"]), "stale_reads")!;
        Assert.Equal(["{ low: 1 }", "{ high: 1 }"], plot.XPlaces.Select(place => place.Text));
    }

    [Fact]
    public void Swaps_the_parameters_to_avoid_many_short_lines()
    {
        var plot = SweepFigurePlot.Of(CreateCells("cluster.quorum.r", ["1", "2"], "workload.keys.count", ["1", "3", "10", "30", "100", "300"]), "stale_reads")!;

        Assert.Equal("workload.keys.count", plot.XLabel);
        Assert.True(plot.IsXLogarithmic);
        Assert.Equal(["r = 1", "r = 2"], plot.Lines.Select(line => line.Name));
    }

    [Fact]
    public void Returns_no_plot_for_a_missing_metric_or_without_swept_parameters()
    {
        var cells = CreateCells("cluster.quorum.r", ["1", "2"], "b", ["1"]);
        Assert.Null(SweepFigurePlot.Of(cells, "hints_gone_after_ms"));
        Assert.Null(SweepFigurePlot.Of([cells[0] with { Values = [] }], "stale_reads"));
    }

    // Creates a grid of cells in which cell n has 2n% stale reads, plus or minus 1%.
    private static ImmutableArray<SweepCellReport> CreateCells(string first, string[] firstValues, string second, string[] secondValues) =>
    [
        .. firstValues.SelectMany(
            (one, row) =>
                secondValues.Select(
                        (other, column) => (one, other, share: 0.02 * ((row * secondValues.Length) + column)))
                    .Select(cell => new SweepCellReport(
            [(first, cell.one), (second, cell.other)], 3, 3,
            [new CellMetric("stale reads", cell.share, "", [])
                { IsShare = true, Interval = new Interval(cell.share - 0.01, cell.share + 0.01) }]))),
    ];
}
