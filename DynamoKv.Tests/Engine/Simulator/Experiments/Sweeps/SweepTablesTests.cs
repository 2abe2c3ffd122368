// Tests the CSV export of sweep results for statistics software.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Tests.Experiments.Sweeps;

public sealed class SweepTablesTests
{
    [Fact]
    public void Column_names_include_the_unit()
    {
        var cells = ImmutableArray.Create(
            CreateCell("5ms", "off", 0.25, 12.5), CreateCell("1.5s", "{ every: 2s, depth: 3 }", 0.5, null));

        Assert.Equal(
            "scenario,network.latency_ms,cluster.anti_entropy,seed,stale_reads_share,get_p999_ms\n"
            + "lags,5,off,7,0.25,12.5\n"
            + "lags,1500,\"{ every: 2s, depth: 3 }\",7,0.5,\n",
            SweepTables.Runs("lags", cells));
        Assert.Equal(
            "scenario,network.latency_ms,cluster.anti_entropy,runs,as_expected,stale_reads_share,stale_reads_share_low,stale_reads_share_high,get_p999_ms,get_p999_ms_low,get_p999_ms_high\n"
            + "lags,5,off,1,1,0.25,0.125,0.75,12.5,,\n"
            + "lags,1500,\"{ every: 2s, depth: 3 }\",1,1,0.5,0.125,0.75,,,\n",
            SweepTables.Means([("lags", cells)]));
    }

    [Fact]
    public void Scenarios_with_different_swept_parameters_share_one_table()
    {
        var one = new SweepCellReport([("cluster.quorum.r", "1")], 2, 2, []);
        var other = new SweepCellReport([("workload.rate.open", "200/s")], 3, 1, []);

        Assert.Equal(
            "scenario,cluster.quorum.r,workload.rate.open_per_s,runs,as_expected\na,1,,2,2\nb,,200,3,1\nc,,,2,2\n",
            SweepTables.Means([("a", [one]), ("b", [other]), ("c", [one with { Values = [] }])]));
    }

    [Theory]
    [InlineData("a.b_percent", "5", "5%", "0")]
    [InlineData("a.b_s", "60", "1m", "2s")]
    [InlineData("a.b_ms", "0.25", "250us", "1h")]
    [InlineData("a.b", "-3", "-3", "4.5")]
    [InlineData("a.b", "5ms", "5ms", "off")]
    [InlineData("a.b", "5%", "5%", "3")]
    public void Swept_values_are_converted_to_a_common_unit_when_possible(
        string column, string text, params string[] values)
    {
        var swept = SweptColumns.Of([.. values.Select(value => ImmutableArray.Create(("a.b", value)))]);

        Assert.Equal(column, Assert.Single(swept.Names));
        Assert.Equal(text, Assert.Single(swept.TextsOf([("a.b", values[0])])));
    }

    private static SweepCellReport CreateCell(string latency, string antiEntropy, double stale, double? tail) => new(
        [("network.latency", latency), ("cluster.anti_entropy", antiEntropy)], 1, 1,
        [
            .. tail is { } wait ? [new CellMetric("get p99.9, ms", wait, "", [(7, wait)])] : Array.Empty<CellMetric>(),
            new CellMetric("stale reads", stale, "", [(7, stale)])
                { IsShare = true, Interval = new Interval(0.125, 0.75) },
        ]);
}
