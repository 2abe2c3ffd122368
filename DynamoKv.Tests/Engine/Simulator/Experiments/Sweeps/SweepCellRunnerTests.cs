// Tests sweep metrics on runs whose outcome can be calculated by hand.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Tests.Experiments.Sweeps;

public sealed class SweepCellRunnerTests
{
    private const string PutOnlyWorkload = "workload: { clients: 50, rate: { open: 20/s }, mix: { put: 1 } }";

    [Theory]
    [InlineData("0s")]
    [InlineData("2s")]
    public void Throughput_is_zero_when_the_cluster_stops_serving(string at)
    {
        var cell = RunSingleCell(PutOnlyWorkload, "cluster: { nodes: { count: 3 }, quorum: { w: 3 } }", $"faults: [ {{ id: down, at: {at}, crash: {{ node: A }} }} ]");
        Assert.Equal(0, cell.Find(MetricCatalog.SteadyThroughput.Name)!.Value);
    }

    [Fact]
    public void Throughput_excludes_requests_served_after_the_clients_stop()
    {
        const string OverloadedScenario = "cluster: { service: { time: 20ms, queue: 1000 }, timeout: 60s, hints: off }\nworkload: { clients: 100, rate: { closed: true } }";
        Assert.Equal(
            RunSingleCell(OverloadedScenario, "settle: 0").Find(MetricCatalog.SteadyThroughput.Name)!.Value,
            RunSingleCell(OverloadedScenario, "settle: 9s").Find(MetricCatalog.SteadyThroughput.Name)!.Value);
    }

    [Fact]
    public void Read_modify_write_counts_as_one_operation() => Assert.InRange(
        RunSingleCell("workload: { clients: 5, rate: { open: 100/s }, mix: { put: 1 }, put: { modify: add_to_set } }").Find(MetricCatalog.SteadyThroughput.Name)!.Value!.Value, 85, 115);

    [Theory]
    [InlineData(3, 3, 1)]
    [InlineData(5, 1, 0.2)]
    public void A_single_key_puts_equal_load_on_its_replicas(int nodes, int n, double balance)
    {
        var cell = RunSingleCell($"cluster: {{ nodes: {{ count: {nodes} }}, quorum: {{ n: {n}, r: 1, w: 1 }} }}", "workload: { clients: 3, keys: { count: 1 } }");
        Assert.Equal(balance, cell.Find(MetricCatalog.LoadBalance.Name)!.Value!.Value, precision: 9);
    }

    [Fact]
    public void Load_balance_confidence_interval_is_capped_at_1()
    {
        Assert.Equal(1, Assert.Single(SweepReportBuilder.BuildCell(cell: null, [(1, RunWith(0.9)), (2, RunWith(0.99))]).Figures).Interval!.Value.High);

        static SweepRun RunWith(double balance) => new(true, new() { [MetricCatalog.LoadBalance.Name] = balance }, [], [], [], []);
    }

    [Theory]
    [InlineData("replicas equal after, s")]
    [InlineData("hints gone after, ms")]
    public void Recovery_time_is_null_when_the_cluster_never_recovers(string name)
    {
        var metric = RunSingleCell(PutOnlyWorkload, "settle: 0", "faults: [ { id: down, at: 1s, crash: { node: A } } ]").Find(name)!;
        Assert.Equal((null, "not reached in 2 of 2 runs"), (metric.Value, metric.Text));
    }

    private static SweepCellReport RunSingleCell(params string[] lines)
    {
        var experiment = new SweepExperiment(Scenarios.SampleScenarios.Parse(string.Join('\n', ["dynamokv: 1", "name: small", "until: 6s", "repeat: 2", .. lines])));
        return Assert.Single(experiment.Conclude(experiment.Parts.ToDictionary(part => part.Number, part => experiment.Run(part, TestContext.Current.CancellationToken))).Cells);
    }
}
