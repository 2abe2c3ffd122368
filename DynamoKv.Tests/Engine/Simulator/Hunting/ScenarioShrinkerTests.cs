using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Tests.Hunting.ShrinkFixtures;

namespace DynamoKv.Tests.Hunting;

/// <summary>Tests that failures shrink to small scenarios that still fail for the same reason.</summary>
public sealed class ScenarioShrinkerTests
{
    // The replicas of "cart:alice" are A, B and C. With R = 1, any replica that misses a write returns stale data.
    private const string Cluster = """
        until: 2s
        settle: 200ms
        cluster: { quorum: { r: 1, w: 2, sloppy: false }, hints: off, read_repair: off, anti_entropy: off }

        """;

    private const string WeakQuorums = Cluster + "assert: [{ id: fresh, kind: stale_reads }]\n";

    private const string Clients =
        "workload: { clients: 4, keys: { names: [\"cart:alice\", other] }, request: { timeout: 30ms }, ";

    private const string Load = Clients + "rate: { open: 30/s } }\n";

    private const string Split = """
        faults:
          - { id: noise, at: 111ms, for: 30ms, pause: { node: random(1) } }
          - { id: split, at: 512ms, for: 1s, partition: { groups: [[A, B], [C, D, E]] } }

        """;

    [Fact]
    public async Task A_failing_candidate_with_more_faults_is_rejected()
    {
        var failure = Fail(Parse(WeakQuorums + Split + Load));
        var session = new ShrinkSession(
            failure, ScenarioShrinker.MaxWork, new(), null, TestContext.Current.CancellationToken);
        var faults = failure.Scenario.Faults;
        var late = faults[0] with { Id = "late", Start = new FaultStart.At(Instant.After(TimeSpan.FromSeconds(1.9))) };

        Assert.False(await session.TryAsync(failure.Scenario with { Faults = faults.Add(late) }));
        Assert.True(await session.TryAsync(failure.Scenario));
    }

    [Slow]
    [Theory]
    [InlineData("stale-read-under-partition", 1, 2)]
    [InlineData("buffered-writes-lose-the-unflushed", 2, 1)]
    [InlineData("a-coordinator-dies-before-it-answers", 1, 1)]
    [InlineData("last-write-wins-loses-concurrent-writes", 0, 2)]
    public async Task Shrinks_library_failures(string name, int faults, int operations)
    {
        var file = ReadLibrary(name);

        var minimal = AssertMinimal(file, await ShrinkAsync(file));

        Assert.Equal(faults, ScenarioSize.CountFaults(minimal));
        Assert.Equal(operations, ScenarioSize.CountOperations(minimal));
    }

    [Slow]
    [Theory]
    [InlineData(Clients + "rate: { closed: true, think: 80ms } }\n")]
    [InlineData(Clients + "rate: { open: 30/s }, put: { modify: replace } }\n")]
    [InlineData(Clients + "rate: { open: 30/s }, put: { context: none }, retry: { timeout: 20ms } }\n")]
    [InlineData(Clients + "rate: { open: 30/s }, mix: { get: 0.5, put: 0.2, delete: 0.3 } }\n")]
    [InlineData("background: { clients: 3, rate: 20/s, keys: [\"cart:alice\"], stop: 2s }\n")]
    [InlineData("by_hand:\n  - { at: 600ms, put: { key: \"cart:alice\", value: x, via: A } }\n"
        + "  - { at: 900ms, get: { key: \"cart:alice\", via: C, client: ann } }\n")]
    public async Task Converts_every_kind_of_load_to_a_short_script(string load)
    {
        var file = Parse(WeakQuorums + Split + load);

        var minimal = AssertMinimal(file, await ShrinkAsync(file));

        Assert.InRange(minimal.Workload!.Script.Length, 2, 3);
        Assert.Equal(minimal.Workload.Script.Length, ScenarioSize.CountOperations(minimal));
        Assert.Equal(file.Workload?.Retry, minimal.Workload.Retry);
    }

    [Theory]
    [InlineData("on: { event: versions.stored, nth: 4 }, partition: { shape: isolate, node: event.node }")]
    [SlowData("every: 700ms, between: [0s, 2s], for: 600ms, partition: { shape: halves }")]
    [SlowData("at: 333ms, for: 1s, partition: { shape: asymmetric }")]
    [SlowData("at: 333ms, for: 1s, cut: { from: all, to: \"replica(cart:alice, 3)\" }")]
    [SlowData("every: 700ms, between: [0s, 2s], for: 400ms, crash: { node: C }")]
    public async Task Replaces_triggers_and_selectors_with_times_and_names(string fault)
    {
        var file = Parse($"{WeakQuorums}{Load}faults: [{{ id: chaos, {fault} }}]");

        var minimal = AssertMinimal(file, await ShrinkAsync(file));

        var remaining = Assert.Single(minimal.Faults);
        Assert.IsType<FaultStart.At>(remaining.Start);
        Assert.NotEmpty(remaining.What.Selectors);
        Assert.All(remaining.What.Selectors, selector => Assert.True(selector.IsLiteral));
    }

    [Slow]
    [Fact]
    public async Task Keeps_random_latencies_if_the_failure_needs_them()
    {
        var file = Parse("""
            until: 1s
            settle: 200ms
            cluster: { quorum: { r: 1, w: 1 }, coordinator: any_replica }
            network: { latency: { dist: exponential, mean: 20ms }, client: 11ms }
            workload: { clients: 2, rate: { closed: true }, keys: { count: 1 }, put: { context: none } }
            assert: [{ id: fresh, kind: stale_reads }]
            """);

        var minimal = AssertMinimal(file, await ShrinkAsync(file));

        Assert.Equal(file.Network.Options.Latency, minimal.Network.Options.Latency);
        Assert.Equal(2, ScenarioSize.CountOperations(minimal));
    }

    [Fact]
    public async Task Does_not_slip_to_a_failure_that_needs_no_fault()
    {
        // Without r2, the last write has an outdated context and creates a sibling even in a healthy cluster.
        var file = Parse("""
            until: 6s
            cluster: { nodes: [A, B, C], quorum: { r: 1, w: 1 } }
            workload:
              script:
                - { at: 1s, id: r1, client: ann, via: A, get: { key: k } }
                - { at: 2s, id: w1, client: bob, via: B, put: { key: k, value: one } }
                - { at: 3s, id: r2, client: ann, via: A, get: { key: k } }
                - { at: 4s, id: w2, client: ann, via: B, put: { key: k, value: two } }
                - { at: 5s, id: r3, client: bob, via: B, get: { key: k } }
            faults: [{ id: split, at: 1500ms, for: 2s, partition: { groups: [[A], [B, C]] } }]
            assert: [{ id: one, kind: siblings, max: 1 }]
            """);

        var minimal = (await ShrinkAsync(file)).Failure.Scenario;

        Assert.True(Fails(minimal));
        Assert.False(Fails(minimal with { Faults = [] }));
    }

    [Fact]
    public void Removing_a_step_reschedules_its_followers_and_removes_writes_that_use_its_context()
    {
        var script = Parse("""
            workload:
              script:
                - { at: 1s, id: r1, client: ann, get: { key: k } }
                - { after: r1.ok, delay: 1s, id: w1, client: ann, put: { key: k, value: x, context: r1.context } }
                - { after: w1.ok, delay: 2s, id: r2, client: bob, get: { key: k } }
            """).Workload!.Script;

        var remaining = Assert.Single(ScriptEditor.Keep(script, script[1..]));

        Assert.Equal("r2", remaining.Id);
        Assert.Equal(new ScriptStart.At(Instant.After(TimeSpan.FromSeconds(4))), remaining.Start);
    }

    [Slow]
    [Fact]
    public async Task The_result_does_not_depend_on_parallelism()
    {
        var file = Parse(WeakQuorums + Split + Load);

        var (one, four) = (await ShrinkAsync(file), await ShrinkAsync(file, new() { Parallelism = 4 }));

        Assert.Equal(ScenarioWriter.Write(one.Failure.Scenario), ScenarioWriter.Write(four.Failure.Scenario));
        Assert.Equal(one.Runs, four.Runs);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(10)]
    public async Task Cancellation_returns_the_best_failure_so_far(int runs)
    {
        using var cancellation = new CancellationTokenSource();
        void CancelAfter(long completed)
        {
            if (completed == runs)
            {
                cancellation.Cancel();
            }
        }

        CancelAfter(0);
        var result = await ScenarioShrinker.ShrinkAsync(
            Fail(Parse(WeakQuorums + Split + Load)), new(), progress => CancelAfter(progress.Runs), cancellation.Token);

        Assert.Equal((runs, false), (result.Runs, result.IsFullyShrunk));
        Assert.True(Fails(result.Failure.Scenario));
    }

    [Fact]
    public async Task Stops_at_the_work_limit()
    {
        var failure = Fail(Parse(WeakQuorums + Split + Load));

        var result = await ScenarioShrinker.ShrinkAsync(failure, 1, new(), null, TestContext.Current.CancellationToken);

        Assert.InRange(result.Runs, 0, 1);
        Assert.False(result.IsFullyShrunk);
        Assert.True(Fails(result.Failure.Scenario));
    }

    [Fact]
    public async Task A_statistical_assertion_keeps_its_generated_load()
    {
        var file = Parse(
            Cluster + Split + Load + "assert: [{ id: even, kind: no_worse, window: [500ms, 2s], than: [0s, 500ms] }]");

        var result = await ShrinkAsync(file);

        Assert.Null(ScenarioSize.CountOperations(result.Failure.Scenario));
        Assert.Single(result.Failure.Scenario.Faults);
        Assert.False(result.IsFullyShrunk);
    }

    private static ScenarioFile AssertMinimal(ScenarioFile original, ShrinkResult result)
    {
        var minimal = ScenarioReader.Require(ScenarioWriter.Write(result.Failure.Scenario));
        var verdict = Assert.Single(ScenarioRunner.RunToEnd(minimal, minimal.Seed).Verdicts);
        Assert.True(result.IsFullyShrunk);
        Assert.Equal((false, result.Failure.Verdict.Sentence), (verdict.IsAsExpected, verdict.Sentence));
        Assert.Equal(original.Assertions[0] with { Expect = Expected.Pass }, minimal.Assertions[0]);
        Assert.Equal((original.Settle, original.Cluster.Node.Quorum), (minimal.Settle, minimal.Cluster.Node.Quorum));
        Assert.InRange(minimal.Cluster.Nodes.Length, original.Cluster.Node.Quorum.N, original.Cluster.Nodes.Length);
        Assert.InRange(minimal.Until, TimeSpan.Zero, original.Until);
        Assert.Contains($"'{verdict.Id}'", minimal.Summary, StringComparison.Ordinal);

        var script = minimal.Workload!.Script;
        Assert.DoesNotContain(minimal.Faults, fault => Fails(minimal with { Faults = minimal.Faults.Remove(fault) }));
        Assert.DoesNotContain(script, step => Fails(ScriptEditor.WithScript(minimal, script.Remove(step))));
        return minimal;
    }

    private static bool Fails(ScenarioFile file) => ScenarioFileValidator.FindFirstError(file) is null
        && ScenarioRunner.RunToEnd(file, file.Seed).Verdicts[0].Outcome == VerdictOutcome.Fail;
}
