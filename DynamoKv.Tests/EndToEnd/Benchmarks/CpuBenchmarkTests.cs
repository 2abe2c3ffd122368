using DynamoKv.Benchmarks.Serving;
using DynamoKv.Benchmarks.Serving.Cpu;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the ratios of the "serve cpu" benchmark.</summary>
public sealed class CpuBenchmarkTests
{
    [Fact]
    public void A_row_compares_each_round_with_the_first_size_and_with_the_first_build()
    {
        CpuSeries[] all =
        [
            CreateSeries("new", 3, 10, 20, 40), CreateSeries("old", 3, 20, 10, 40),
            CreateSeries("new", 9, 15, 40, 40), CreateSeries("old", 9, 60, 20, 160),
        ];

        Assert.Equal(["20.0 (10.0 to 40.0)", "", ""], GetCells(all[0].FormatRow(all))[3..6]);
        Assert.Equal(
            ["60.0 (20.0 to 160.0)", "3.00 (2.00 to 4.00)", "4.00 (0.50 to 4.00)"],
            GetCells(all[3].FormatRow(all))[3..6]);
    }

    [Fact]
    public void A_round_without_a_success_is_an_error()
    {
        var series = new CpuSeries("new", 3, [new LoadRoundResult(0, 5, 1, []) { CpuSeconds = 1 }], 0, 0);

        Assert.Throws<InvalidOperationException>(() => series.FormatRow([series]));
    }

    // With a million operations, a round's CPU seconds are also its microseconds per operation.
    private static CpuSeries CreateSeries(string build, int nodes, params double[] costs) => new(
        build, nodes, [.. costs.Select(cost => new LoadRoundResult(1_000_000, 0, 1, []) { CpuSeconds = cost })], 0, 0);

    private static string[] GetCells(string row) => row.Split('|', StringSplitOptions.TrimEntries)[1..];
}
