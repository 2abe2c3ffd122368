using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Results;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests that the charts by node, and the words around them, point to the node that has a fault.</summary>
public sealed class FaultyNodeChartTests
{
    private const string Pause = "pause: { node: C }";

    private static readonly string[] Faults =
    [
        "crash: { node: C }", Pause, "slow: { node: C, times: 60 }", "disk: { node: C, slow: 150ms }",
        "disk: { node: C, full: true }", "partition: { groups: [[C], [A, B, D, E]] }",
    ];

    public static MatrixTheoryData<string, string, string> Cases { get; } =
        new(Faults, ["plain", "production"], ["sloppy: true", "w: 3, sloppy: false"]);

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_fault_of_one_node_is_blamed_on_that_node(string fault, string profile, string quorum)
    {
        var results = Run(fault, profile, quorum);
        var (row, shown) = (results.Reports[0], new ExperimentOutcome(results).NodeMetrics);
        var runs = row.Timeline.NodeRuns;

        Assert.Equal(runs.Any(NodeChartChoice.HasFailures) ? 1 : 0, shown.Length);
        Assert.True(shown.Length == 1 || quorum == "sloppy: true", "A strict quorum of three must fail requests.");
        Assert.All(shown, metric =>
        {
            Assert.StartsWith("C was ", NodeChartWording.Summarize(row, metric), StringComparison.Ordinal);
            var layouts = runs.Select(run => new NodeChartLayout(run, metric));
            Assert.All(layouts, layout => Assert.Equal("C", layout.Lanes[layout.FindPeak().Lane].Node));
        });
        Assert.All(
            NodeMetricCatalog.All.Where(NodeMetricCatalog.DescribesResponses),
            metric => Assert.All(NodeHotSpot.Find(runs, metric)?.Nodes ?? [], node => Assert.Equal("C", node)));
    }

    [Fact]
    public void A_slow_disk_that_fails_nothing_shows_in_the_response_time()
    {
        var results = Run("disk: { node: C, slow: 20ms }");

        Assert.Empty(new ExperimentOutcome(results).NodeMetrics);
        Assert.StartsWith(
            "C was the slowest replica in 3 of 3 runs",
            NodeChartWording.Summarize(results.Reports[0], NodeMetricCatalog.ReplicaResponseTime),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2000)]
    [InlineData(2030)]
    public void The_backlog_of_a_paused_node_counts_after_the_pause(int milliseconds)
    {
        var run = Run(Pause, duration: milliseconds, runs: 1, service: "10us").Reports[0].Timeline.NodeRuns[0];
        var (track, metric) = (run.Tracks[2], NodeMetricCatalog.ReplicaRequests);
        var resumed = (int)(run.Periods[1].Until / run.Width);

        Assert.Equal((RunPeriod.During, 0), (run.Periods[1].Period, run.ReadPeriods(track, metric)[1]));
        Assert.Equal(0, run.ReadIntervals(track.Intervals, metric)[resumed - 1]);
        Assert.True(run.ReadIntervals(track.Intervals, metric)[resumed] > run.ReadPeriods(track, metric)[0]);
    }

    [Fact]
    public void Two_runs_name_no_node() => Assert.StartsWith(
        "More seeds are needed",
        NodeChartWording.Summarize(Run(Pause, runs: 2).Reports[0], NodeMetricCatalog.FailedReplicaRequests),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("slow: { node: [B, C], times: 10 }", "B and C are 10× slower")]
    [InlineData("pause: { node: [B, C] }", "B and C pause")]
    [InlineData("disk: { node: C, slow: 1s }", "Slow disk on C")]
    [InlineData("disk: { node: C, full: true }", "Full disk on C")]
    public void A_label_names_the_fault_and_its_nodes(string fault, string expected) =>
        Assert.Equal(expected, FaultPhrases.Describe(Read(fault, "plain", "w: 2", 1000, 1, "1ms").Faults[0]));

    private static SweepResults Run(
        string fault, string profile = "production", string quorum = "sloppy: true", int duration = 2000, int runs = 3,
        string service = "1ms") =>
        SweepResults.Run(Read(fault, profile, quorum, duration, runs, service), TestContext.Current.CancellationToken);

    private static ScenarioFile Read(
        string fault, string profile, string quorum, int duration, int runs, string service) =>
        ScenarioReader.Require(string.Create(CultureInfo.InvariantCulture, $$"""
            dynamokv: 1
            name: faulty
            until: 4s
            settle: 1s
            repeat: {{runs}}
            cluster:
              profile: {{profile}}
              nodes: 5
              timeout: 300ms
              quorum: { {{quorum}} }
              disk: { latency: 1ms }
              service: { time: {{service}} }
            network: { latency: { dist: exponential, mean: 2ms } }
            workload: { clients: auto, rate: { open: 60/s }, keys: { count: 300, placement: per_seed } }
            faults: [{ id: x, at: 1s, for: {{duration}}ms, {{fault}} }]
            """));
}
