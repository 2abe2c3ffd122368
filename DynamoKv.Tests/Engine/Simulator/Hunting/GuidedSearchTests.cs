using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Remedies;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Hunting;

/// <summary>Tests the runs that extend near misses, and what a hunt reports about its reach and its remedies.</summary>
public sealed class GuidedSearchTests
{
    private const string SingleCopy = """
        dynamokv: 1
        name: single-copy
        until: 1s
        settle: 2s
        cluster: { nodes: 3, ring: { tokens: 4 }, quorum: { r: 2, w: 1 }, timeout: 200ms }
        workload:
          script:
            - { at: 300ms, id: w1, client: ann, put: { key: x, value: v1 } }
        hunt: { faults: [partition, disk_loss], max_per_kind: { disk_loss: 1 } }
        assert: [ { id: kept, kind: no_lost_acked_writes } ]
        """;

    private static readonly ScenarioFile Scenario = ScenarioReader.Require(SingleCopy);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_failure_that_needs_two_kinds_of_fault_is_found_with_any_parallelism()
    {
        var sequential = await FailureSearch.RunAsync(Scenario, new(), null, Cancellation);
        var parallel = await FailureSearch.RunAsync(Scenario, new() { Parallelism = 3 }, null, Cancellation);

        var kinds = sequential.Failure!.Scenario.Faults.Select(HuntFaultKinds.Of).ToList();
        Assert.InRange(sequential.Coverage.Runs, RunPlanner.Lookahead + 1, 1_000);
        Assert.Contains(HuntFaultKind.Partition, kinds);
        Assert.Single(kinds, kind => kind == HuntFaultKind.DiskLoss);
        Assert.Equal(ScenarioWriter.Write(sequential.Failure.Scenario), ScenarioWriter.Write(parallel.Failure!.Scenario));
    }

    [Fact]
    public async Task Two_copies_survive_when_only_one_disk_may_be_lost()
    {
        var search = await FailureSearch.RunAsync(Change("w: 1", "w: 2"), new() { Runs = 200 }, null, Cancellation);

        Assert.Null(search.Failure);
        Assert.InRange(search.Coverage.Faults[HuntFaultKind.DiskLoss], 50, 200);
        Assert.Null(search.Coverage.Reach.FindGap(Scenario.Assertions[0]));
    }

    [Fact]
    public async Task A_search_in_which_every_write_times_out_has_a_warning()
    {
        var file = Change("w: 1 }, timeout: 200ms }", "w: 3 }, timeout: 1ms }\nnetwork: { latency: 5ms }");

        var reach = (await FailureSearch.RunAsync(file, new() { Runs = 5 }, null, Cancellation)).Coverage.Reach;

        Assert.Contains("no write was acknowledged", reach.FindGap(file.Assertions[0]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("on", "no tombstone was reaped")]
    [InlineData("{ grace: 100ms, every: 100ms, settle: 100ms }", null)]
    public async Task A_hunt_for_resurrection_warns_unless_a_tombstone_was_reaped(string reaping, string? warning)
    {
        var file = ShrinkFixtures.Parse($$"""
            until: 1s
            settle: 3s
            cluster: { nodes: 3, reaping: {{reaping}} }
            workload:
              script:
                - { at: 100ms, id: w, client: ann, put: { key: x, value: v1 } }
                - { at: 200ms, id: d, client: ann, delete: { key: x } }
            assert: [ { id: gone, kind: no_resurrection } ]
            """);

        var result = await ScenarioHunt.RunAsync(file, new() { Runs = 1 }, null, Cancellation);

        Assert.Equal(warning is null ? 0 : 1, result.Warnings.Length);
        Assert.All(result.Warnings, one => Assert.Contains(warning!, one, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Only_faults_that_take_effect_are_counted()
    {
        var file = ShrinkFixtures.Parse("""
            until: 3s
            settle: 1s
            faults:
              - { id: f1, at: 1s, for: 1s, crash: { node: A } }
              - { id: f2, at: 1200ms, for: 100ms, pause: { node: A } }
              - { id: f3, at: 1500ms, for: 1s, partition: { shape: isolate, node: B } }
            """);

        var run = await SearchRun.ExecuteAsync(file, 1, new(), Cancellation);

        Assert.Equal([HuntFaultKind.Crash, HuntFaultKind.Partition], run.Faults.AsEnumerable());
    }

    [Fact]
    public async Task A_larger_quorum_lowers_the_success_rate_under_the_same_faults()
    {
        var sample = await ServiceCost.CreateSampleAsync(Scenario, new(), Cancellation);
        var larger = Change("w: 1", "w: 3").Cluster;

        var before = await ServiceCost.MeasureAsync(sample, new(), Cancellation);
        var after = await ServiceCost.MeasureAsync(sample.Select(run => run with { Cluster = larger }), new(), Cancellation);

        Assert.InRange(after.SuccessRate, 0.01, before.SuccessRate - 0.01);
    }

    private static ScenarioFile Change(string from, string to) =>
        ScenarioReader.Require(SingleCopy.Replace(from, to, StringComparison.Ordinal));
}
