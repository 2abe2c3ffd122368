// Tests the pages that start experiments and show their results.
using Bunit;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Tests.Experiments.Sweeps;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace DynamoKv.Tests.UI;

public sealed class ExperimentPagesTests : ComponentTestBase
{
    private readonly ArchiveDatabase _archive = ArchiveDatabase.InMemory();
    private ExperimentScheduler _scheduler = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _scheduler = new ExperimentScheduler(new ExperimentStore(_archive), TimeProvider.System);
        BunitContext.Services.AddSingleton(_scheduler);
        BunitContext.Services.AddSingleton(new ScenarioLibrary(new BuiltInScenarios("there-is-none"), new SavedScenarioStore("there-is-none")));
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _scheduler.Dispose();
        _archive.Dispose();
    }

    [Fact]
    public async Task The_experiment_table_reflects_status_changes()
    {
        var popovers = BunitContext.Render<MudPopoverProvider>();
        var page = BunitContext.Render<ExperimentsPage>();
        Assert.Contains(ExperimentText.None, page.Markup, StringComparison.Ordinal);

        var figure3 = PublishedResults.Of(ExperimentSize.Quick).Single(experiment => experiment.Name == "figure-3");
        await page.ChooseAsync(popovers, ExperimentText.Experiment, figure3.Title);
        page.Find(".start .mud-button-root").Click();
        Assert.Equal(["figure-3"], page.FindAll("tbody th").Select(cell => cell.TextContent));
        Assert.Contains($"… {ExperimentText.Queued}", page.Find("tbody tr").TextContent, StringComparison.Ordinal);

        page.Find("button[aria-label^='Cancel experiment']").Click();
        Assert.Contains($"■ {ExperimentText.Cancelled}", page.Find("tbody tr").TextContent, StringComparison.Ordinal);
        page.Find("button[aria-label^='Delete experiment']").Click();
        Assert.Empty(page.FindAll("tbody tr"));
    }

    [Fact]
    public async Task Results_are_compared_with_published_values()
    {
        var id = await RunExperimentAsync("figure-3", ExperimentKind.Published, "Quick");
        var page = BunitContext.Render<ExperimentPage>(with => with.Add(one => one.Id, id));

        Assert.Contains(TextTemplate.Format(ExperimentText.Verdict, $"✓ {ExperimentText.Yes}"), page.Markup, StringComparison.Ordinal);
        Assert.Equal(14, page.FindAll("tbody tr").Count);
        page.FindAll(".mud-button-root")[^1].Click();
        Assert.Equal(["figure-3.csv", "figure-3.json"], page.FindAll("a[download]").Select(link => link.GetAttribute("download")));
        Assert.Equal(Encoding.UTF8.GetPreamble(), Convert.FromBase64String(page.Find("a[download$=csv]").GetAttribute("href")!.Split(',')[1])[..3]);
    }

    [Fact]
    public async Task Sweep_results_are_shown_as_a_matrix()
    {
        var popovers = BunitContext.Render<MudPopoverProvider>();
        var id = await RunExperimentAsync("two-cells", ExperimentKind.Scenario, TwoCellSweepScenario.Yaml);
        var page = BunitContext.Render<SweepPage>(with => with.Add(one => one.Id, id));

        Assert.Equal(["cluster.quorum.r", "1", "3"], page.FindAll(".matrix thead th").Select(cell => cell.TextContent));
        await page.ChooseAsync(popovers, ExperimentText.MetricChoice, "Get p50 latency (ms)");
        Assert.Equal("Get p50 latency (ms)", page.Find(".matrix caption").TextContent);
        Assert.Equal(["heat-0", "heat-4"], page.FindAll(".matrix td").Select(cell => cell.ClassName).Order());
        Assert.Contains("2 seeds", page.Find("section.panel tbody").TextContent, StringComparison.Ordinal);
        // Percentiles based on too few operations are not plotted.
        Assert.Equal(5, BunitContext.Render<ExperimentPage>(with => with.Add(one => one.Id, id)).FindAll("figure.chart").Count);
    }

    [Fact]
    public void A_cell_without_a_value_is_not_colored_like_the_lowest_value()
    {
        double?[] seconds = [2, null, 9];
        var cells = seconds.Select((value, index) => new SweepCellReport([("n", $"{index}")], 1, 1, [new CellFigure("recovery", value, "", [])]));

        Assert.Equal([0, null, 4], Assert.Single(SweepGrid.Create([.. cells], "recovery").Rows).Cells.Select(cell => cell.Intensity));
    }

    [Fact]
    public async Task Clicking_a_sweep_cell_opens_a_run_with_its_settings()
    {
        var id = await RunExperimentAsync("two-cells", ExperimentKind.Scenario, TwoCellSweepScenario.Yaml);
        var page = BunitContext.Render<SweepPage>(with => with.Add(one => one.Id, id));

        page.FindAll("section[aria-labelledby=all-title] button")[1].Click();

        var run = Harness.Runs.All[^1];
        Assert.Equal((3, 42UL), (run.Options.Quorum.R, run.Seed));
        Assert.EndsWith($"/lab/{run.Name}", BunitContext.Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_experiment_id_and_a_full_queue_show_error_messages()
    {
        Assert.Contains(ExperimentText.NotFound, BunitContext.Render<ExperimentPage>(with => with.Add(one => one.Id, 99)).Markup, StringComparison.Ordinal);
        Assert.Contains(ExperimentText.NoSweep, BunitContext.Render<SweepPage>(with => with.Add(one => one.Id, 99)).Markup, StringComparison.Ordinal);
        for (var count = 0; count < _scheduler.Limits.MaxWaiting; count++)
        {
            _scheduler.Enqueue("figure-3", ExperimentKind.Published, "Quick");
        }

        var page = BunitContext.Render<ExperimentsPage>();
        page.Find(".start .mud-button-root").Click();
        Assert.Contains($"queue is full ({_scheduler.Limits.MaxWaiting} ", page.Find("[role=alert]").TextContent, StringComparison.Ordinal);
    }

    private async Task<long> RunExperimentAsync(string name, ExperimentKind kind, string definition)
    {
        var id = _scheduler.Enqueue(name, kind, definition);
        await _scheduler.RunAsync(_scheduler.TakeNext()!, 1, TestContext.Current.CancellationToken);
        return id;
    }
}
