using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Experiments.Timelines.ByNode;

/// <summary>Compares the values by node with counts from the event log, and with queueing theory.</summary>
public sealed class NodeRecorderTests
{
    private const string Load = """
        dynamokv: 1
        name: nodes
        until: 3s
        settle: 1s
        network: { latency: { dist: exponential, mean: 2ms } }
        workload: { clients: auto, rate: { open: 100/s }, keys: { count: 30 }, put: { context: none } }

        """;

    private const string Crash = "faults: [{ id: out, at: 1s, for: 1s, crash: { node: C } }]\n";

    private const string Isolation = """
        cluster: { quorum: { n: 3, r: 2, w: 2, sloppy: false }, timeout: 100ms }
        faults: [{ id: split, at: 1s, for: 1s, partition: { groups: [[B], [A, C, D, E]] } }]
        """;

    [Theory]
    [InlineData(Isolation)]
    [InlineData(Crash + "cluster: { profile: production }")]
    public void Served_requests_equal_those_in_the_log(string setup)
    {
        var (run, log) = Run(Load + setup);
        var sent = log.Select(entry => entry.What).OfType<WorldEvent.MessageSent>()
            .ToDictionary(one => one.Number, one => one.Message);

        AssertRate(NodeMetricCatalog.CoordinatedRequests, entry => entry.What is TraceEvent.Coordinating ? 1 : 0);
        AssertRate(NodeMetricCatalog.ReplicaRequests, entry => entry.What switch
        {
            TraceEvent.AnswerCounted counted when counted.Replica == entry.Node => 1,
            WorldEvent.MessageDelivered one when sent[one.Number] is Message.ReplicaGet or Message.ReplicaPut => 1,
            WorldEvent.MessageDelivered one when sent[one.Number] is Message.BulkPut bulk => bulk.Rows.Length,
            _ => 0,
        });

        // Each period lasts one second, so its rate equals its count.
        void AssertRate(MetricDefinition metric, Func<LogEntry, int> count) => Assert.All(run.Tracks, track =>
        {
            var own = log.Where(entry => entry.Node?.Value == track.Node).ToList();
            var hasCrashed = own.Exists(entry => entry.What is WorldEvent.NodeCrashed);
            var expected = run.Periods.Select(period => hasCrashed && period.Period == RunPeriod.During
                ? (double?)null
                : own.Where(entry => entry.At.Microseconds >= period.From)
                    .Where(entry => entry.At.Microseconds < period.Until).Sum(count));
            Assert.Equal(expected, run.ReadPeriods(track, metric));
        });
    }

    [Fact]
    public void Failed_requests_count_at_the_node_that_the_client_asked_first()
    {
        var retrying = Load.Replace(
            "clients: auto", "clients: auto, retry: { max: 1, timeout: 50ms }", StringComparison.Ordinal);
        var (run, log) = Run(retrying + Isolation.Replace("[[B], [A, C,", "[[A, B], [C,", StringComparison.Ordinal));
        var events = log.Select(entry => entry.What).ToList();
        var done = events.OfType<WorldEvent.ClientHeard>().Where(heard => heard.Outcome == ClientOutcome.Done)
            .Select(heard => (heard.Client, heard.Intent)).ToHashSet();
        var attempts = events.OfType<WorldEvent.ClientAsked>().ToList();
        var first = attempts.DistinctBy(asked => (asked.Client, asked.Intent))
            .Where(asked => asked.Intended.Microseconds is >= 1_000_000 and < 2_000_000)
            .ToLookup(asked => asked.Operation.Entry.Value, asked => done.Contains((asked.Client, asked.Intent)));

        Assert.Contains(attempts, asked => asked.Attempt > 1);
        Assert.Contains(false, first.SelectMany(results => results));
        Assert.All(run.Tracks, track => Assert.Equal(
            first[track.Node].Average(isDone => isDone ? 0.0 : 1.0),
            run.ReadPeriods(track, NodeMetricCatalog.FailedRequests)[1]!.Value, tolerance: 1e-4));
    }

    [Fact]
    public void Hints_equal_those_that_the_log_shows_as_kept()
    {
        const int Interval = 18;
        var (run, log) = Run(Load + Crash);
        var kept = log.Where(entry => entry.At.Microseconds <= run.GetGrid().GetEnd(Interval))
            .Where(entry => entry.What is TraceEvent.HintKept { Target.Value: "C" })
            .ToLookup(entry => entry.Node?.Value, entry => ((TraceEvent.HintKept)entry.What).Key);

        Assert.NotEmpty(kept);
        Assert.All(run.Tracks.Where(track => track.Node != "C"), track => Assert.Equal(
            (double?)kept[track.Node].Distinct().Count(),
            run.ReadIntervals(track.Intervals, NodeMetricCatalog.Hints)[Interval]));
    }

    [Fact]
    public void One_queue_has_the_utilization_and_the_length_of_an_M_D_1_queue()
    {
        const double Utilization = 100 * 0.005;
        var (run, _) = Run("""
            dynamokv: 1
            name: queue
            until: 60s
            settle: 1s
            cluster: { nodes: 1, quorum: { n: 1, r: 1, w: 1, sloppy: false }, service: { time: 5ms } }
            workload: { clients: auto, rate: { open: 100/s }, mix: { get: 1 } }
            """);

        // Both tolerances are about four standard errors of 6,000 requests.
        Assert.Equal(Utilization, Read(NodeMetricCatalog.TimeBusy), tolerance: 0.03);
        Assert.Equal(
            Utilization * Utilization / (2 * (1 - Utilization)), Read(NodeMetricCatalog.QueueLength), tolerance: 0.07);

        double Read(MetricDefinition metric) => run.ReadPeriods(run.Tracks[0], metric)[0]!.Value;
    }

    [Fact]
    public void A_node_that_is_down_has_no_time_busy()
    {
        var (run, _) = Run(Load + Crash + "cluster: { service: { time: 1ms } }");

        var busy = run.ReadIntervals(run.Tracks[2].Intervals, NodeMetricCatalog.TimeBusy);
        Assert.Equal(Enumerable.Range(10, 10), busy.Index().Where(one => one.Item is null).Select(one => one.Index));
    }

    [Fact]
    public void Nodes_with_unlimited_capacity_have_no_queue()
    {
        var (run, _) = Run(Load);

        Assert.Equal(
            [NodeMetricCatalog.TimeBusy, NodeMetricCatalog.QueueLength],
            NodeMetricCatalog.All.Where(metric => !run.Has(metric)));
    }

    [Theory]
    [InlineData("for: 1s, crash: { node: C }", "C Down 1-2")]
    [InlineData("for: 1s, pause: { node: D }", "D Fault 1-2")]
    [InlineData("slow: { node: A, by: 1ms }", "A Fault 1-3")]
    [InlineData("for: 1s, partition: { groups: [[A, C, D], [B, E]] }", "B Fault 1-2, E Fault 1-2")]
    [InlineData("join: { node: F }", "F Absent 0-1")]
    public void A_fault_belongs_to_its_nodes(string fault, string expected)
    {
        var (run, _) = Run($"{Load}faults: [{{ id: x, at: 1s, {fault} }}]");

        var spans = run.Tracks.SelectMany(track => track.Spans ?? [], (track, span) => FormattableString.Invariant(
            $"{track.Node} {span.Kind} {span.From / 1e6}-{span.Until / 1e6}"));
        Assert.Equal(expected, string.Join(", ", spans));
    }

    [Fact]
    public void The_table_has_the_periods_of_every_seed_and_the_intervals_of_the_first_ten()
    {
        var text = Load.Replace("100/s", "5/s", StringComparison.Ordinal) + "seed: 1\nrepeat: 11";

        var rows = NodesCsv.Format([("nodes", TimelineTests.Run(text).Cells)]).TrimEnd('\n').Split('\n');

        Assert.Equal(
            "scenario,seed,node,period,from_s,until_s,replica_requests_a_second,coordinated_requests_a_second,"
            + "failed_requests_share,hints,time_busy_share,queue_length,"
            + "failed_replica_requests_share,replica_response_ms",
            rows[0]);
        Assert.Equal(
            [.. Enumerable.Repeat(5 * (1 + 30), 10), 5],
            rows.Skip(1).CountBy(row => row.Split(',')[1]).Select(seed => seed.Value));
    }

    private static (NodeTimeline Run, List<LogEntry> Log) Run(string text)
    {
        using var runner = ScenarioRunner.CreateMeasured(ScenarioReader.Require(text), seed: 1);
        var metrics = SweepCellRunner.Run(runner, onAdvanced: null, TestContext.Current.CancellationToken).Metrics;
        return (SweepRun.FromLine(metrics.ToLine()).Timeline!.ByNode!, [.. runner.Run.Log]);
    }
}
