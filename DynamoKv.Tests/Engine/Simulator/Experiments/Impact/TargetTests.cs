using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests the verdicts on a scenario's target.</summary>
[Slow]
public sealed class TargetTests
{
    [Theory]
    [InlineData("p99: 3ms", "missed", "The target is missed.")]
    [InlineData("p99: 50ms, success: 99%", "met", "The target is met.")]
    [InlineData("success: 99.99%", "not enough requests to tell", "There are not enough requests to tell")]
    public void The_headline_and_the_file_have_the_verdict(string target, string verdict, string headline)
    {
        var results = Run($"target: {{ {target} }}");

        Assert.Equal(verdict, ReadCsv(results)[0]["target"]);
        Assert.StartsWith(headline, results.Conclude()!.Headline, StringComparison.Ordinal);
    }

    [Fact]
    public void The_suggested_number_of_seeds_decides()
    {
        const string Target = "target: { success: 99.9% }";
        var seeds = Run(Target).Reports[0].Impact!.Target!.SeedsNeeded;

        Assert.InRange(seeds!.Value, 20, 30);
        Assert.Equal(TargetOutcome.Met, Run(Target, $"repeat: {seeds}").Reports[0].Impact!.Target!.Outcome);
    }

    [Fact]
    public void The_headline_names_the_rows_that_survive_a_fault() => Assert.StartsWith(
        "The target is met with W = 1, or with W = 2.",
        Run(Crash, "target: { success: 95% }", "sweep: { cluster.quorum.w: [1, 2, 3] }").Conclude()!.Headline,
        StringComparison.Ordinal);

    [Fact]
    public void Requests_that_fail_at_once_do_not_meet_a_latency_target() => Assert.NotEqual(
        TargetOutcome.Met,
        Run("faults: [ { id: f, at: 1s, for: 1s, crash: { node: all } } ]", "target: { p99: 1s }", "repeat: 10")
            .Reports[0].Impact!.Target!.Outcome);

    [Fact]
    public void A_lost_write_misses_any_target() => Assert.Equal(
        ["lost writes"],
        Run(Cluster("n: 1, r: 1, w: 1"), "faults: [ { id: f, at: 2900ms, for: 1ms, crash: { node: C, lose: disk } } ]", "target: { p99: 10s }")
            .Reports[0].Impact!.Target!.Reasons);

    [Fact]
    public void A_target_of_100_percent_is_refused() => Assert.Null(ScenarioReader.Read(Write("target: { success: 100% }")).File);

    // With two nodes and R = W = N = 2, a request needs one round trip between the nodes, so it fails with
    // probability 1 - (1 - loss)^2. The target allows 0.1%. The low rate keeps failures independent, because a request
    // rarely arrives while its coordinator suspects the other node.
    [Theory]
    [InlineData(0.0005, "Met")]
    [InlineData(0.002, "Missed")]
    public void Verdicts_on_50000_requests_agree_with_the_closed_form_of_message_loss(double failureRate, string expected)
    {
        var loss = (1 - Math.Sqrt(1 - failureRate)).ToString("F9", CultureInfo.InvariantCulture);

        var rows = Enumerable.Range(0, 10).Select(trial => Run(
            $"seed: {trial * 10}", "until: 250s", "settle: 300ms", "target: { success: 99.9% }", $"network: {{ loss: {loss} }}",
            Cluster("n: 2, r: 2, w: 2", "nodes: 2, hints: off, anti_entropy: off, gossip: off, read_repair: off, suspicion: 1ms"),
            Workload(keys: 10_000, "rate: { open: 20/s }, mix: { get: 1 }"), "repeat: 10").Reports[0].Impact!).ToList();

        Assert.InRange(rows.Average(row => row[Harm.FailedReads].Value!.Value) / failureRate, 0.8, 1.2);
        Assert.InRange(rows.Count(row => row.Target!.Outcome.ToString() == expected), 9, 10);
    }
}
