using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests the counting of requests that only the end of the run answered.</summary>
[Slow]
public sealed class HeldRequestTests
{
    private const string EndlessPause = "faults: [ { id: f, at: 1s, pause: { node: C } } ]";

    private static readonly string Reads = Workload(keys: 100, "rate: { open: 60/s }, mix: { get: 1 }");

    [Theory]
    [InlineData("pause: { node: C }", true)]
    [InlineData("for: 1h, pause: { node: C }", true)]
    [InlineData("for: 2s, pause: { node: C }", false)]
    [InlineData("link: { delay: 50ms }", false)]
    [InlineData("link: { to: C, loss: 0.000001 }", false)]
    public void A_held_request_fails_in_the_table_and_in_the_charts(string fault, bool fails)
    {
        var results = Run("network: { latency: 20ms }", Reads, $"faults: [ {{ id: f, at: 1s, {fault} }} ]");

        Assert.InRange(results.Reports[0].Impact![Harm.FailedReads].Value!.Value, fails ? 0.15 : 0, fails ? 0.25 : 0);
        Assert.Equal(fails, results.Conclude().Notes.Contains(Conclusion.HeldRequestsFail));
        Assert.All(results.Cells[0].Runs, one => Assert.Equal(
            one.Run.Impact!.HeldRequests, one.Run.Timeline!.Intervals.Sum(slice => slice.ReadRequests.Timeout)));
    }

    [Theory]
    [InlineData("production", VerdictOutcome.Fail)]
    [InlineData("plain", VerdictOutcome.Pass)]
    public void A_held_request_fails_in_the_summary_and_in_availability_unless_the_profile_is_plain(
        string profile, VerdictOutcome expected)
    {
        var file = Read(
            Cluster("n: 1, r: 1, w: 1", $"nodes: [C], profile: {profile}"), Reads, EndlessPause, "repeat: 1",
            "assert: [ { id: up, kind: availability, min: 99% } ]");

        var outcome = ScenarioRunner.RunToEnd(file, file.Seed);

        Assert.Equal(expected, outcome.Verdicts[0].Outcome);
        Assert.Equal(expected == VerdictOutcome.Fail, RunMetrics.Of(outcome.History).Failed > 0);
    }

    [Fact]
    public void The_table_counts_held_requests_in_the_plain_profile_too() => Assert.Equal(
        1,
        Run(Cluster("n: 1, r: 1, w: 1", "nodes: [C], profile: plain"), Reads, EndlessPause, "repeat: 1")
            .Reports[0].Impact![Harm.FailedReads].Value!.Value);

    [Fact]
    public void A_held_request_still_counts_for_the_assertions_on_latency_and_consistency()
    {
        var file = Read(
            EndlessPause,
            "assert: [ { id: fast, kind: latency, p: 99, max: 1s }, { id: kept, kind: no_lost_acked_writes } ]");

        var outcome = ScenarioRunner.RunToEnd(file, file.Seed);

        Assert.Equal([VerdictOutcome.Fail, VerdictOutcome.Pass], outcome.Verdicts.Select(verdict => verdict.Outcome));
        Assert.Contains(outcome.History.Rows, row => row is { IsHeld: true, IsOk: true });
    }
}
