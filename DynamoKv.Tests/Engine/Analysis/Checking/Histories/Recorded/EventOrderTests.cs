using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

/// <summary>Tests that verdicts follow the order of events and what clients read, in a run and in its export.</summary>
public sealed class EventOrderTests
{
    // Requests queue up in the clients, so most operations start at the instant when another one ends.
    private const string BackToBack = """
        dynamokv: 1
        name: back-to-back
        until: 60ms
        settle: 100ms
        cluster: { nodes: 3, quorum: { r: 1, w: 1 }, coordinator: any_replica, versions: { mode: MODE } }
        network: { latency: 5ms, client: 1ms }
        workload: { clients: 2, rate: { open: 600/s }, keys: { count: 3 }, mix: { get: 0.5, put: 0.4, delete: 0.1 } }
        assert:
          - { id: linearizable, kind: linearizable }
          - { id: regular, kind: regular }
          - { id: stale_reads, kind: stale_reads }
          - { id: read_your_writes, kind: session, guarantee: read_your_writes }
          - { id: monotonic_reads, kind: session, guarantee: monotonic_reads }
          - { id: monotonic_writes, kind: session, guarantee: monotonic_writes }
          - { id: writes_follow_reads, kind: session, guarantee: writes_follow_reads }
          - { id: no_lost_acked_writes, kind: no_lost_acked_writes }
          - { id: no_resurrection, kind: no_resurrection }
          - { id: no_false_siblings, kind: no_false_siblings }
        """;

    public static TheoryData<string> Modes => ["dotted", "vector_clock", "last_write_wins"];

    [Fact]
    public void A_read_that_starts_when_a_write_ends_must_see_it()
    {
        var outcome = Run("""
            dynamokv: 1
            name: stale
            until: 2s
            cluster: { nodes: [A, B, C], quorum: { r: 1, w: 1 }, coordinator: any_replica }
            network: { latency: 50ms }
            workload:
              script:
                - { at: 1s, id: w1, client: ann, via: A, put: { key: x, value: v1 } }
                - { after: w1.ok, id: r1, client: ann, via: B, get: { key: x } }
            assert:
              - { id: stale_reads, kind: stale_reads }
              - { id: linearizable, kind: linearizable }
              - { id: regular, kind: regular }
              - { id: fresh, kind: fresh_probability, at: 0ms }
            """);

        Assert.Equal(4, outcome.Verdicts.Count(verdict => verdict.Outcome == VerdictOutcome.Fail));
    }

    [Fact]
    public void An_unanswered_write_on_a_fallback_coordinator_supersedes_what_that_node_had()
    {
        var outcome = Run("""
            dynamokv: 1
            name: fallback-coordinator
            until: 60s
            settle: 60s
            cluster: { coordinator: entry_node }
            network: { latency: 20ms }
            workload:
              script:
                - { at: 20s, id: r1, client: ann, via: A, get: { key: x } }
                - { at: 30s, id: w1, client: ann, via: A, put: { key: x, value: v1 } }
                - { at: 30020ms, id: w2, client: bob, via: A, put: { key: x, value: v2 } }
            faults:
              - { id: apart, at: 1s, for: 40s, partition: { groups: [["fallback(x, 1)", "fallback(x, 2)"], ["replica(x, 1)", "replica(x, 2)", "replica(x, 3)"]] } }
              - { id: crash, at: 30052ms, for: 1s, crash: { node: "fallback(x, 1)" } }
            assert: [ { id: no_lost_acked_writes, kind: no_lost_acked_writes } ]
            """);

        Assert.Equal(VerdictOutcome.Pass, Assert.Single(outcome.Verdicts).Outcome);
    }

    [Theory]
    [MemberData(nameof(Modes))]
    public void Spreading_simultaneous_events_changes_no_verdict(string mode) => Assert.All(RunSeeds(mode), outcome =>
    {
        var history = outcome.History;
        var spread = History.Of(history.Rows.Select(Spread), history.HasCausalContexts);
        HistoryChecker[] checkers =
        [
            new LinearizableRegister(), new RegularRegister(), new Staleness(), new FalseSiblings(),
            .. Enum.GetValues<SessionGuarantee>().Select(guarantee => new SessionChecker(guarantee)),
        ];

        Assert.Contains(history.Rows, row => history.Rows.Any(other => other.Returned == row.Invoked));
        Assert.Equal(
            checkers.Select(one => (one.Name, one.Check(spread).Outcome)),
            checkers.Select(one => (one.Name, one.Check(history).Outcome)));
    });

    [Theory]
    [MemberData(nameof(Modes))]
    public void A_run_agrees_with_the_check_of_its_export(string mode) => Assert.All(RunSeeds(mode), outcome =>
    {
        var export = RecordedHistoryHelpers.Parse(
            HistoryText.ToCsv(outcome.History), new RecordedHistoryOptions { AtRest = HistoryText.RestToCsv(outcome) });
        var decided = new RecordedJudge().Check(export)
            .Join(outcome.Verdicts, one => one.Kind, run => run.Id, (one, run) => (run.Id, Run: run.Outcome, one.Verdict.Outcome))
            .Where(one => one.Run != VerdictOutcome.Unknown && one.Outcome != VerdictOutcome.Unknown).ToList();

        Assert.NotEmpty(decided);
        Assert.DoesNotContain(decided, one => one.Run != one.Outcome);
    });

    // Each event gets its own microsecond, which is its number in the log.
    private static HistoryRow Spread(HistoryRow row) => row with
    {
        Invoked = Instant.After(TimeSpan.FromMicroseconds(row.TieBreak.StartNanoseconds)),
        Returned = row.Returned is null ? null : Instant.After(TimeSpan.FromMicroseconds(row.EndLine)),
        Intended = null,
        TieBreak = default,
    };

    private static IEnumerable<RunOutcome> RunSeeds(string mode) => Enumerable.Range(1, 25)
        .Select(seed => Run(BackToBack.Replace("MODE", mode, StringComparison.Ordinal), (ulong)seed));

    private static RunOutcome Run(string yaml, ulong seed = 42) => ScenarioRunner.RunToEnd(ScenarioReader.Require(yaml), seed);
}
