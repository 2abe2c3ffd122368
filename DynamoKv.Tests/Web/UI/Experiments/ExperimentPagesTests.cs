// Tests the gallery, the list of saved experiments and the pages of published experiments.
using Bunit;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Tests.Experiments.Sweeps;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.UI.Experiments;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Gallery;
using DynamoKv.Web.UI.Experiments.Page;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments;

public sealed class ExperimentPagesTests : ComponentTestBase
{
    private readonly ArchiveDatabase _archive = ArchiveDatabase.InMemory();
    private ExperimentScheduler _scheduler = null!;

    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _scheduler = new ExperimentScheduler(new ExperimentStore(_archive), TimeProvider.System);
        BunitContext.Services.AddSingleton(_scheduler);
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
        var page = BunitContext.Render<GalleryPage>();
        Assert.Empty(page.FindAll(".saved-experiments"));

        await page.InvokeAsync(() => _scheduler.Enqueue("figure-3", ExperimentKind.Published, "Quick"));
        Assert.Equal(["figure-3"], page.FindAll("tbody th a").Select(cell => cell.TextContent));
        Assert.Contains($"… {ExperimentText.Queued}", page.Find("tbody tr").TextContent, StringComparison.Ordinal);

        page.Find("button[aria-label^='Cancel experiment']").Click();
        Assert.Contains($"■ {ExperimentText.Cancelled}", page.Find("tbody tr").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Experiments_of_one_name_show_their_number_and_date_and_are_deleted_only_after_a_confirmation()
    {
        var first = _scheduler.Enqueue("figure-3", ExperimentKind.Published, "Quick");
        var second = _scheduler.Enqueue("figure-3", ExperimentKind.Published, "Full");
        _scheduler.Cancel(first);
        var page = BunitContext.Render<GalleryPage>();
        Assert.Matches($@"^No\. {second}, saved 2\d{{3}}-\d\d-\d\d \d\d:\d\d UTC$", page.Find(".saved-at").TextContent);

        page.Find("button[aria-label^='Delete experiment']").Click();
        Assert.Equal($"Permanently delete experiment {first} (figure-3)?", page.Find(".sure > span").TextContent);
        Assert.Equal(2, _scheduler.GetAll().Count);

        page.Find(".sure button").Click();
        Assert.Equal(second, Assert.Single(_scheduler.GetAll()).Id);
        Assert.Single(page.FindAll("tbody tr"));
    }

    [Fact]
    public async Task Results_are_compared_with_published_values()
    {
        var id = await RunExperimentAsync("figure-3", ExperimentKind.Published, "Quick");
        var page = BunitContext.Render<PublishedExperimentPage>(with => with.Add(one => one.Id, id));

        Assert.Contains(TextTemplate.Format(ExperimentText.Verdict, $"✓ {ExperimentText.Yes}"), page.Markup, StringComparison.Ordinal);
        Assert.Equal(14, page.FindAll("tbody tr").Count);
        page.FindAll(".mud-button-root")[^1].Click();
        Assert.Equal(["figure-3.csv", "figure-3.json"], page.FindAll("a[download]").Select(link => link.GetAttribute("download")));
        Assert.Equal(Encoding.UTF8.GetPreamble(), Convert.FromBase64String(page.Find("a[download$=csv]").GetAttribute("href")!.Split(',')[1])[..3]);
    }

    [Fact]
    public void The_gallery_links_to_the_questions_first_and_draws_one_line_per_value()
    {
        var page = BunitContext.Render<GalleryPage>();

        var first = page.Find("a.card");
        Assert.Equal("experiments/a-node-crashes", first.GetAttribute("href"));
        Assert.Equal(3, first.QuerySelectorAll("path.line").Length);
        Assert.Equal(13, page.Find("section").QuerySelectorAll("a.card").Length);
        Assert.Single(page.FindAll("a[href='experiments/published/partition-strategies']"));
        Assert.Single(page.FindAll("a[href='experiments/gossip-by-fanout']"));
        Assert.All(page.FindAll("a.card h3"), title => Assert.NotEmpty(title.TextContent));
    }

    [Fact]
    public void An_opened_file_replaces_the_previous_one()
    {
        var drafts = BunitContext.Services.GetRequiredService<ScenarioDraftCache>();
        drafts.GetOrCreate("file", () => "previous");

        BunitContext.Render<GalleryPage>().FindComponent<InputFile>()
            .UploadFiles(InputFileContent.CreateFromText(TwoCellSweepScenario.Yaml, "mine.yaml"));

        Assert.Equal("two-cells", drafts.Find("file")!.ParseResult.File!.Name);
        Assert.EndsWith("/experiments/file", Navigation.Uri, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_not_text_is_refused()
    {
        var page = BunitContext.Render<GalleryPage>();

        page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromBinary([0x61, 0xFF, 0x61], "x.yaml"));

        Assert.Contains("x.yaml: Line 1 is not valid UTF-8", page.Find("[role=alert]").TextContent, StringComparison.Ordinal);
        Assert.Equal(Navigation.BaseUri, Navigation.Uri);
    }

    [Fact]
    public void Exactly_the_scenarios_of_the_paper_have_notes() => Assert.All(GalleryCard.All, card => Assert.Equal(
        card.Section == GallerySection.Paper && !card.Name.StartsWith("published/", StringComparison.Ordinal) ? 3 : 0,
        BunitContext.Render<PaperNotes>(with => with.Add(one => one.Name, card.Name)).FindAll(".paper-notes p").Count));

    [Fact]
    public void Cards_that_measure_the_cost_of_recovery_say_that_it_can_be_higher() => Assert.Equal(
        ["a-node-returns", "a-node-joins", "admission-control"],
        GalleryCard.All.Select(card => card.Name).Where(name => BunitContext
            .Render<PaperNotes>(with => with.Add(one => one.Name, name)).Markup.Contains("resend", StringComparison.Ordinal)));

    [Fact]
    public void Opening_a_published_experiment_starts_each_size_once()
    {
        Launch("figure-3");
        Launch("figure-3", "full");
        Launch("figure-3");

        Assert.Equal(["Full", "Quick"], _scheduler.GetAll().Select(one => one.Definition));
        Assert.EndsWith($"/experiments/{_scheduler.GetAll()[1].Id}", Navigation.Uri, StringComparison.Ordinal);
    }

    [Fact]
    public void Starting_a_published_experiment_requires_the_admin_scope()
    {
        Visitor.Scopes = AccessScope.Read;

        Assert.Contains("required scope: admin", Launch("figure-3").Markup, StringComparison.Ordinal);
        Assert.Empty(_scheduler.GetAll());
    }

    [Fact]
    public void A_stored_scenario_experiment_redirects_to_its_own_page()
    {
        var id = _scheduler.Enqueue("two-cells", ExperimentKind.Scenario, TwoCellSweepScenario.Yaml);

        BunitContext.Render<PublishedExperimentPage>(with => with.Add(one => one.Id, id));

        Assert.EndsWith($"/experiments/saved/{id}", Navigation.Uri, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_experiment_and_a_full_queue_show_error_messages()
    {
        var missing = BunitContext.Render<PublishedExperimentPage>(with => with.Add(one => one.Id, 99));
        Assert.Contains(ExperimentText.NotFound, missing.Markup, StringComparison.Ordinal);
        Assert.Contains(ExperimentText.NotFound, Launch("no-such-name").Markup, StringComparison.Ordinal);
        for (var count = 0; count < _scheduler.Limits.MaxWaiting; count++)
        {
            _scheduler.Enqueue("figure-3", ExperimentKind.Published, "Quick");
        }

        var alert = Launch("ring-shares").Find("[role=alert]");
        Assert.Contains($"queue is full ({_scheduler.Limits.MaxWaiting} ", alert.TextContent, StringComparison.Ordinal);
    }

    private IRenderedComponent<PublishedExperimentLauncher> Launch(string name, string? size = null) =>
        BunitContext.Render<PublishedExperimentLauncher>(
            with => with.Add(one => one.Name, name).Add(one => one.SizeName, size));

    private async Task<long> RunExperimentAsync(string name, ExperimentKind kind, string definition)
    {
        var id = _scheduler.Enqueue(name, kind, definition);
        await _scheduler.RunAsync(_scheduler.TakeNext()!, 1, TestContext.Current.CancellationToken);
        return id;
    }
}
