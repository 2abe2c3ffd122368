using Bunit;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Tests.UI.RandomUse;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Experiments.Page;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests that the experiment page shows baselines, for both computed and saved results.</summary>
[Slow]
public sealed class ExperimentBaselineTests : ExperimentTestBase
{
    private const string Crash = """
        dynamokv: 1
        name: crash
        until: 3s
        settle: 1s
        cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 3, sloppy: false } }
        workload: { clients: auto, rate: { open: 20/s } }
        faults: [{ id: crash, at: 1s, for: 1s, crash: { node: C } }]
        repeat: 2
        """;

    [Fact]
    public void A_marked_cell_shows_its_value_without_the_fault() => AssertShowsBaseline(RenderExperiment(Crash));

    [Fact]
    public async Task A_saved_experiment_shows_it_too()
    {
        using var archive = ArchiveDatabase.InMemory();
        using var scheduler = new ExperimentScheduler(new ExperimentStore(archive), TimeProvider.System);
        BunitContext.Services.AddSingleton(scheduler);
        var id = scheduler.Enqueue("crash", ExperimentKind.Scenario, Crash);
        await scheduler.RunAsync(scheduler.TakeNext()!, 1, TestContext.Current.CancellationToken);
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo($"experiments/saved/{id}");

        var page = BunitContext.Render<ExperimentPage>(with => with.Add(one => one.Id, id));

        page.WaitForState(() => page.FindAll("[data-running]").Count == 0, Eventually.Timeout);
        AssertShowsBaseline(page);
    }

    [Fact]
    public void The_page_says_so_until_its_baselines_are_finished()
    {
        var runner = new DelayedBaselineRunner();
        using var previews = new ExperimentPreviews(CachingPreviewRunner.Limits, runner: runner);
        BunitContext.Services.AddSingleton(previews);
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(ExperimentLink.Create(Crash)!);

        var page = BunitContext.Render<ExperimentPage>(with => with.Add(one => one.Name, "new"));

        page.WaitForElement(".measuring-baselines", Eventually.Timeout);
        Assert.Equal("2 of 2 seeds, baselines running", page.Find("footer [role=status]").TextContent);
        runner.BaselinesAllowed.SetResult();
        page.WaitForState(() => page.FindAll(".measuring-baselines").Count == 0, Eventually.Timeout);
        Assert.Equal("2 of 2 seeds", page.Find("footer [role=status]").TextContent);
    }

    [Fact]
    public void The_values_beside_a_chart_are_those_of_the_table_if_faults_overlap()
    {
        var overlapping = Crash.Replace(
            "faults: [", "faults: [{ id: skew, at: 0s, clock: { node: A, offset: 1ms } }, ", StringComparison.Ordinal);

        var page = RenderExperiment($"{overlapping}\ncharts: [failed_writes]");

        Assert.Equal("100%", page.Find("[data-metric=failed_writes] .impact-line").TextContent.Trim());
        Assert.Equal("100%", page.Find(".period-values td.is-during").TextContent.Trim());
    }

    private static void AssertShowsBaseline(IRenderedComponent<ExperimentPage> page)
    {
        page.Find("[data-metric=failed_writes] > button").Click();
        page.WaitForAssertion(
            () => Assert.Contains("Without the fault: 0%", page.Find(".impact").TextContent, StringComparison.Ordinal),
            Eventually.Timeout);
    }

    private sealed class DelayedBaselineRunner : IPreviewRunner
    {
        private readonly CachingPreviewRunner _runner = new();

        public TaskCompletionSource BaselinesAllowed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int Concurrency => 1;

        public async Task<PreviewRunResult?> RunAsync(PreviewRun run)
        {
            await (run.Cell.Faults.IsEmpty ? BaselinesAllowed.Task : Task.CompletedTask);
            return await _runner.RunAsync(run);
        }
    }
}
