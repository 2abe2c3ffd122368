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

        Assert.InRange(seeds!.Value, 40, 60);
        Assert.Equal(TargetOutcome.Met, Run(Target, $"repeat: {seeds}").Reports[0].Impact!.Target!.Outcome);
    }

    [Fact]
    public void The_headline_names_the_rows_that_survive_a_fault() => Assert.StartsWith(
        "The target is met with W = 1, or with W = 2.",
        Run(Crash, "target: { success: 95% }", "sweep: { cluster.quorum.w: [1, 2, 3] }").Conclude()!.Headline,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("all")]
    [InlineData("[A, B, C, D]")]
    public void An_outage_misses_a_latency_target_however_soon_its_requests_fail(string nodes) => Assert.Equal(
        ["p99"], Decide($"faults: [ {{ id: f, at: 1s, for: 1s, crash: {{ node: {nodes} }} }} ]", "target: { p99: 1s }").Reasons);

    [Theory]
    [InlineData("r: 1, w: 3", "get: 97%, put: 3%", true)]
    [InlineData("r: 3, w: 1", "get: 3%, put: 97%", false)]
    public void Many_requests_of_one_kind_do_not_hide_the_failures_of_the_other(string quorum, string mix, bool isPut)
    {
        var verdict = Decide(
            Cluster($"n: 3, {quorum}", "nodes: 3"), Workload(keys: 100, $"rate: {{ open: 100/s }}, mix: {{ {mix} }}"), Crash,
            "target: { success: 90% }");

        Assert.Equal(TargetOutcome.Missed, verdict.Outcome);
        Assert.Equal(isPut, Assert.Single(verdict.Findings).Period.Key.IsPut);
    }

    [Fact]
    public void A_row_is_not_met_while_one_piece_is_beyond_the_target()
    {
        var results = Run(
            "until: 35s", "repeat: 3", "network: { latency: 300ms }", "cluster: { profile: production }",
            Workload(keys: 100, "rate: { open: 100/s }, mix: { get: 1 }"),
            "faults: [ { id: f, at: 5s, crash: { node: C } } ]");
        var row = results.Reports[0].Impact!;
        var worst = row.Impact!.Periods.Max(period => period[Harm.FailedReads]!.Value);

        Assert.Equal(TargetOutcome.Undecided, DecideFor(1 - (0.999 * worst)));
        Assert.Equal(TargetOutcome.Met, DecideFor(1 - (1.001 * worst)));

        TargetOutcome DecideFor(double success) =>
            TargetVerdict.Decide(row.Cell.File with { Target = new(success) }, row.Impact, losesWrites: false).Outcome;
    }

    [Theory]
    [InlineData("at: 1s, crash: { node: C }", 2, "met")]
    [InlineData("at: 1s, crash: { node: random(1) }", 2, "no miss in 2 seeds")]
    [InlineData("at: 1s, crash: { node: random(1) }", 15, "met")]
    [InlineData("at: 1s, partition: { shape: isolate }", 2, "no miss in 2 seeds")]
    [InlineData("at: 1s, partition: { shape: isolate }", 15, "met")]
    [InlineData("every: { dist: exponential, mean: 300ms }, between: [0s, 1s], clock: { node: C, offset: 1ms }", 59, "no miss in 59 seeds")]
    [InlineData("every: { dist: exponential, mean: 300ms }, between: [0s, 1s], clock: { node: C, offset: 1ms }", 60, "met")]
    public void A_random_fault_needs_every_choice_or_60_seeds(string fault, int seeds, string verdict) => Assert.Equal(
        verdict,
        Decide(
            Cluster("n: 3, r: 1, w: 1", "nodes: 3"), "until: 2s", "settle: 0s", $"repeat: {seeds}", "target: { success: 50% }",
            Workload(keys: 10, "rate: { open: 20/s }, mix: { get: 1 }"), $"faults: [ {{ id: f, for: 500ms, {fault} }} ]").Text);

    [Fact]
    public void A_harmless_fault_is_not_blamed_for_a_median_that_jumps_by_chance()
    {
        var medians = Enumerable.Range(0, 12).Select(trial => Run(
            $"seed: {trial * 10}", "repeat: 2", "settle: 0s", "network: { latency: 20ms }", Cluster("n: 2, r: 1, w: 1", "nodes: 4"),
            "faults: [ { id: f, at: 1s, for: 2s, link: { to: C, loss: 0% } } ]").Reports[0].Impact!)
            .SelectMany(row => new[] { row[Harm.ReadMedian], row[Harm.WriteMedian] }).ToList();

        Assert.Contains(medians, median => median.Value > median.Before + 20);
        Assert.DoesNotContain(medians, median => median.IsMarked);
    }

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

    private static TargetVerdict Decide(params string[] fields) => Run(fields).Reports[0].Impact!.Target!;
}
