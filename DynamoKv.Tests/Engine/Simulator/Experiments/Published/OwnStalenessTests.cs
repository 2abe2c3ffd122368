// Tests the probabilistically bounded staleness (PBS) experiment with user-supplied latencies.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Experiments.Published;

public sealed class OwnStalenessTests
{
    /// <summary>
    /// Only writes have latency, so only the fastest replica has a write when it is acknowledged. A read from one of
    /// the three replicas therefore returns the latest version in a third of the trials.
    /// </summary>
    [Fact]
    public void Predicted_and_measured_staleness_match_the_analytical_solution()
    {
        var rows = RunExperiment(ScenarioReader.Require("""
            dynamokv: 1
            name: only-writes
            cluster: { quorum: { n: 3, r: 1, w: 1, sloppy: false } }
            network: { legs: { write: { dist: exponential, mean: 10ms }, ack: 0ms, read: 0ms, reply: 0ms } }
            """), 1500);

        Assert.Equal(8, rows.Length);
        Assert.All(rows, row => Assert.NotEqual(Agreement.No, row.Agrees));
        Assert.All([rows[0].Independent, rows[0].Measured], share => Assert.Equal(1 / 3.0, ParseDouble(share), 0.04));
        // Check staleness as a function of time.
        Assert.Equal(1 - (2 / 3.0 * Math.Exp(-ParseDouble(rows[1].What.Split(' ')[^2]) / 10)), ParseDouble(rows[1].Measured), 0.03);
        // Check staleness as a function of the number of versions.
        Assert.True(ParseDouble(rows[0].Measured) < ParseDouble(rows[4].Measured) && ParseDouble(rows[4].Measured) < ParseDouble(rows[5].Measured));
    }

    [Fact]
    public void Converts_a_latency_csv_into_a_quorum_sweep_scenario()
    {
        var file = MeasuredLegs.ToScenario(
            "mine", "\uFEFF\"W\";A;note;Reply (ms);read_ms\r\n5;1;x;0.5;2\r\n7.25;;y;;\r\n", 5, [1, 3], [2]);

        Assert.Equal("{ dist: empirical, sample: [5ms, 7.25ms] }", file.Network.Options.Legs!.Write!.ToScenarioText());
        Assert.Equal("{ dist: empirical, sample: [0.5ms] }", file.Network.Options.Legs!.Reply!.ToScenarioText());
        Assert.Equal([(5, 1, 2), (5, 3, 2)], SweepCells.Of(file).Select(cell => cell.File.Cluster.Node.Quorum)
            .Select(quorum => (quorum.N, quorum.R, quorum.W)));
    }

    [Theory]
    [InlineData("write,ack,read\n1,1,1", "'reply' was not found", "'write', 'ack', 'read'", "--reply-column")]
    [InlineData("write_p50,write_p99,ack,read,reply\n1,1,1,1,1", "'write_p50', 'write_p99'", "--write-column")]
    [InlineData("write_us,ack,read,reply\n1,1,1,1", "'write_us' is in us", "'ack' has no unit", "--unit")]
    [InlineData("write (100 ns),ack,read,reply\n1,1,1,1", "'write (100 ns)'", "not supported", "--unit")]
    [InlineData("write,ack,read,reply\n1,25,0,75,1,1", "line 2", "6 fields", "has 4")]
    [InlineData("run,write,ack,read,reply\n1,1,1,1,1\nTotal,1,1,1,1", "line 3", "'Total'", "summary")]
    [InlineData("write,ack,read,reply\n1,1,1,1\n1,fast,1,1", "'fast'", "line 3, column 'ack'", "milliseconds")]
    [InlineData("write,ack,read,reply\n1,-1,1,1", "'-1'", "line 2, column 'ack'", "non-negative")]
    [InlineData("write,ack,read,reply\n1,1,,1", "'read'", "empty")]
    public void Rejects_an_invalid_latency_csv_and_reports_the_location(string csv, params string[] parts) =>
        MessageAssert.ContainsInOrder(Assert.Throws<FormatException>(() => MeasuredLegs.ToScenario("mine", csv, 3, [1], [1])).Message, parts);

    private static ImmutableArray<ResultRow> RunExperiment(ScenarioFile file, int trials)
    {
        var experiment = new OwnStaleness(file, trials);
        return experiment.Conclude(experiment.Parts.ToDictionary(part => part.Number, part => experiment.Run(part, default))).Rows;
    }

    private static double ParseDouble(string text) => double.Parse(text, System.Globalization.CultureInfo.InvariantCulture);
}
