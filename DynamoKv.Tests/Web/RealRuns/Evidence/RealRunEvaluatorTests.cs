using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.RealRuns.Evidence;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Tests.RealRuns.Evidence;

/// <summary>Evaluates observations that are derived from simulated runs, whose true results are known.</summary>
public sealed class RealRunEvaluatorTests
{
    private static readonly string[] MessageMetrics =
    [
        "anti-entropy messages", "gossip messages", MetricCatalog.BackgroundMessageRate.Name,
        MetricCatalog.MessagesPerOperation.Name, MetricCatalog.LoadBalance.Name,
    ];

    private const string CrashScenario = """
        dynamokv: 1
        name: crash
        until: 3s
        settle: 3s
        cluster: { nodes: [A, B, C], hints: off, anti_entropy: { every: 1s } }
        workload:
          script:
            - { id: w1, at: 900ms, client: ann, via: A, put: { key: before, value: one } }
            - { id: w2, at: 1500ms, client: ann, via: A, put: { key: during, value: two } }
            - { id: r1, at: 2500ms, client: bob, via: B, get: { key: before } }
        faults:
          - { id: down, at: 1s, for: 1s, crash: { node: C } }
        assert:
          - { id: kept, kind: no_lost_acked_writes }
          - { id: equal, kind: converged, within: 3s }
          - { id: served, kind: availability }
          - { id: single, kind: siblings, max: 0, expect: fail }
          - { id: back, kind: recovered, after: down, within: 100ms }
          - { id: calm, kind: nobody_suspects, node: B }
          - { id: trees, kind: merkle_equal }
        """;

    private const string SetScenario = """
        dynamokv: 1
        name: sets
        until: 2s
        settle: 2s
        cluster: { nodes: [A, B, C], versions: { mode: last_write_wins } }
        network: { latency: 5ms }
        workload:
          clients: 4
          rate: { open: 50/s }
          keys: { count: 1 }
          mix: { put: 1 }
          put: { modify: add_to_set }
        assert:
          - { id: complete, kind: set_complete, expect: fail }
          - { id: adds, kind: availability, op: add }
        """;

    private static readonly NodeId A = new("A");
    private static readonly NodeId C = new("C");
    private static readonly Key Before = Key.Of("before");
    private static readonly RealRunObservations Crash = Simulate(CrashScenario).Observed;

    [Theory]
    [InlineData("a-coordinator-dies-before-it-answers")]
    [SlowData("a-value-expires-everywhere")]
    [SlowData("a-wiped-disk-does-not-count-on")]
    [SlowData("anti-entropy-alone")]
    [SlowData("buffered-writes-lose-the-unflushed")]
    [SlowData("delete-is-not-undone-by-a-replica-that-was-down")]
    [SlowData("figure-three")]
    [SlowData("gossip-spreads-a-join")]
    [SlowData("hinted-handoff")]
    [SlowData("last-write-wins-and-a-clock-that-lags")]
    [SlowData("partial-write-appears-later")]
    [SlowData("stale-read-under-partition")]
    public void Reaches_the_results_of_the_simulator_for_a_library_scenario(string name) =>
        AssertSameResults(SimulateLibraryScenario(name));

    [Theory]
    [InlineData(CrashScenario)]
    [SlowData(SetScenario)]
    public void Reaches_the_results_of_the_simulator_for_the_other_assertions(string scenario)
    {
        var simulated = Simulate(scenario);

        Assert.True(simulated.Outcome.IsAsExpected);
        AssertSameResults(simulated);
    }

    [Fact]
    public void Leaves_message_metrics_empty()
    {
        var metrics = RealRunEvaluator.Evaluate(Crash).Record.Metrics!.Values;

        Assert.Empty(metrics.Keys.Intersect(MessageMetrics));
        Assert.Contains(MetricCatalog.ConvergenceTime.Name, metrics.Keys);
    }

    [Fact]
    public void The_log_is_ordered_and_works_with_the_exports_and_the_replay()
    {
        var (outcome, record, nodes, log) = RealRunEvaluator.Evaluate(Crash);

        Assert.Equal(Enumerable.Range(1, log.Count), log.Select(entry => (int)entry.Number));
        Assert.Equal(log.Select(entry => entry.At).Order(), log.Select(entry => entry.At));
        Assert.All(log, entry => Assert.True(entry.Cause < entry.Number));
        Assert.Contains(log, entry => entry.What is WorldEvent.MessageSeen { What: SeenMessage.Copy });
        Assert.Equal(2, ClusterSnapshot.Before(nodes).Apply([.. log]).Nodes[C].Rows.Count);
        using var shiviz = new StringWriter(CultureInfo.InvariantCulture);
        ShivizLog.Write(log, shiviz);
        Assert.Matches(@"receives Copy from (\w)\n\w \{""\w"": \d+, .*""\1"": \d+", shiviz.ToString());
        Assert.NotEmpty(ReplayTimeline.FromLog(nodes, log, outcome).Frames);
        Assert.Equal(record.Hash, RunRecord.FromJsonLine(record.ToJsonLine())!.Hash);
        Assert.All(outcome.History.Rows, row => Assert.IsType<WorldEvent.ClientHeard>(log[(int)row.EndLine - 1].What));
    }

    [Fact]
    public void A_write_is_coordinated_before_it_is_replicated_even_if_the_timestamps_disagree()
    {
        var early = ChangeEvents(Crash, events => events.Select(one =>
            one.Event is TraceEvent.VersionsStored { Reason: StoreReason.Replicated }
                ? one with { At = one.At + TimeSpan.FromMilliseconds(-5) }
                : one));

        var first = RealRunEvaluator.Evaluate(early).Log
            .First(entry => entry.What is TraceEvent.Coordinating or TraceEvent.VersionsStored);

        Assert.IsType<TraceEvent.Coordinating>(first.What);
    }

    [Fact]
    public void The_log_omits_the_warm_up()
    {
        var (operation, key) = (new OperationId(A, 999), WarmUpKeys.Create(1));
        MemberTraceEvent[] warmUp =
        [
            new(A, new Instant(-9), new TraceEvent.PeerSuspected(new NodeId("B"))),
            new(A, new Instant(-5), new TraceEvent.Coordinating(operation, OperationKind.Put, key, [A], 1)),
            new(A, Instant.Zero, new TraceEvent.AnswerCounted(operation, A, IsSuccess: true, 1, 1)),
            new(A, Instant.Zero, new TraceEvent.RowRemoved(key, RemoveReason.Reaped)),
        ];

        var result = RealRunEvaluator.Evaluate(ChangeNode(Crash, A, a => a with { Events = [.. warmUp, .. a.Events] }));

        Assert.Equal(RealRunEvaluator.Evaluate(Crash).Record.Hash, result.Record.Hash);
    }

    [Fact]
    public void The_history_has_what_the_client_saw_even_if_the_node_traced_something_else()
    {
        var emptied = Crash.Attempts.Select(attempt => attempt.Request is ClientRequest.Get
            ? attempt with { Response = attempt.Response! with { Versions = [], Context = null } }
            : attempt);

        var figures = RealRunEvaluator.Evaluate(Crash with { Attempts = [.. emptied] }).Record.Figures;

        Assert.Equal((1, 1), (figures.Reads, figures.Stale));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_write_without_a_response_gets_its_dot_from_the_traces(bool isCoordinatorTraced)
    {
        var write = Crash.Attempts[0];
        var unanswered = write with { Response = null, Returned = null, Outcome = ClientOutcome.Unknown };
        var run = ChangeEvents(Crash with { Attempts = [unanswered, .. Crash.Attempts.Skip(1)] }, events => events
            .Where(one => isCoordinatorTraced
                || one.Event is not TraceEvent.VersionsStored { Reason: StoreReason.Coordinated }));

        var row = RealRunEvaluator.Evaluate(run).Outcome.History.Rows.First();

        Assert.Equal(HistoryOutcome.Info, row.Outcome);
        Assert.Equal(write.Response!.Written, row.Written!.Value.Dot);
        Assert.Equal(write.Response.Operation.ToString(), row.Operation);
    }

    [Fact]
    public void The_final_disk_supplies_a_commit_that_a_killed_node_did_not_trace()
    {
        var result = RealRunEvaluator.Evaluate(ChangeNode(Crash, C, node => WithoutStores(node, Before)));

        Assert.Equal(VerdictOutcome.Pass, Find(result, "equal").Outcome);
        Assert.Contains(result.Log, entry => entry.What is WorldEvent.KeyShown shown && shown.Key == Before);
    }

    [Fact]
    public void Convergence_is_unknown_if_a_trace_does_not_match_the_disk()
    {
        var result = RealRunEvaluator.Evaluate(ChangeNode(Crash, A, node => WithoutStores(node, Before)));

        Assert.Equal(["equal"], FindUnknown(result));
        Assert.Contains("node A is missing a change to 'before'", Find(result, "equal").Sentence);
        Assert.DoesNotContain(MetricCatalog.ConvergenceTime.Name, result.Record.Metrics!.Values.Keys);
        Assert.Empty(result.Record.Metrics.Unreached);
    }

    [Fact]
    public void A_truncated_trace_leaves_only_the_verdicts_that_need_no_trace()
    {
        var result = RealRunEvaluator.Evaluate(
            ChangeNode(Crash, A, node => node with { Events = [node.Events[0]], TraceProblem = "Too long." }));

        Assert.Equal(["kept", "equal", "calm"], FindUnknown(result));
        Assert.EndsWith("Too long.", Find(result, "calm").Sentence);
        Assert.Single(result.Log, entry => entry.What is WorldEvent.TraceMissing);
        Assert.Equal(3, result.Record.Figures.Done);
    }

    [Fact]
    public void An_unreadable_disk_makes_the_verdicts_on_stored_data_unknown()
    {
        var result = RealRunEvaluator.Evaluate(
            ChangeNode(Crash, A, node => node with { Disk = null, DiskProblem = "Damaged." }));

        Assert.Equal(["kept", "equal", "trees"], FindUnknown(result));
    }

    [Fact]
    public void A_write_that_is_on_no_disk_is_lost_whatever_the_traces_say()
    {
        var wiped = Crash.Nodes.Select(node =>
            node with { Disk = node.Disk! with { Data = new DiskState(node.Id, [], []) } });

        var result = RealRunEvaluator.Evaluate(Crash with { Nodes = [.. wiped] });

        Assert.Equal(VerdictOutcome.Fail, Find(result, "kept").Outcome);
    }

    [Fact]
    public void Merkle_roots_differ_if_one_disk_lacks_a_row()
    {
        var run = ChangeNode(Crash, C, node => node with
        {
            Disk = node.Disk! with { Data = new DiskState(C, [node.Disk.Data.Rows[0]], []) },
        });

        Assert.Equal(VerdictOutcome.Fail, Find(RealRunEvaluator.Evaluate(run), "trees").Outcome);
    }

    [Fact]
    public void An_interrupted_run_keeps_its_counterexamples_and_passes_nothing()
    {
        var result = RealRunEvaluator.Evaluate(Crash with { End = new Instant(2_600_000), InterruptedBecause = "No." });

        Assert.Equal(["kept", "equal", "served", "back", "calm", "trees"], FindUnknown(result));
        Assert.Equal(VerdictOutcome.Fail, Find(result, "single").Outcome);
        Assert.Equal(("No.", null), (result.Record.StoppedBecause, result.Record.AsExpected));
    }

    [Fact]
    public void A_run_that_was_interrupted_before_it_started_has_only_unknown_verdicts()
    {
        var result = RealRunEvaluator.Evaluate(
            Crash with { End = Instant.Zero, Nodes = [], Attempts = [], Faults = [], InterruptedBecause = "No." });

        Assert.Equal(Crash.File.Assertions.Select(assertion => assertion.Id), FindUnknown(result));
    }

    [Fact]
    public void Recovery_is_measured_from_the_time_at_which_the_fault_really_ended()
    {
        var late = Crash.Faults.Select(fault => fault with { At = fault.At + TimeSpan.FromSeconds(1) });

        var result = RealRunEvaluator.Evaluate(Crash with { Faults = [.. late] });

        Assert.Equal(["back"], FindUnknown(result)); // The only read after the planned end is now too early.
    }

    [Fact]
    public void A_node_is_down_until_its_new_process_has_started()
    {
        var slow = Crash.Faults.Select(fault => fault.Events[0] is { What: WorldEvent.NodeRestarted } restart
            ? fault with { At = new Instant(2_100_000), Events = [restart with { At = new Instant(1_500_000) }] }
            : fault);

        var log = RealRunEvaluator.Evaluate(Crash with { Faults = [.. slow] }).Log;

        var restarted = Assert.Single(log, entry => entry.What is WorldEvent.NodeRestarted);
        var started = log.Last(entry => entry.What is TraceEvent.Started);
        Assert.Equal(started.At, restarted.At);
        Assert.True(restarted.Number < started.Number);
    }

    [Fact]
    public void Convergence_does_not_fail_before_its_time_limit_has_passed()
    {
        var diverged = Simulate(CrashScenario.Replace("anti_entropy: { every: 1s }", "anti_entropy: off")).Observed;
        var early = diverged with { End = new Instant(4_000_000) };

        Assert.Equal(VerdictOutcome.Fail, Find(RealRunEvaluator.Evaluate(diverged), "equal").Outcome);
        Assert.Equal(VerdictOutcome.Unknown, Find(RealRunEvaluator.Evaluate(early), "equal").Outcome);
    }

    [Fact]
    public void Convergence_does_not_fail_because_of_a_commit_that_may_be_untraced()
    {
        var overwritten = Simulate(CrashScenario
            .Replace("at: 1500ms", "at: 2900ms").Replace("key: during", "key: before")
            .Replace("converged, within: 3s", "converged, within: 500ms")).Observed;
        var untraced = ChangeNode(overwritten, C, node => node with
        {
            Events = [.. node.Events
                .Where(one => one.Event is not TraceEvent.VersionsStored || one.At.Microseconds > 1e6)],
        });

        Assert.Equal(VerdictOutcome.Pass, Find(RealRunEvaluator.Evaluate(overwritten), "equal").Outcome);
        Assert.Contains("without tracing it", Find(RealRunEvaluator.Evaluate(untraced), "equal").Sentence);
    }

    [Fact]
    public void Names_the_membership_change_that_the_traces_do_not_show_as_finished()
    {
        var observed = SimulatedObservations.Of(ScenarioReader.Require("""
            dynamokv: 1
            name: changes
            until: 3s
            settle: 0s
            cluster: { nodes: 4, ring: { tokens: 4 }, gossip: { every: 100ms } }
            faults:
              - { id: out, at: 100ms, leave: { node: D } }
              - { id: in, at: 100ms, join: { node: E, tokens: 4 } }
              - { id: back, at: 2999ms, join: { node: D, tokens: 4 } }
            """)).Observed;

        Assert.Equal(
            "Node D did not join (fault 'back'), because the change had not finished when the run ended.",
            RealRunEvaluator.Evaluate(observed).Outcome.SkippedStepsWarning);
    }

    private static void AssertSameResults(SimulatedObservations simulated)
    {
        var (outcome, record, _, _) = RealRunEvaluator.Evaluate(simulated.Observed);

        Assert.Equal(simulated.Outcome.Verdicts.Select(Summarize), outcome.Verdicts.Select(Summarize));
        Assert.Equal(RunMetrics.Of(simulated.Outcome.History), record.Figures);
        Assert.Equal(simulated.Outcome.SkippedStepsWarning, outcome.SkippedStepsWarning);
        Assert.Equal(
            simulated.Metrics.Figures.Where(metric => !MessageMetrics.Contains(metric.Key)),
            record.Metrics!.Values.AsEnumerable());

        static (string, VerdictOutcome, double?) Summarize(AssertionVerdict verdict) =>
            (verdict.Id, verdict.Outcome, verdict.Measured!.Value);
    }

    private static SimulatedObservations Simulate(string scenario) =>
        SimulatedObservations.Of(SweepCells.Of(ScenarioReader.Require(scenario)).First().File);

    private static SimulatedObservations SimulateLibraryScenario(string name) =>
        Simulate(File.ReadAllText(Repository.GetPath($"scenarios/{name}.yaml")));

    private static AssertionVerdict Find(RealRunResult result, string id) =>
        result.Outcome.Verdicts.Single(verdict => verdict.Id == id);

    private static IEnumerable<string> FindUnknown(RealRunResult result) =>
        result.Outcome.Verdicts.Where(verdict => verdict.Outcome == VerdictOutcome.Unknown).Select(one => one.Id);

    private static ObservedNode WithoutStores(ObservedNode node, Key key) => node with
    {
        Events = [.. node.Events.Where(one => (one.Event as TraceEvent.VersionsStored)?.Key != key)],
    };

    private static RealRunObservations ChangeNode(
        RealRunObservations run, NodeId id, Func<ObservedNode, ObservedNode> change) =>
        run with { Nodes = [.. run.Nodes.Select(node => node.Id == id ? change(node) : node)] };

    private static RealRunObservations ChangeEvents(
        RealRunObservations run, Func<IEnumerable<MemberTraceEvent>, IEnumerable<MemberTraceEvent>> change) =>
        run with { Nodes = [.. run.Nodes.Select(node => node with { Events = [.. change(node.Events)] })] };
}
