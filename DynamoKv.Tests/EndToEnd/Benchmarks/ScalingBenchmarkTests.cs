using DynamoKv.Benchmarks.Serving;
using DynamoKv.Benchmarks.Serving.Scaling;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the ratios of the "serve scaling" benchmark.</summary>
public sealed class ScalingBenchmarkTests
{
    private static readonly ScalingSeries[] All =
    [
        CreateSeries("new", new(1, 3), 90, 90, 90), CreateSeries("new", new(1, 9), 60, 20, 160),
        CreateSeries("old", new(1, 9), 15, 40, 40), CreateSeries("new", new(3, 3), 100, 25, 320),
    ];

    [Fact]
    public void The_row_of_another_build_has_the_median_speedup_of_the_paired_rounds() =>
        Assert.Equal(["old", "9", "40 (15 to 40)", "4.00 (0.50 to 4.00)", ""], GetCells(All[2]));

    [Fact]
    public void One_cluster_is_compared_only_with_as_many_nodes_in_separate_clusters()
    {
        Assert.Equal(["new", "9", "60 (20 to 160)", "", "0.60 (0.50 to 0.80)"], GetCells(All[1]));
        Assert.Equal(["new", "3", "90 (90 to 90)", "", ""], GetCells(All[0]));
        Assert.Equal(["new", "3x3", "100 (25 to 320)", "", ""], GetCells(All[3]));
    }

    [Fact]
    public void A_round_without_a_success_is_an_error()
    {
        var series = CreateSeries("new", new(1, 3), 5, 0);

        Assert.Throws<InvalidOperationException>(() => series.FormatRow([series]));
    }

    private static ScalingSeries CreateSeries(string build, ScalingLayout layout, params int[] rates) =>
        new(build, layout, [.. rates.Select(rate => new LoadRoundResult(rate, 0, 1, []))], 0, 0);

    private static string[] GetCells(ScalingSeries series) =>
        series.FormatRow(All).Split('|', StringSplitOptions.TrimEntries)[1..6];
}
