using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Tests.Scenarios.Running;

/// <summary>Checks the recovery, baseline and suspicion assertions against independently computed results.</summary>
public sealed class ServiceAssertionTests
{
    private const string ScenarioTemplate = """
        dynamokv: 1
        name: rough
        until: 12s
        settle: 3s
        cluster: { service: { time: 2ms } }
        network: { latency: 2ms }
        workload:
          clients: 40
          rate: { open: 90/s }
          keys: { count: 30 }
          retry: { max: 1, timeout: 250ms }
        faults:
          - { id: slow, at: 3s, for: 2s, slow: { node: all, by: 15ms } }
          - { id: down, at: 8s, for: 1s, crash: { node: B } }
        assert: [ ASSERT ]
        """;

    [Theory]
    [InlineData("slow", 0, 5_000)]
    [SlowData("slow", 1_000, 5_000)]
    [SlowData("down", 0, 9_000)]
    [SlowData("", 0, 9_000)]
    public void Recovery_assertion_passes_only_if_latency_recovers_after_the_fault(string fault, int within, int end)
    {
        int[] bounds = [8, 12, 20, 60, 300, 1_000];
        var after = fault.Length == 0 ? "" : $", after: {fault}";
        using var runner =
            RunWithAssertions(
                [.. bounds.SelectMany(
                    max =>
                        new[] { 50, 90, 99, 100 }.Select(
                            p => $"kind: recovered, within: {within}ms, max: {max}ms, p: {p}{after}"))]);
        var latencies = GetLatencies(runner, end + within, int.MaxValue);

        var verdicts = runner.Evaluate().Verdicts;
        var expected = bounds.SelectMany(max => new[] { 50, 90, 99, 100 }.Select(p => latencies.Count(wait => wait <= max) * 100 >= p * latencies.Length)).ToArray();

        Assert.Equal(expected, verdicts.Select(verdict => verdict.Outcome == VerdictOutcome.Pass));
        Assert.Contains(true, expected);
        Assert.Contains(false, expected);
        Assert.All(verdicts.Where(verdict => verdict.Outcome == VerdictOutcome.Fail), verdict => Assert.NotEmpty(verdict.Lines));
    }

    [Theory]
    [InlineData("availability", "[3s, 5s]", 3_000, 5_000)]
    [SlowData("latency, p: 90", "[3s, 5s]", 3_000, 5_000)]
    [SlowData("latency, p: 90", "[6s, 8s]", 6_000, 8_000)]
    [SlowData("availability", "[8s, 9s]", 8_000, 9_000)]
    public void Baseline_assertion_compares_availability_and_latency(string metric, string window, int from, int to)
    {
        double[] tolerances = [0, 0.01, 0.05, 0.2, 1];
        using var runner =
            RunWithAssertions(
                [.. tolerances.Select(
                    by =>
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"kind: no_worse, figure: {metric}, window: {window}, than: [0s, 3s], by: {by}"))]);
        var (now, before) = (GetLatencies(runner, from, to), GetLatencies(runner, 0, 3_000));

        var expected = tolerances.Select(by => metric == "availability"
            ? GetSuccessRate(now) >= GetSuccessRate(before) - by
            : GetP90Latency(now) <= GetP90Latency(before) * (1 + by));

        Assert.Equal(expected, runner.Evaluate().Verdicts.Select(verdict => verdict.Outcome == VerdictOutcome.Pass));
    }

    [Fact]
    public void Baseline_assertion_compares_the_stale_read_rate()
    {
        double[] tolerances = [0, 0.01, 0.03, 0.1, 0.3, 1];
        using var runner = RunWithAssertions(
            [.. tolerances.Select(by => string.Create(CultureInfo.InvariantCulture, $"kind: no_worse, figure: stale_reads, window: [9s, 12s], than: [0s, 3s], by: {by}"))],
            "cluster: { quorum: { n: 3, r: 1, w: 1, sloppy: false }, hints: off, anti_entropy: off, read_repair: off,");
        var outcome = runner.Evaluate();
        var reads = outcome.History.Rows.Where(row => row is { Kind: HistoryKind.Read, IsOk: true }).ToArray();
        double GetStaleReadRate(int from, int to) => reads.Where(read => read.Invoked.SinceStart.TotalSeconds >= from && read.Invoked.SinceStart.TotalSeconds < to)
            .Average(read => IsStale(read, outcome.History.Rows) ? 1.0 : 0);

        Assert.Equal(tolerances.Select(by => GetStaleReadRate(9, 12) <= GetStaleReadRate(0, 3) + by), outcome.Verdicts.Select(verdict => verdict.Outcome == VerdictOutcome.Pass));
        Assert.Contains(outcome.Verdicts, verdict => verdict.Outcome == VerdictOutcome.Fail);
    }

    [Slow]
    [Fact]
    public void Suspicion_assertion_fails_while_a_peer_suspects_the_node()
    {
        string[] nodes = ["A", "B", "C"];
        using var runner =
            RunWithAssertions(
                [.. nodes.SelectMany(
                    node =>
                        Enumerable.Range(0, 14)
                            .Select(
                                second =>
                                    $"kind: nobody_suspects, node: {node}, window: [{second}s, {second + 1}s]"))]);

        var expected = nodes.SelectMany(node => Enumerable.Range(0, 14).Select(second => !IsSuspected(runner, new NodeId(node), second))).ToArray();

        Assert.Equal(expected, runner.Evaluate().Verdicts.Select(verdict => verdict.Outcome == VerdictOutcome.Pass));
        Assert.Contains(false, expected);
    }

    [Theory]
    [InlineData("kind: recovered, within: 60s", "No operations", "60000.0 ms after the last fault")]
    [SlowData("kind: no_worse, window: [1s, 2s], than: [90s, 99s]", "baseline window", "no matching operations")]
    [SlowData("kind: no_worse, figure: stale_reads, window: [90s, 99s], than: [0s, 3s]", "No read", "window")]
    [SlowData("kind: nobody_suspects, node: B, window: [90s, 99s]", "No messages", "to B ", "window")]
    public void Verdict_is_unknown_when_the_window_has_no_data(string assertion, params string[] parts)
    {
        using var runner = RunWithAssertions([assertion, $"{assertion}, expect: fail"]);

        var verdicts = runner.Evaluate().Verdicts;

        Assert.All(verdicts, verdict => Assert.Equal(VerdictOutcome.Unknown, verdict.Outcome));
        Assert.All(verdicts, verdict => MessageAssert.ContainsInOrder(verdict.Sentence, parts));
    }

    [Theory]
    [InlineData("kind: recovered, after: slwo", "assert: a0:", "fault 'slwo'", "Did you mean 'slow'?")]
    [InlineData("kind: nobody_suspects, node: Z", "assert: a0:", "node 'Z'")]
    [InlineData("kind: no_worse, window: [1s, 5s], than: [4s, 9s]", "assert: a0:", "overlap")]
    public void Rejects_an_unknown_fault_an_unknown_node_or_overlapping_windows(string assertion, params string[] parts) =>
        MessageAssert.ContainsInOrder(SampleScenarios.GetParseErrors(BuildScenarioText([assertion])), parts);

    private static string BuildScenarioText(string[] assertions) =>
        ScenarioTemplate.Replace("ASSERT", string.Join(", ", assertions.Select((one, index) => $"{{ id: a{index}, {one} }}")), StringComparison.Ordinal);

    private static ScenarioRunner RunWithAssertions(string[] assertions, string cluster = "cluster: {")
    {
        var runner = new ScenarioRunner(SampleScenarios.Parse(BuildScenarioText(assertions).Replace("cluster: {", cluster, StringComparison.Ordinal)), 3, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        return runner;
    }

    // Returns the latency in milliseconds of each operation scheduled in the window. An operation that never succeeded
    // has infinite latency.
    private static double[] GetLatencies(ScenarioRunner runner, int from, int to) =>
        [.. runner.Run.ClientRecords.GroupBy(record => record.Intent)
            .Where(all => all.First().Intended.SinceStart.TotalMilliseconds is var at && at >= from && at < to)
            .Select(GetLatency)];

    private static double GetLatency(IEnumerable<ClientRecord> attempts)
    {
        foreach (var attempt in attempts)
        {
            if (attempt.Outcome == ClientOutcome.Done)
            {
                return (attempt.Returned!.Value - attempt.Intended).TotalMilliseconds;
            }
        }

        return double.PositiveInfinity;
    }

    // A read is stale if it misses a newer write that completed before the read began. A write is newer if it began
    // after every returned write had completed.
    private static bool IsStale(HistoryRow read, IReadOnlyCollection<HistoryRow> rows)
    {
        var writes = rows.Where(row => row.Key == read.Key && row.Kind == HistoryKind.Write).ToArray();
        var observed = writes.Where(write => read.Seen.Any(value => value.Dot == write.Written?.Dot)).ToArray();
        return writes.Any(write => write.IsOk && write.Returned < read.Invoked && observed.All(one => one.IsOk && one.Returned < write.Invoked));
    }

    private static double GetSuccessRate(double[] latencies) => (double)latencies.Count(double.IsFinite) / latencies.Length;

    private static double GetP90Latency(double[] latencies)
    {
        var done = latencies.Where(double.IsFinite).ToArray();
        return done.Where(wait => done.Count(other => other <= wait) >= 0.9 * done.Length).Min();
    }

    // Returns true if the log shows that any peer suspected the node during the given second.
    private static bool IsSuspected(ScenarioRunner runner, NodeId node, int second)
    {
        var (from, until) = (Instant.After(TimeSpan.FromSeconds(second)), Instant.After(TimeSpan.FromSeconds(second + 1)));
        return runner.Run.Nodes.Any(observer =>
        {
            var (isSuspected, isDown, wasSuspected) = (false, false, false);
            foreach (var entry in runner.Run.Log.Where(entry => entry.At < until))
            {
                wasSuspected |= entry.At > from && (isSuspected || isDown); // The suspicion lasted at least until this log entry.
                switch (entry.What)
                {
                    case TraceEvent.PeerSuspected suspected when entry.Node == observer && suspected.Peer == node: isSuspected = true; break;
                    case TraceEvent.PeerHeardAgain recovered when entry.Node == observer && recovered.Peer == node: isSuspected = false; break;
                    case TraceEvent.PeerStatusChanged changed
                        when entry.Node == observer && changed.Peer == node:
                        isDown =
                            changed.Status == Engine.Membership.PeerStatus.Down; break;
                    case WorldEvent.NodeCrashed crashed when crashed.Node == observer: (isSuspected, isDown) = (false, false); break;
                }
            }

            return wasSuspected || isSuspected || isDown;
        });
    }
}
