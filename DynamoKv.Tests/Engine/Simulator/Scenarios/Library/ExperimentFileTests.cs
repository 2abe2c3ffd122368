// Runs each experiment with one seed and checks the result for every parameter combination.
using System.Collections.Concurrent;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Scenarios.Library;

[Slow]
public sealed class ExperimentFileTests
{
    private static readonly ConcurrentDictionary<string, Lazy<ExperimentReport>> ReportCache = new(StringComparer.Ordinal);

    private static readonly string ExperimentsDirectory = Repository.GetPath("scenarios/experiments");

    public static TheoryData<string> ExperimentNames { get; } =
        [.. Directory.EnumerateFiles(ExperimentsDirectory, "*.yaml").Select(path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(ExperimentNames))]
    public void Experiment_produces_the_expected_results_for_its_first_seed(string name)
    {
        var report = GetReport(name);

        Assert.True(report.Rows.Length >= 3, $"{report.Rows.Length} cells");
        Assert.All(report.Rows, row => Assert.True(row.Agrees == Agreement.Yes, $"{row.What}: {row.Reason} {row.Measured}"));
        Assert.All(report.Cells, cell => Assert.NotEmpty(cell.Figures));
    }

    [Theory]
    [MemberData(nameof(ExperimentNames))]
    public void Experiment_file_has_all_required_sections(string name)
    {
        var file = LoadScenario(name);

        Assert.Equal(name, file.Name);
        Assert.InRange(file.Summary.Length, 40, 200);
        Assert.NotEmpty(file.Sweep);
        Assert.True(file.Repeat >= 3, $"{file.Repeat} seeds are too few.");
        Assert.NotEmpty(file.Assertions);
    }

    [Fact]
    [Explains("staleness-by-quorum")]
    public void Reads_are_stale_only_if_the_quorums_do_not_overlap()
    {
        const string name = "staleness-by-quorum";

        AssertRises(name, "stale reads", "r = 2, w = 2", "r = 2, w = 1", "r = 1, w = 1");
        AssertRises(name, "stale reads", "r = 2, w = 2", "r = 1, w = 2", "r = 1, w = 1");
        Assert.All(
            ["r = 1, w = 3", "r = 2, w = 2", "r = 2, w = 3", "r = 3, w = 1", "r = 3, w = 2", "r = 3, w = 3"],
            cell => Assert.Equal(0, GetMetric(name, "stale reads", cell)));
    }

    [Fact]
    [Explains("stale-reads-by-clock-offset")]
    public void A_larger_clock_offset_makes_more_reads_stale()
    {
        const string name = "stale-reads-by-clock-offset";

        Assert.Equal(0, GetMetric(name, "stale reads", "offset = 0ms"));
        AssertRises(name, "stale reads", "offset = 0ms", "offset = 100ms", "offset = 1s", "offset = 4s");
    }

    [Fact]
    [Explains("latency-by-quorum")]
    public void A_larger_quorum_is_slower()
    {
        const string name = "latency-by-quorum";

        AssertRises(name, "get p50, ms", "r = 1, w = 1", "r = 2, w = 1", "r = 3, w = 1");
        AssertRises(name, "put p50, ms", "r = 1, w = 1", "r = 1, w = 2", "r = 1, w = 3");
    }

    [Fact]
    [Explains("availability-by-quorum")]
    public void Only_a_strict_quorum_of_every_replica_fails_many_requests()
    {
        const string name = "availability-by-quorum";

        var failing = GetReport(name).Cells.Where(cell => cell.Find("operations done")!.Value < 0.98);

        Assert.Equal("sloppy = false, w = 3", Assert.Single(failing).Title);
    }

    [Fact]
    [Explains("load-balance-by-strategy")]
    public void Strategy_3_balances_load_best()
    {
        const string name = "load-balance-by-strategy";

        Assert.All(
            ["strategy = 1", "strategy = 2"],
            cell => AssertRises(name, "load balance (mean by highest)", cell, "strategy = 3"));
    }

    [Fact]
    [Explains("divergence-by-repair")]
    public void Divergence_lasts_longest_without_read_repair_and_anti_entropy()
    {
        const string name = "divergence-by-repair";

        var worst = GetReport(name).Cells.MaxBy(cell => cell.Find("divergence, key seconds")!.Value);

        Assert.Equal("read_repair = off, anti_entropy = off", worst!.Title);
    }

    [Fact]
    [Explains("gossip-by-fanout")]
    public void Gossip_traffic_grows_with_the_fanout_and_the_nodes()
    {
        const string name = "gossip-by-fanout";

        AssertRises(name, "gossip messages", Cell(10, 1), Cell(10, 2), Cell(10, 3), Cell(20, 3));
        AssertRises(name, "gossip messages", Cell(10, 1), Cell(20, 1), Cell(20, 2), Cell(20, 3));

        static string Cell(int nodes, int fanout) => $"nodes = {{ count: {nodes} }}, fanout = {fanout}";
    }

    [Fact]
    [Explains("handoff-drain")]
    public void More_keys_leave_more_hints_which_a_slower_network_delivers_later()
    {
        const string name = "handoff-drain";

        AssertRises(name, "hints kept", "latency = 2ms, count = 20", "latency = 2ms, count = 2000");
        AssertRises(name, "hints gone after, ms", "latency = 2ms, count = 2000", "latency = 10ms, count = 2000");
        Assert.InRange(GetMetric(name, "hints gone after, ms", "latency = 2ms, count = 2000"), 1, 5_000);
    }

    [Fact]
    [Explains("throughput-by-nodes")]
    public void Throughput_grows_with_the_nodes_but_less_than_in_proportion()
    {
        const string name = "throughput-by-nodes";

        // Three nodes serve 150 requests per second, and each operation needs three requests.
        var ofThree = GetMetric(name, "operations a second", "nodes = { count: 3 }");
        Assert.InRange(ofThree, 45, 50);
        Assert.InRange(GetMetric(name, "operations a second", "nodes = { count: 50 }"), 500, ofThree * 50 / 3);
        AssertRises(name, "operations a second", [.. GetReport(name).Cells.Select(cell => cell.Title)]);
    }

    [Fact]
    [Explains("work-by-nodes")]
    public void The_work_per_operation_and_per_node_does_not_grow_with_the_cluster()
    {
        const string name = "work-by-nodes";

        // Each operation makes three round trips: to the coordinator and to each of two replicas.
        Assert.InRange(GetMetric(name, "messages an operation", "nodes = { count: 30 }"), 5.5, 6);
        Assert.InRange(GetMetric(name, "messages an operation", "nodes = { count: 300 }"), 5.9, 6);
        Assert.Equal(
            GetMetric(name, "background messages a node and second", "nodes = { count: 3 }"),
            GetMetric(name, "background messages a node and second", "nodes = { count: 300 }"), 0.3);
    }

    [Fact]
    [Explains("merkle-cost")]
    public void Frequent_comparisons_cost_messages_and_shorten_the_divergence()
    {
        const string name = "merkle-cost";

        Assert.All(["strategy = 1", "strategy = 3"], ring =>
        {
            AssertRises(name, "anti-entropy messages", $"{ring}, every = 3s", $"{ring}, every = 1s");
            AssertRises(name, "divergence, key seconds", $"{ring}, every = 1s", $"{ring}, every = 3s");
        });
    }

    [Fact]
    [Explains("latency-across-data-centers")]
    public void A_larger_write_quorum_waits_for_a_more_distant_data_center()
    {
        const string name = "latency-across-data-centers";

        Assert.InRange(GetMetric(name, "put p50, ms", "w = 1"), 0, 15);
        Assert.InRange(GetMetric(name, "put p50, ms", "w = 2"), 2 * 15, 2 * 40);
        Assert.InRange(GetMetric(name, "put p50, ms", "w = 3"), 2 * 40, 100);
    }

    [Fact]
    [Explains("two-failures-by-tokens")]
    public void Two_failures_fail_more_requests_with_many_tokens() => Assert.True(
        GetMetric("two-failures-by-tokens", "operations done", "tokens = 1")
        > GetMetric("two-failures-by-tokens", "operations done", "tokens = 150"));

    private static void AssertRises(string name, string metric, params string[] cells)
    {
        double[] values = [.. cells.Select(cell => GetMetric(name, metric, cell))];
        Assert.Equal(values.Distinct().Order(), values);
    }

    private static double GetMetric(string name, string metric, string cell) =>
        GetReport(name).Cells.Single(one => one.Title == cell).Find(metric)!.Value!.Value;

    private static ExperimentReport GetReport(string name) => ReportCache.GetOrAdd(name, _ => new Lazy<ExperimentReport>(() => RunWithFirstSeed(LoadScenario(name)))).Value;

    private static ExperimentReport RunWithFirstSeed(ScenarioFile file)
    {
        var experiment = new SweepExperiment(file with { Repeat = 1 });
        return experiment.Conclude(experiment.Parts.ToDictionary(part => part.Number, part => experiment.Run(part, TestContext.Current.CancellationToken)));
    }

    private static ScenarioFile LoadScenario(string name) => ScenarioReader.Require(File.ReadAllText(Path.Combine(ExperimentsDirectory, name + ".yaml")));
}
