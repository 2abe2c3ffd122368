// Tests the search for a failing run: its determinism, limits and cancellation.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Hunting;

public sealed class FailureSearchTests
{
    private const string WeakQuorum = """
        dynamokv: 1
        name: weak
        until: 1s
        settle: 100ms
        cluster: { nodes: [A, B, C], quorum: { n: 3, r: 1, w: 1 } }
        workload:
          script:
            - { at: 200ms, id: w1, client: ann, put: { key: cart, value: milk } }
            - { at: 600ms, id: r1, client: bob, get: { key: cart } }
        assert:
          - { id: fresh, kind: stale_reads, expect: fail }
          - { id: few, kind: siblings, max: 5 }
          - { id: deleted, kind: no_resurrection }
          - { id: empty, kind: eventually, state: "A.lacks('cart')", within: 50ms, expect: any }

        """;

    private static readonly ScenarioFile Weak = ScenarioReader.Require(WeakQuorum);

    [Fact]
    public async Task A_failure_replays_from_its_YAML_with_only_the_violated_assertion()
    {
        var failure = (await SearchAsync(new HuntOptions())).Failure!;

        var file = ScenarioReader.Require(ScenarioWriter.Write(failure.Scenario));
        var verdict = Assert.Single(ScenarioRunner.RunToEnd(file, file.Seed).Verdicts);
        Assert.NotEmpty(file.Faults);
        Assert.Equal(("fresh", Expected.Pass, VerdictOutcome.Fail), (verdict.Id, verdict.Expected, verdict.Outcome));
        Assert.Equal(failure.Verdict.Sentence, verdict.Sentence);
    }

    [Theory]
    [InlineData(1UL)]
    [InlineData(2UL)]
    public async Task The_result_does_not_depend_on_the_parallelism(ulong seed)
    {
        var sequential = await SearchAsync(new HuntOptions { Seed = seed });
        var parallel = await SearchAsync(new HuntOptions { Seed = seed, Parallelism = 4 });

        Assert.Equal(
            ScenarioWriter.Write(sequential.Failure!.Scenario), ScenarioWriter.Write(parallel.Failure!.Scenario));
        Assert.Equal((seed, sequential.Coverage.Runs), (parallel.Coverage.Seed, parallel.Coverage.Runs));
        Assert.Equal(sequential.Coverage.Faults, parallel.Coverage.Faults);
    }

    [Fact]
    public async Task A_measurement_that_is_named_can_fail_in_the_first_run_which_has_no_faults()
    {
        var result = await SearchAsync(new HuntOptions { Assertion = "empty" });

        Assert.Equal(1, result.Coverage.Runs);
        Assert.Empty(result.Failure!.Scenario.Faults);
        Assert.Equal(Weak.Seed, result.Failure.Scenario.Seed);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Unknown_verdicts_are_counted_but_are_not_failures(int parallelism)
    {
        var reports = new List<HuntProgress>();

        var result = await SearchAsync(
            new HuntOptions { Assertion = "deleted", Runs = 10, Parallelism = parallelism }, reports.Add);

        Assert.Null(result.Failure);
        Assert.Equal(("deleted", "no_resurrection", 10L), Assert.Single(result.Coverage.Assertions));
        Assert.Equal(20, result.Coverage.Operations);
        Assert.Equal(Enumerable.Range(0, 11), reports.Select(report => (int)report.Runs));
        Assert.Equal(1, reports[^1].Fraction);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Cancellation_returns_the_runs_so_far(int parallelism)
    {
        using var source = new CancellationTokenSource();

        var result = await FailureSearch.RunAsync(
            Weak, new HuntOptions { Assertion = "few", Parallelism = parallelism },
            report =>
            {
                if (report.Runs == 3)
                {
                    source.Cancel();
                }
            },
            source.Token);

        Assert.True(result.WasCanceled);
        Assert.Equal(3, result.Coverage.Runs);
    }

    [Fact]
    [Limit("Events per run of a Find a failure search, with faults")]
    public async Task A_run_that_reaches_the_event_limit_has_no_verdict()
    {
        var options = new HuntOptions { Assertion = "few", Runs = 1 };
        var events = (int)ScenarioRunner.RunToEnd(Weak, Weak.Seed).Lines;

        var complete = await SearchAsync(options);
        var stopped = await SearchAsync(options with { MaxEventsPerRun = events });

        Assert.True(HuntSummary.HasCheckedAnything(complete.Coverage));
        Assert.False(HuntSummary.HasCheckedAnything(stopped.Coverage));
    }

    [Fact]
    public async Task A_time_limit_replaces_the_limit_on_runs()
    {
        var time = new RunCountingTime();
        var options = new HuntOptions { Assertion = "few", Runs = 1, Duration = TimeSpan.FromSeconds(4), Time = time };

        var result = await SearchAsync(options, report => time.Seconds = report.Runs);

        Assert.Equal((4, false), (result.Coverage.Runs, result.WasCanceled));
    }

    [Fact]
    public async Task An_exception_in_a_run_is_thrown_with_the_scenario()
    {
        var runs = 0L;
        var options = new HuntOptions
        {
            Assertion = "few",
            Yield = _ => runs == 2 ? throw new ArithmeticException("Broken.") : ValueTask.CompletedTask,
        };

        var exception = await Assert.ThrowsAsync<InvalidOperationException>(
            () => SearchAsync(options, report => runs = report.Runs));

        Assert.IsType<ArithmeticException>(exception.InnerException);
        Assert.Contains("run 3", exception.Message, StringComparison.Ordinal);
        Assert.Contains("name: weak", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failing_run_keeps_the_length_that_another_assertion_gave_it()
    {
        var converged = new Assertion.Converged(TimeSpan.FromSeconds(2)) { Id = "converged" };
        var file = Weak with { Assertions = [Weak.Assertions[^1] with { Expect = Expected.Pass }, converged] };

        var result = await FailureSearch.RunAsync(file, new HuntOptions(), null, TestContext.Current.CancellationToken);

        Assert.Equal(TimeSpan.FromSeconds(3), ScenarioRunner.GetDuration(result.Failure!.Scenario));
    }

    [Fact]
    public async Task A_hunt_shrinks_the_failure_and_notes_that_it_replaced_the_faults()
    {
        var file = ScenarioReader.Require(WeakQuorum + "faults: [{ id: own, at: 1ms, crash: { node: A } }]");

        var result = await ScenarioHunt.RunAsync(
            file, new HuntOptions { TriesRemedies = false }, null, TestContext.Current.CancellationToken);

        Assert.Equal("fresh", result.Minimal!.Verdict.Id);
        Assert.True(result.IsFullyShrunk);
        Assert.Null(result.CanceledIn);
        Assert.DoesNotContain(result.Original!.Scenario.Faults, fault => fault.Id == "own");
        Assert.Contains("replaced", Assert.Single(result.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_canceled_hunt_reports_the_phase_and_keeps_its_failure(bool hasFailure)
    {
        using var source = new CancellationTokenSource();
        var phase = hasFailure ? HuntPhase.Shrinking : HuntPhase.Searching;

        var result = await ScenarioHunt.RunAsync(
            Weak, new HuntOptions(),
            report =>
            {
                if (report.Phase == phase)
                {
                    source.Cancel();
                }
            },
            source.Token);

        Assert.Equal((phase, hasFailure), (result.CanceledIn, result.Minimal is not null));
    }

    private static Task<SearchResult> SearchAsync(HuntOptions options, Action<HuntProgress>? progress = null) =>
        FailureSearch.RunAsync(Weak, options, progress, TestContext.Current.CancellationToken);

    private sealed class RunCountingTime : TimeProvider
    {
        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;
    }
}
