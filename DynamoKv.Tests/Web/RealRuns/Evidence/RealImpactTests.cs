using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.RealRuns.Evidence;

namespace DynamoKv.Tests.RealRuns.Evidence;

/// <summary>Measures the impact in observations that are derived from a simulated run, whose impact is known.</summary>
public sealed class RealImpactTests
{
    private static readonly SimulatedObservations Simulated = SimulatedObservations.Of(ScenarioReader.Require("""
        dynamokv: 1
        name: cut-off
        until: 3s
        settle: 2s
        cluster:
          profile: production
          nodes: [A, B, C]
          ring: { tokens: 4 }
          quorum: { n: 3, r: 2, w: 2, sloppy: false }
          timeout: 200ms
          anti_entropy: { every: 500ms }
        workload: { clients: 4, rate: { open: 40/s }, keys: { count: 4 } }
        faults: [ { id: cut, at: 1s, for: 1s, partition: { groups: [[A], [B, C]] } } ]
        """));

    private static readonly RunMetricsRecord Real = RealRunEvaluator.Evaluate(Simulated.Observed).Record.Metrics!;

    [Fact]
    public void Complete_evidence_gives_the_harm_and_the_causes_of_the_simulation()
    {
        var (expected, actual) = (Simulated.Metrics.Impact!, Real.Impact!);

        Assert.Contains(expected.PlannedPeriods!, period => period.Slice.WriteRequests.Failed > 0);
        Assert.Equal(expected.PlannedPeriods!.Select(Summarize), actual.PlannedPeriods!.Select(Summarize));
        Assert.Equal((expected.LostWrites, expected.InSyncAfter), (actual.LostWrites, actual.InSyncAfter));

        static (PeriodId, RequestCounts, RequestCounts, int) Summarize(PeriodSlice period) =>
            (period.Id, period.Slice.WriteRequests, period.Slice.ReadRequests, period.Slice.StaleReads);
    }

    [Fact]
    public void Refusals_that_were_not_retried_get_a_warning()
    {
        var observed = SimulatedObservations.Of(ScenarioReader.Require("""
            dynamokv: 1
            name: refused
            until: 10s
            settle: 2s
            cluster: { profile: production, quorum: { sloppy: false } }
            workload: { clients: auto, rate: { open: 20/s }, retry: { max: 3 } }
            faults: [ { id: out, at: 1s, for: 9s, partition: { shape: isolate, node: E } } ]
            """)).Observed;

        Assert.Contains(ModelWarnings.UnretriedRefusals, RealRunEvaluator.Evaluate(observed).Record.Metrics!.Warnings!);
    }

    [Fact]
    public void The_observable_metrics_by_node_have_the_values_of_the_simulation()
    {
        var (expected, actual) = (Simulated.Metrics.Timeline!.ByNode!, Real.Timeline!.ByNode!);
        MetricDefinition[] observable =
            [NodeMetricCatalog.CoordinatedRequests, NodeMetricCatalog.FailedRequests, NodeMetricCatalog.Hints];

        Assert.Equal(observable, NodeMetricCatalog.All.Where(actual.Has));
        Assert.All(observable, metric => Assert.Equal(
            expected.Tracks.SelectMany(track => expected.ReadPeriods(track, metric)),
            actual.Tracks.SelectMany(track => actual.ReadPeriods(track, metric))));
    }

    [Fact]
    public void A_truncated_trace_makes_losses_stale_reads_and_recovery_unknown() => Assert.Equal(
        [Harm.LostWrites, Harm.StaleReads, Harm.Recovery],
        FindUnknown(Evaluate(node => node with { TraceProblem = "Too long." })));

    [Fact]
    public void An_unreadable_disk_makes_losses_and_recovery_unknown() => Assert.Equal(
        [Harm.LostWrites, Harm.Recovery],
        FindUnknown(Evaluate(node => node with { Disk = null, DiskProblem = "Damaged." })));

    [Fact]
    public void A_truncated_trace_leaves_only_the_failed_requests_by_node()
    {
        var byNode = Evaluate(node => node with { TraceProblem = "Too long." }).Metrics!.Timeline!.ByNode!;

        Assert.Equal([NodeMetricCatalog.FailedRequests], NodeMetricCatalog.All.Where(byNode.Has));
    }

    private static RunRecord Evaluate(Func<ObservedNode, ObservedNode> changeFirstNode)
    {
        var nodes = Simulated.Observed.Nodes;
        var observed = Simulated.Observed with { Nodes = nodes.SetItem(0, changeFirstNode(nodes[0])) };
        return RealRunEvaluator.Evaluate(observed).Record;
    }

    // The record passes through its file format, as it does in a resumed or merged folder.
    private static IEnumerable<Harm> FindUnknown(RunRecord record)
    {
        var stored = record with
        {
            Real = new RealRunRecord(1, 0, 2, 0.3),
            Simulation = new SimulatedImpact(Simulated.Metrics.Impact!, Simulated.Metrics.Timeline!),
        };
        var pool = new PairedImpactPool();
        pool.Add(RunRecord.FromJsonLine(stored.ToJsonLine())!);
        var real = pool.Estimate(new SweepCell([], Simulated.Observed.File))[1].Impact!;
        return ImpactColumns.All.Where(harm => new ImpactCell(real, harm).Lines[0].Text == "unknown");
    }
}
