// Tests opening a point of an experiment's chart in the Lab.
using Bunit;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Experiments.Impact;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments;
using DynamoKv.Web.UI.Experiments.Page.Impact;
using DynamoKv.Web.UI.Experiments.Page.Results;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments;

[Slow]
public sealed class WatchInLabTests : ComponentTestBase
{
    private const ulong Seed = 7;

    private static readonly Instant From = Instant.After(TimeSpan.FromSeconds(2));
    private static readonly Instant Until = Instant.After(TimeSpan.FromSeconds(3));

    public override ValueTask InitializeAsync()
    {
        BunitContext.Services.AddSingleton(ScenarioLibrary.Create(null));
        return base.InitializeAsync();
    }

    [Fact]
    public async Task Button_opens_the_lab_paused_at_a_failed_request()
    {
        var file = CreateCell(w: 3);
        var button = BunitContext.Render<WatchInLabButton>(with => with.Add(it => it.File, file with { Seed = 1 })
            .Add(it => it.Seed, Seed).Add(it => it.From, 2).Add(it => it.Until, 3)
            .Add(it => it.Metric, "operations_done"));

        await button.Find("button").ClickAsync(new());

        Assert.Contains(
            "/lab/", BunitContext.Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
        var run = BunitContext.Render<Routes>().FindComponent<LabPage>().Instance.Workspace.Run;
        var request = Simulate(file).Rows.Single(row => row.Operation == run.Selection.Operation.ToString());
        Assert.False(request.IsOk);
        Assert.InRange(request.IntendedAt.SinceStart, From.SinceStart, Until.SinceStart);
        Assert.Equal((request.EndLine, false, request.Key), (run.State.Cursor, run.State.IsPlaying, run.Selection.Key));
    }

    [Theory]
    [InlineData("get_p99_ms", HistoryKind.Read)]
    [InlineData("put_mean_ms", HistoryKind.Write)]
    public async Task A_latency_selects_the_slowest_request_of_its_kind(string metric, HistoryKind kind)
    {
        var slowest = Simulate(CreateCell(w: 2)).Operations
            .Where(one => one.Kind == kind && one.IntendedAt >= From && one.IntendedAt < Until).MaxBy(one => one.Wait)!;

        var address = await OpenAsync(CreateCell(w: 2), metric);

        Assert.Equal(slowest.DoneBy!.Operation, address.Selection.Operation.ToString());
    }

    [Theory]
    [InlineData("by_node_failed_replica_requests")]
    [InlineData("by_node_replica_response_ms")]
    public async Task The_responses_of_a_replica_select_a_failed_request(string metric)
    {
        var address = await OpenAsync(CreateCell(w: 3), metric);

        var request = Simulate(CreateCell(w: 3)).Rows
            .Single(row => row.Operation == address.Selection.Operation.ToString());
        Assert.False(request.IsOk);
        Assert.InRange(request.IntendedAt.SinceStart, From.SinceStart, Until.SinceStart);
    }

    [Fact]
    public async Task Stale_reads_select_a_stale_read()
    {
        var address = await OpenAsync(CreateCell(w: 1), "stale_reads");

        var stale = Simulate(CreateCell(w: 1)).StaleReads.Stale.Select(one => one.Read)
            .Single(read => read.Operation == address.Selection.Operation.ToString());
        Assert.InRange(stale.Invoked.SinceStart, From.SinceStart, Until.SinceStart);
    }

    [Fact]
    public async Task A_lost_write_in_the_table_opens_a_write_that_is_later_lost()
    {
        var results = ImpactScenario.Run(
            ImpactScenario.Cluster("n: 1, r: 1, w: 1"), "repeat: 1", "assert: [ { id: a, kind: no_lost_acked_writes } ]",
            "faults: [ { id: f, at: 2s, crash: { node: C, lose: disk } } ]");
        var table = BunitContext.Render<ImpactTableView>(with => with.Add(it => it.Outcome, new ExperimentOutcome(results)));

        await table.Find("[data-metric=lost_writes] .is-lost").ClickAsync(new());
        await table.Find(".watch-in-lab").ClickAsync(new());

        var run = BunitContext.Render<Routes>().FindComponent<LabPage>().Instance.Workspace.Run;
        var lost = ScenarioRunner.RunToEnd(results.File, results.File.Seed).Verdicts[0].Witness;
        Assert.Contains(run.Selection.Operation.ToString(), lost.Select(write => write.Operation));
    }

    [Fact]
    public async Task A_failure_selects_a_request_that_only_the_end_of_the_run_answered()
    {
        var file = ImpactScenario.Read(
            $"seed: {Seed}", "until: 4s", "repeat: 1", "faults: [ { id: f, at: 1s, pause: { node: C } } ]",
            ImpactScenario.Workload(keys: 100, "rate: { open: 60/s }, mix: { get: 1 }"));

        var selected = (await OpenAsync(file, "operations_done")).Selection.Operation.ToString();

        Assert.True(Simulate(file).Rows.Single(row => row.Operation == selected).IsHeld);
    }

    [Fact]
    public async Task Watching_many_runs_stays_within_the_runs_of_a_tab()
    {
        var first = await OpenAsync(CreateCell(w: 1), "pending_hints");
        Assert.NotNull(first.Selection.Operation);
        Assert.Equal(first.Run, (await OpenAsync(CreateCell(w: 1), "stale_reads")).Run);

        for (var seed = 1UL; seed <= 4; seed++)
        {
            await OpenAsync(CreateCell(w: 1) with { Seed = seed }, "pending_hints");
        }

        Assert.Equal([1UL, 2, 3, 4], Harness.Runs.All.Skip(1).Select(run => run.Seed!.Value).Order().ToArray());
    }

    private static ScenarioFile CreateCell(int w) => ScenarioReader.Require($$"""
        dynamokv: 1
        name: cell
        seed: {{Seed}}
        until: 6s
        settle: 2s
        cluster: { nodes: 4, quorum: { n: 3, r: 1, w: {{w}}, sloppy: false } }
        network: { latency: { dist: exponential, mean: 30ms } }
        workload: { clients: auto, rate: { open: 80/s }, keys: { count: 3, placement: per_seed } }
        faults: [{ id: crash, at: 2s, for: 3s, crash: { node: "replica(key-0001, 3)" } }]
        """);

    private static History Simulate(ScenarioFile file) => ScenarioRunner.RunToEnd(file, Seed).History;

    private Task<LabUrl> OpenAsync(ScenarioFile file, string metric) =>
        BunitContext.Services.GetRequiredService<ExperimentRunOpener>().OpenAsync(
            file, new WatchedInterval(From, Until, metric),
            new ReplayMonitor(_ => { }, TestContext.Current.CancellationToken));
}
