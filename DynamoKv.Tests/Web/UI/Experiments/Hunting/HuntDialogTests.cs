// Tests the Find a failure dialog in the lab and the scenario editor.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Experiments.Scenarios;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments.Hunting;

public sealed class HuntDialogTests : ComponentTestBase
{
    private static readonly TimeSpan HuntTimeout = TimeSpan.FromMinutes(3);

    private IRenderedComponent<Routes> _page = null!;

    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    private HuntGate Gate => BunitContext.Services.GetRequiredService<HuntGate>();

    public override ValueTask InitializeAsync()
    {
        BunitContext.Services.AddSingleton(ScenarioLibrary.Create(null));
        BunitContext.Services.AddSingleton(_ => new HuntGate(slots: 1));

        // The static site's searches are shorter.
        BunitContext.Services.AddSingleton(new HostingMode(AllowsRemoteClients: false) { HasServer = false });
        return base.InitializeAsync();
    }

    [Slow]
    [Fact]
    public async Task A_failure_is_explained_and_opens_in_the_lab_at_the_violation()
    {
        await HuntInEditorAsync(PageHuntScenarios.Failing);
        WaitForHeading(HuntText.Found);
        Assert.NotEmpty(_page.FindAll(".hunt .story li"));
        Assert.NotEmpty(_page.FindAll(".hunt .remedies li"));

        await ClickAsync(HuntText.Download);
        var download = BunitContext.JSInterop.VerifyInvoke("saveText");
        var minimal = ScenarioReader.Require((string)download.Arguments[1]!);
        var verdict = Assert.Single(ScenarioRunner.RunToEnd(minimal, minimal.Seed).Verdicts);
        Assert.Equal(("minimal.yaml", false), (download.Arguments[0], verdict.IsAsExpected));

        await ClickAsync(HuntText.Open);
        _page.WaitForElement(".lab-story .story li");
        var state = _page.FindComponent<LabPage>().Instance.Workspace.Run.State;
        Assert.Equal((verdict.Lines.Max(), false), (state.Cursor, state.IsPlaying));
        Assert.Equal("true", _page.Find(".verdict-button.is-fail").GetAttribute("aria-pressed"));
        _page.WaitForAssertion(() => Assert.Empty(_page.FindAll(".hunt")));
    }

    [Slow]
    [Fact]
    public async Task Editing_a_failure_keeps_the_draft_in_which_it_was_found()
    {
        await HuntInEditorAsync(PageHuntScenarios.Failing);
        WaitForHeading(HuntText.Found);

        await ClickAsync(HuntText.Edit);

        _page.WaitForAssertion(() =>
            Assert.Contains("script:", _page.FindComponent<TextEditor>().Instance.Text, StringComparison.Ordinal));
        var drafts = BunitContext.Services.GetRequiredService<ScenarioDraftCache>();
        Assert.Equal(PageHuntScenarios.Failing, drafts.Find(ScenarioEditorPage.NewScenarioId)!.Text);
    }

    [Slow]
    [Fact]
    public async Task A_search_that_finds_nothing_says_what_it_tried_and_can_continue()
    {
        await HuntInEditorAsync(PageHuntScenarios.Passing);
        WaitForHeading(HuntText.NotFound);
        Assert.Contains("40 runs", _page.Find(".findings").TextContent, StringComparison.Ordinal);

        await ClickAsync(HuntText.SearchLonger);

        _page.WaitForAssertion(
            () => Assert.Contains("440 runs", _page.Find(".hunt").TextContent, StringComparison.Ordinal), HuntTimeout);
    }

    [Fact]
    public async Task The_editor_explains_why_a_scenario_cannot_be_hunted()
    {
        const string WithoutWorkload = "dynamokv: 1\nname: idle\n";
        await HuntInEditorAsync(WithoutWorkload);

        WaitForHeading(HuntText.NotSearched);
        var file = ScenarioReader.Require(WithoutWorkload);
        Assert.Equal(ScenarioHunt.FindProblem(file, new HuntOptions()), _page.Find(".hunt [role=alert]").TextContent);
    }

    [Fact]
    public async Task A_queued_search_says_that_it_waits_and_can_be_canceled()
    {
        using var slot = await Gate.EnterAsync(TestContext.Current.CancellationToken);
        await HuntInEditorAsync(PageHuntScenarios.Failing);
        Assert.Equal(HuntText.Queued, _page.WaitForElement(".hunt [role=status]").TextContent);

        await ClickAsync(ControlText.Cancel);

        Assert.Equal(HuntText.StoppedEarly, _page.WaitForElement(".hunt [role=alert]").TextContent);
    }

    [Slow]
    [Fact]
    public async Task Leaving_the_page_closes_the_dialog()
    {
        using var slot = await Gate.EnterAsync(TestContext.Current.CancellationToken);
        await HuntInEditorAsync(PageHuntScenarios.Failing);
        WaitForHeading(HuntText.Running);

        await _page.InvokeAsync(() => Navigation.NavigateTo("scenarios"));

        _page.WaitForAssertion(() => Assert.Empty(_page.FindAll(".hunt")));
    }

    [Fact]
    public async Task The_demo_offers_guarantees_and_a_default_workload_that_can_be_hunted()
    {
        Open("lab/main");
        await ClickAsync(HuntText.Title);

        WaitForHeading(HuntText.ChooseGuarantee);
        var setup = new LabHuntSetup(Harness.Main.Scenario!);
        Assert.Equal(5, _page.FindAll(".hunt input[type=radio]").Count);
        Assert.Contains(setup.WorkloadNote!, _page.Find(".hunt").TextContent, StringComparison.Ordinal);
        Assert.All(setup.Guarantees.Select(setup.CreateScenario).Select(ScenarioWriter.Write), text =>
            Assert.Null(ScenarioHunt.FindProblem(ScenarioReader.Require(text), new HuntOptions())));
    }

    [Fact]
    public void A_run_keeps_its_own_workload_and_assertions()
    {
        var file = ScenarioReader.Require(PageHuntScenarios.WithoutAssertions);
        var setup = new LabHuntSetup(file);

        Assert.Same(file.Workload, setup.CreateScenario(setup.Guarantees[0]).Workload);
        Assert.Null(setup.WorkloadNote);
        Assert.Empty(new LabHuntSetup(ScenarioReader.Require(PageHuntScenarios.Failing)).Guarantees);
    }

    [Fact]
    public void A_long_run_without_assertions_is_hunted_with_a_small_workload_that_keeps_its_deletes()
    {
        var setup = new LabHuntSetup(ScenarioReader.Require("""
            dynamokv: 1
            name: busy
            workload: { clients: auto, rate: { open: 5000/s }, mix: { put: 0.8, delete: 0.2 } }
            """));

        var scenario = HuntSetup.Require(setup.CreateScenario(null), new HuntOptions()).Scenario;

        Assert.True(setup.OffersAnyHarm);
        Assert.NotNull(setup.WorkloadNote);
        Assert.InRange(ScenarioRunner.RunToEnd(scenario, 1).History.Operations.Length, 1, 200);
        Assert.Contains(HarmAssertions.NoUndoneDeletes, scenario.Assertions);
    }

    [Fact]
    public void The_lab_offers_no_hunt_to_a_user_who_may_not_create_runs()
    {
        Visitor.Scopes = AccessScope.Read;

        Open("lab/main");

        Assert.NotNull(_page.Find(".lab-acts"));
        Assert.Empty(_page.FindAll(".find-failure"));
    }

    private void Open(string address)
    {
        Navigation.NavigateTo(address);
        _page = BunitContext.Render<Routes>();
    }

    private Task HuntInEditorAsync(string scenario)
    {
        BunitContext.Services.GetRequiredService<ScenarioDraftCache>()
            .GetOrCreate(ScenarioEditorPage.NewScenarioId, () => scenario);
        Open("scenarios/new/edit");
        return ClickAsync(HuntText.Title);
    }

    private Task ClickAsync(string text) => _page.InvokeAsync(() => FindButton(text).Click());

    private IElement FindButton(string text) => _page.FindAll("button").First(one => one.TextContent.Trim() == text);

    private void WaitForHeading(string heading) =>
        _page.WaitForAssertion(() => Assert.Equal(heading, _page.Find(".hunt h3").TextContent), HuntTimeout);
}
