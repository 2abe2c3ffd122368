// Tests the comparison of two sets of runs: verdicts, metrics, warnings and the first disagreement.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.RunRecords.Comparing;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Experiments.Statistics;

namespace DynamoKv.Tests.RunRecords.Comparing;

public sealed class RunSetComparisonTests
{
    private static readonly RealRunRecord OnSchedule = new(1, 1, 1, null);

    [Theory]
    [InlineData("pass pass", "pass pass", true)]
    [InlineData("fail fail", "fail unknown", true)]
    [InlineData("pass fail", "fail pass", true)]
    [InlineData("pass pass", "pass fail", false)]
    [InlineData("fail fail", "pass pass", false)]
    [InlineData("pass pass", "unknown unknown", null)]
    public void Verdicts_agree_if_both_sides_show_the_same_outcomes(string left, string right, bool? agree) =>
        Assert.Equal(agree, RunSetComparison.Compare(CreateRuns(left), CreateRuns(right)).VerdictsAgree);

    [Fact]
    public void Verdicts_are_counted_over_repeats()
    {
        var assertion =
            RunSetComparison.Compare(CreateRuns("pass fail pass unknown"), CreateRuns("fail")).Assertions[0];

        Assert.Equal(("2 pass, 1 fail, 1 unknown", "fail"), (assertion.Left.ToString(), assertion.Right.ToString()));
    }

    [Theory]
    [InlineData("Requests were late.", false, "overloaded in 1 of 1 real run")]
    [InlineData(null, true, "1 of 1 real run ended early")]
    public void Overloaded_or_interrupted_run_is_not_a_result(string? overload, bool interrupted, string warning)
    {
        var real =
            CreateRun(0) with { Real = OnSchedule with { OverloadedBecause = overload, Interrupted = interrupted } };

        var comparison = RunSetComparison.Compare(CreateRuns("pass"), new RunSet("real", [real]));

        Assert.Null(comparison.VerdictsAgree);
        Assert.Contains(warning, Assert.Single(comparison.Warnings));
    }

    [Fact]
    public void The_executed_scenario_keeps_its_features_and_a_comparison_expects_them()
    {
        var features = new FeatureOverrides { Disabled = ProtocolFeatures.DiskReserve };
        var file = new ScenarioFile { Name = "s", Cluster = new ClusterPart { Features = features } };
        var real = new RunSet("real", [CreateRun(0) with { Real = OnSchedule }]) { Scenario = file };

        var executed = ExecutedScenario.From(file);

        Assert.Equal(ProtocolProfile.Production.Features & ~ProtocolFeatures.DiskReserve, executed.ToScenario().Profile.Features);
        Assert.Empty(Warn(executed));
        Assert.Contains("different versions", Assert.Single(Warn(ExecutedScenario.From(new ScenarioFile { Name = "s" }))));

        ImmutableArray<string> Warn(ScenarioFile simulated) => RunSetComparison.Compare(
            new RunSet("simulated", [CreateRun(0)]) { Scenario = simulated }, real).Warnings;
    }

    [Fact]
    public void Warnings_name_a_wrong_profile_another_scenario_and_other_seeds()
    {
        var plain = new ScenarioFile { Name = "s", Cluster = new() { Profile = ProtocolProfile.Plain } };
        var production = ExecutedScenario.From(plain);
        var slowDisk = new DiskOptions { CommitLatency = Latency.Constant(TimeSpan.FromMilliseconds(3)) };

        Assert.Empty(Warn(production));
        Assert.Contains("production profile", Assert.Single(Warn(plain)));
        Assert.Contains("different versions", Assert.Single(Warn(production with { Until = TimeSpan.FromSeconds(1) })));
        Assert.Contains("different seeds", Assert.Single(Warn(production, seed: 7)));
        Assert.Contains(
            "different latencies",
            Assert.Single(Warn(production with { Cluster = production.Cluster with { Disk = slowDisk } })));

        ImmutableArray<string> Warn(ScenarioFile simulated, int seed = 0) => RunSetComparison.Compare(
            new RunSet("simulated", [CreateRun(seed)]) { Scenario = simulated },
            new RunSet("real", [CreateRun(0) with { Real = OnSchedule }]) { Scenario = plain }).Warnings;
    }

    [Fact]
    public void Interval_across_runs_includes_their_variation()
    {
        var comparison = RunSetComparison.Compare(
            new RunSet("simulated", [CreateRun(0, stale: 200)]),
            new RunSet("real", [CreateRun(0, stale: 200), CreateRun(1, stale: 250), CreateRun(2, stale: 300)]));

        // Left: Wilson's interval for 200 of 1,000. Right: 25 ± 4.303 × 5 / √3.
        var stale = comparison.Metrics.Single(metric => metric.Name == MetricAgreement.StaleReads);
        Assert.Equal(("20% (17.64 to 22.59)", "25% (12.58 to 37.42)"), (stale.LeftText, stale.RightText));
        Assert.Equal(("+5 points", true), (stale.DifferenceText, stale.IntervalsOverlap));
        Assert.Contains("simulated: within one run; real: across 3 runs", comparison.IntervalNote);
    }

    [Fact]
    public void Latency_within_one_run_has_an_interval_only_if_the_sample_contains_it()
    {
        var latencies = TestHistograms.Create(Enumerable.Range(1, 100).Select(number => TimeSpan.FromMilliseconds(number)));

        Assert.Equal(new MetricEstimate(50, new Interval(41, 60), 1), MetricEstimate.FromLatencies([latencies], 0.5));
        Assert.Equal(new MetricEstimate(99, null, 1), MetricEstimate.FromLatencies([latencies], 0.99));
        Assert.Null(MetricEstimate.FromLatencies([latencies], 0.999));
    }

    [Fact]
    public void First_disagreement_is_in_the_lowest_seed_that_has_one()
    {
        var runs = CreateRuns("pass pass pass");

        var comparison = RunSetComparison.Compare(
            runs with { FindHistory = _ => CreateReads("milk", "eggs") },
            runs with { FindHistory = run => CreateReads("milk", run.Seed == 0 ? "eggs" : "ham") });

        var first = comparison.FirstDisagreement!;
        Assert.Equal((1UL, 0UL), (first.Seed, comparison.PlottedSeed));
        Assert.Equal(("at 2 s, read cart: 'eggs'", "at 2 s, read cart: 'ham'"), (first.LeftText, first.RightText));
    }

    [Fact]
    public void Operation_that_only_one_side_sent_is_a_disagreement()
    {
        var first = ClientDisagreement.Find(0, CreateReads("milk"), CreateReads("milk", "eggs"))!;

        Assert.Equal(("not sent", 2), (first.LeftText, first.Right!.Number));
        Assert.Null(ClientDisagreement.Find(0, CreateReads("milk"), CreateReads("milk")));
    }

    [Fact]
    public void Saved_history_keeps_the_scheduled_start_times()
    {
        var history = CreateReads("two\nlines", "eggs");

        var parsed = SavedHistoryParser.Parse(HistoryText.ToCsv(history));

        Assert.Equal(history.Rows.Select(row => row.Intended), parsed.Rows.Select(row => row.Intended));
        Assert.Empty(SavedHistoryParser.Parse(HistoryText.ToCsv(History.Empty)).Rows);
    }

    private static RunSet CreateRuns(string outcomes) =>
        new("simulated", [.. outcomes.Split(' ').Select((outcome, seed) => CreateRun(seed, outcome))]);

    private static RunRecord CreateRun(int seed, string outcome = "pass", int stale = 0) => new(
        "s", "", (ulong)seed, "", true, 3, 0, 0,
        new RunMetrics { Done = 1_000, Failed = 0, Unknown = 0, Reads = 1_000, Stale = stale, MostSiblings = 1 },
        [new VerdictRecord("fresh", "stale_reads", "any", outcome, true, "", [])]);

    private static History CreateReads(params string[] values) => History.Of(values.Select(CreateRead));

    private static HistoryRow CreateRead(string value, int index) => new()
    {
        Number = index + 1,
        Process = "ann",
        Operation = $"A#{index}",
        Kind = HistoryKind.Read,
        Key = Key.Of("cart"),
        Seen = [new HistoryValue(value)],
        Intended = new Instant((index * 1_000_000) + 1_234),
        Invoked = new Instant((index + 1) * 1_000_000),
        Returned = new Instant(((index + 1) * 1_000_000) + 5),
        Outcome = HistoryOutcome.Ok,
    };
}
