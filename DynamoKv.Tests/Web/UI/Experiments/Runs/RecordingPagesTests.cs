// Tests opening the recording of a real run, showing it in the Lab, and comparing it with the simulation.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Tests.Sessions.Recordings;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Experiments.Runs;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments.Runs;

public sealed class RecordingPagesTests : ComponentTestBase
{
    private const string Overload = "Requests were <b>late</b>.";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly RunRecording Sample = SampleRecording.Default;

    private static readonly RunRecording Overloaded = Sample with
    {
        Record = Sample.Record with { Real = Sample.Record.Real! with { OverloadedBecause = Overload } },
    };

    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    [Fact]
    public void An_uploaded_recording_opens_in_the_lab_without_a_simulation()
    {
        var page = Upload(Sample.ToBytes());

        page.WaitForAssertion(() => Assert.EndsWith("/lab/real-2", Navigation.Uri, StringComparison.Ordinal), Patience);
        var run = Assert.IsType<RecordedSession>(Assert.Single(Harness.Runs.All, one => one != Harness.Main));
        Assert.Equal((Sample.Log.Count, 7ul), (run.Current.Playback.LastEvent, run.Seed));
        Assert.Null(Harness.Runs.Find("run-2"));
    }

    [Fact]
    public void A_link_to_a_recording_never_finds_a_simulation()
    {
        Assert.Equal("run-2", Harness.Runs.Create(seed: 1).Name);
        Assert.Null(Harness.Runs.Find("real-2"));
    }

    [Fact]
    public void A_damaged_file_is_explained_and_opens_nothing()
    {
        var page = Upload(Sample.ToBytes()[..5_000]);

        var alert = page.WaitForElement("[role=alert]", Patience);
        Assert.Contains("incomplete", alert.TextContent, StringComparison.Ordinal);
        Assert.Single(Harness.Runs.All);
    }

    [Fact]
    public void Opening_a_recording_requires_the_admin_scope()
    {
        Visitor.Scopes = AccessScope.Read;

        var page = Upload(Sample.ToBytes());

        Assert.Contains("admin", page.WaitForElement("[role=alert]", Patience).TextContent, StringComparison.Ordinal);
        Assert.True(page.Find("input[type=file]").HasAttribute("disabled"));
        IRunRegistry registry = BunitContext.Services.GetRequiredService<AuthorizedRunRegistry>();
        Assert.Throws<ScopeMissingException>(() => registry.OpenRecording(Sample));
        Assert.Single(Harness.Runs.All);
    }

    [Fact]
    public void The_lab_labels_a_recording_and_explains_disabled_actions()
    {
        var page = Navigate($"/lab/{Open(Overloaded).Name}");

        Assert.Contains(RunPageText.RecordingMode, page.Find(".where-mode").TextContent, StringComparison.Ordinal);
        Assert.Contains(Overload, page.Find(".recording-notice").TextContent, StringComparison.Ordinal);
        var fork = page.OpenMenu("lab-more").Single(button => button.TextContent == "Fork here (F)");
        Assert.True(fork.HasAttribute("disabled"));
        Assert.Equal(RecordedSession.RealRunReason, fork.GetAttribute("title"));
        Assert.Empty(page.FindAll(".request, .lab-settings"));
    }

    [Fact]
    public void The_list_of_runs_shows_no_verdict_for_an_overloaded_or_interrupted_run()
    {
        var interrupted = Sample with
        {
            Record = Sample.Record with { Real = Sample.Record.Real! with { Interrupted = true } },
        };

        Assert.Equal(VerdictOutcome.Unknown, RunListItem.From(Open(interrupted), archived: null).Verdict);
        Assert.Equal(VerdictOutcome.Pass, RunListItem.From(Open(Sample), archived: null).Verdict);
        Assert.Equal(VerdictOutcome.Unknown, RunListItem.From(Open(Overloaded), archived: null).Verdict);
    }

    [Slow]
    [Fact]
    public void Every_view_shows_a_recording()
    {
        var run = Open(Sample);
        var page = Navigate($"/lab/{run.Name}");

        Assert.All(ViewCatalog.All, view =>
        {
            Navigation.NavigateTo($"/lab/{run.Name}?e={run.LastEvent / 2}&v={view.UrlName}");
            page.WaitForAssertion(
                () => Assert.Equal(view.Kind, page.FindComponent<ViewPane>().Instance.Descriptor.Kind), Patience);
        });
    }

    [Fact]
    public void A_recording_plays_at_the_chosen_speed()
    {
        using var viewer = new RunViewer(Open(Sample), Harness.Time, startAt: 0);
        viewer.SetReplaySpeed(2);
        viewer.Play();

        Harness.Time.Advance(TimeSpan.FromMilliseconds(500));
        viewer.Advance();

        Assert.Equal(TimeSpan.FromSeconds(1), viewer.State.Now.SinceStart);
    }

    [Fact]
    public void Comparing_simulates_the_same_scenario_and_seed_with_the_production_profile()
    {
        var page = CompareWithSimulation(Open(Sample));

        Assert.EndsWith("/compare?a=run-3&b=real-2", Navigation.Uri, StringComparison.Ordinal);
        Assert.Equal(Sample.Outcome.Hash, Harness.Runs.Find("run-3")!.EvaluateOutcome()!.Hash);
        Assert.Equal(RecordingText.VerdictsAgree, page.Find(".agreement").TextContent.Trim());
        Assert.Contains("same results", FindSection(page, "disagreement-title").TextContent, StringComparison.Ordinal);
        Assert.Equal("simulated vs. real", page.Find(".comparing section h2").TextContent);
        Assert.NotEmpty(page.FindAll("figure.chart"));
        Assert.Empty(page.FindAll(".comparison-warning, .parting"));
        var availability = FindSection(page, "figures-title").QuerySelectorAll("tr")
            .Single(row => row.Children[0].TextContent == "Availability");
        Assert.Matches(@"^[\d.]+% \([\d.]+ to [\d.]+\)$", availability.Children[1].TextContent);
        Assert.Equal(availability.Children[1].TextContent, availability.Children[2].TextContent);
    }

    [Fact]
    public void The_recording_of_a_sweep_cell_matches_its_simulation()
    {
        var page = CompareWithSimulation(Open(Sample with { Record = Sample.Record with { Cell = "r = 2" } }));

        Assert.Empty(page.FindAll(".comparison-warning"));
    }

    [Slow]
    [Fact]
    public void Comparing_again_reuses_the_simulation()
    {
        var run = Open(Sample);
        var page = CompareWithSimulation(run);

        Navigation.NavigateTo($"/lab/{run.Name}");
        page.WaitForElement(".recording-notice button", Patience).Click();

        page.WaitForElement(".agreement", Patience);
        Assert.Equal(3, Harness.Runs.All.Count);
    }

    [Slow]
    [Fact]
    public void The_comparison_shows_differing_verdicts_and_links_to_the_first_differing_result()
    {
        var rows = Sample.Outcome.History.Rows;
        var changed = rows.Last(row => row.IsOk);
        var history = History.Of(rows.Replace(changed, changed with { Outcome = HistoryOutcome.Fail }));
        var page = CompareWithSimulation(Open(Sample with
        {
            Outcome = Sample.Outcome with { History = history },
            Record = Sample.Record with { Verdicts = [Sample.Record.Verdicts[0] with { Outcome = "fail" }] },
        }));

        Assert.Equal(RecordingText.VerdictsDisagree, page.Find(".agreement").TextContent.Trim());
        Assert.Equal(
            ["✓", "✗"], page.FindAll(".comparing td.verdict").Select(cell => cell.TextContent[..1]));
        var real = page.FindAll(".told li")[1];
        Assert.EndsWith("failed", real.TextContent, StringComparison.Ordinal);
        Assert.StartsWith(
            $"lab/real-2?e={changed.EndLine}&", real.Children[0].GetAttribute("href"), StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void The_comparison_with_an_overloaded_run_is_inconclusive()
    {
        var page = CompareWithSimulation(Open(Overloaded));

        Assert.Contains(Overload, page.Find(".comparison-warning").TextContent, StringComparison.Ordinal);
        Assert.Equal(RecordingText.VerdictsInconclusive, page.Find(".agreement").TextContent.Trim());
    }

    [Fact]
    public void The_comparison_warns_about_an_unfinished_simulation()
    {
        var (real, simulated) = (Open(Sample), Harness.Runs.Create(SampleRecording.Scenario, seed: null));

        var page = Navigate(RunComparisonView.BuildUrl(simulated.Name, real.Name));

        Assert.Equal(
            RecordingText.VerdictsInconclusive, page.WaitForElement(".agreement", Patience).TextContent.Trim());
        Assert.Contains("not reached the end", page.Find(".comparison-warning").TextContent, StringComparison.Ordinal);
    }

    private static IElement FindSection(IRenderedComponent<Routes> page, string heading) =>
        page.Find($"section[aria-labelledby={heading}]");

    private IClusterSession Open(RunRecording recording) => ((IRunRegistry)Harness.Runs).OpenRecording(recording);

    private IRenderedComponent<Routes> Navigate(string address)
    {
        Navigation.NavigateTo(address);
        return BunitContext.Render<Routes>();
    }

    private IRenderedComponent<RunsPage> Upload(byte[] file)
    {
        var page = BunitContext.Render<RunsPage>();
        page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromBinary(file, RunRecording.FileName));
        return page;
    }

    private IRenderedComponent<Routes> CompareWithSimulation(IClusterSession recording)
    {
        var page = Navigate($"/lab/{recording.Name}");
        page.Find(".recording-notice button").Click();
        page.WaitForElement(".agreement", Patience);
        return page;
    }
}
