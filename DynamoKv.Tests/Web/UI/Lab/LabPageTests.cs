// Tests the Lab page as a whole.
using System.Text.RegularExpressions;
using Bunit;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace DynamoKv.Tests.UI.Lab;

public sealed partial class LabPageTests : ComponentTestBase
{
    [Fact]
    public void The_Lab_shows_a_view_the_request_form_and_the_playback_controls()
    {
        var page = Open("/lab/main");
        Assert.Equal(5, page.FindAll(".pane .node").Count);
        Assert.NotNull(page.Find(".request"));
        Assert.NotNull(page.Find(".transport"));
        Assert.Equal(1 + (2 * ViewCatalog.All.Count), page.OpenMenu("lab-views").Count);
    }

    [Fact]
    public void Space_for_timeline_markers_is_reserved_above_the_scrubber()
    {
        var page = Open("/lab/main");
        Assert.Equal("scrub-marks", page.Find(".transport .scrub > :first-child").ClassName);
        Assert.NotNull(page.Find(".scrub-marks + label input[type=range]"));
    }

    [Fact]
    public void An_unknown_run_shows_a_notice_with_a_link_to_the_main_run()
    {
        var page = Open("/lab/nowhere");
        Assert.Contains("nowhere", page.Find(".notice").TextContent, StringComparison.Ordinal);
        Assert.Equal("./", page.Find(".notice a").GetAttribute("href"));
    }

    [Fact]
    public async Task Acting_on_a_finished_run_shows_a_notice()
    {
        var finishedRun = Harness.Runs.Create(ScenarioReader.Require("dynamokv: 1\nname: short\nuntil: 1s\n"), seed: 3);
        finishedRun.Controls!.AdvanceTo(finishedRun.EndTime!.Value, TestContext.Current.CancellationToken);
        var page = Open($"/lab/{finishedRun.Name}");
        var lab = page.FindComponent<LabPage>().Instance;

        await page.InvokeAsync(() => lab.Workspace.Faults.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory)));
        await page.InvokeAsync(() => lab.Workspace.Keyboard.OnKeyAsync("ArrowRight"));

        Assert.Contains(
            BunitContext.Services.GetRequiredService<ISnackbar>().ShownSnackbars,
            notice => notice.Message?.Contains("scenario ended after", StringComparison.Ordinal) == true);
        Assert.NotNull(page.Find(".transport"));
    }

    [Fact]
    public void An_open_ended_run_has_no_run_to_end_button()
    {
        var page = Open("/lab/main");

        Assert.NotNull(Harness.Main.EndTime); // The end is thousands of days away.
        Assert.DoesNotContain(page.OpenMenu("lab-more"), button => button.TextContent == LabText.ToEnd);
    }

    [Slow]
    [Fact]
    public async Task Running_to_the_end_checks_the_assertions()
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require(
                "dynamokv: 1\nname: short\nuntil: 5s\nworkload: { clients: 2 }\nassert: [{ id: a1, kind: no_lost_acked_writes }]\n"),
            seed: 3);
        var page = Open($"/lab/{run.Name}");

        await FindRunToEndButtons(page).Single().ClickAsync();

        // Check the run first, because each page query after a render parses all the markup again.
        await page.WaitForStateAsync(() => run.Now == run.EndTime && page.FindAll(".verdict-button").Count == 1);
        page.OpenMenu("lab-more");
        await page.WaitForAssertionAsync(() =>
            Assert.DoesNotContain(LabText.ToEnd, page.Find("#lab-more").TextContent, StringComparison.Ordinal));
        Assert.Equal(VerdictOutcome.Pass, Assert.Single(run.CheckAssertions()).Outcome);
    }

    [Slow]
    [Fact]
    public async Task A_measurement_is_not_shown_as_failed()
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require(
                "dynamokv: 1\nname: short\nuntil: 2s\nworkload: { clients: 2 }\n"
                + "assert: [{ id: tail, kind: latency, max: 1us, expect: any }]\n"),
            seed: 3);
        var page = Open($"/lab/{run.Name}");

        await FindRunToEndButtons(page).Single().ClickAsync();

        await page.WaitForStateAsync(() => run.Now == run.EndTime && page.FindAll(".verdict-button").Count == 1);
        var verdict = Assert.Single(run.CheckAssertions());
        Assert.Equal(VerdictOutcome.Fail, verdict.Outcome);
        Assert.Equal($"Measured (tail): {verdict.Sentence}", page.Find(".verdict-button").TextContent);
    }

    [Slow]
    [Fact]
    public async Task Running_to_the_end_can_be_canceled()
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require(
                "dynamokv: 1\nname: long\nuntil: 2h\nworkload: { clients: 1 }\nassert: [{ id: a1, kind: no_lost_acked_writes }]\n"),
            seed: 3);
        var page = Open($"/lab/{run.Name}");

        await FindRunToEndButtons(page).Single().ClickAsync();
        await page.WaitForElementAsync(".state-note progress");
        await page.InteractAsync(it => it.Find(".state-note button").Click());
        await page.WaitForStateAsync(() => page.FindAll(".state-note progress").Count == 0);

        Assert.InRange(run.Now.SinceStart, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(7_199));
        Assert.Empty(page.FindAll(".verdict-button"));
        await page.InteractAsync(it => it.FindAll(".verdicts button").Single(button => button.TextContent == LabText.CheckNow).Click());
        await page.WaitForElementAsync(".verdict-button");
    }

    [Slow]
    [Fact]
    public async Task A_verdict_is_marked_as_outdated_when_the_run_continues()
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require(
                "dynamokv: 1\nname: long\nuntil: 2h\nworkload: { clients: 1 }\nassert: [{ id: a1, kind: no_lost_acked_writes }]\n"),
            seed: 3);
        var page = Open($"/lab/{run.Name}");
        await page.InteractAsync(it => it.Find(".verdicts .link-button").Click());
        await page.WaitForElementAsync(".verdict-button");
        Assert.Empty(page.FindAll(".verdict-outdated"));

        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(2), TestContext.Current.CancellationToken);
        Harness.Time.Advance(TimeSpan.FromMilliseconds(300));
        await page.WaitForElementAsync(".verdict-outdated");

        await page.InteractAsync(it => it.Find(".verdict-outdated button").Click());
        await page.WaitForStateAsync(() => page.FindAll(".verdict-outdated").Count == 0);
    }

    [Fact]
    public void Jumping_to_the_next_anomaly_selects_the_affected_key()
    {
        var run = Harness.Runs.Create(ScenarioReader.Require("""
            dynamokv: 1
            name: lost
            until: 9s
            cluster: { quorum: { n: 3, r: 2, w: 3 }, hints: off }
            workload:
              script:
                - { at: 500ms, id: a, client: ann, put: { key: first, value: tea } }
                - { at: 2s, id: b, client: ann, put: { key: lost, value: milk } }
            faults: [ { id: away, at: 1s, crash: { node: "primary(lost)" } } ]
            """), seed: 3);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(9)), TestContext.Current.CancellationToken);
        var page = Open($"/lab/{run.Name}");

        for (var turn = 0; turn < 2; turn++) // The first anomaly is the crash.
        {
            Assert.DoesNotContain("k=lost", CurrentUrl, StringComparison.Ordinal);
            page.OpenMenu("lab-more")
                .Single(button => button.TextContent.StartsWith("Next anomaly", StringComparison.Ordinal)).Click();
        }

        Assert.Contains("k=lost", CurrentUrl, StringComparison.Ordinal);
    }

    private static IEnumerable<AngleSharp.Dom.IElement> FindRunToEndButtons(IRenderedComponent<Routes> page) =>
        page.OpenMenu("lab-more").Where(button => button.TextContent == LabText.ToEnd);

    [Fact]
    public void Shortcut_button_labels_match_the_keyboard_help()
    {
        var named = Open("/lab/main").OpenMenu("lab-more")
            .Select(button => ShortcutLabelRegex().Match(button.TextContent)).Where(name => name.Success).ToArray();

        Assert.Equal(["N", "F", "V"], named.Select(name => name.Groups[2].Value));
        Assert.All(named, name => Assert.Equal(
            DefaultShortcuts.All.Single(line => DefaultShortcuts.GetKeyLabels(line).Contains(name.Groups[2].Value)).Description, name.Groups[1].Value));
    }

    [Fact]
    public void The_overflow_menu_closes_on_escape_or_after_a_command()
    {
        var page = Open("/lab/main");

        page.Find("[aria-controls=lab-more]").Click();
        Assert.False(page.Find("#lab-more").HasAttribute("hidden"));
        page.Find("#lab-more").KeyDown("Escape");
        Assert.True(page.Find("#lab-more").HasAttribute("hidden"));

        page.Find("[aria-controls=lab-more]").Click();
        page.FindAll("#lab-more .exports-acts button")[1].Click();
        Assert.True(page.Find("#lab-more").HasAttribute("hidden"));
    }

    [Fact]
    public void The_url_sets_the_cursor_and_the_selection()
    {
        var page = Open("/lab/main?e=30&sel=node%3AC");
        Assert.Contains("event 30 of", page.Find(".place-event").TextContent, StringComparison.Ordinal);
        Assert.StartsWith("Node C", page.Find(".pane .node[aria-pressed=true]").GetAttribute("aria-label"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_cursor_and_the_selection_are_written_to_the_url()
    {
        var page = Open("/lab/main?e=30");
        page.FindAll(".pane .node")[1].Click();
        Assert.EndsWith("/lab/main?e=30&sel=node%3AB", CurrentUrl, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pressing_t_switches_the_ring_to_its_table_view()
    {
        var page = Open("/lab/main");
        await page.InvokeAsync(() => page.FindComponent<LabPage>().Instance.Workspace.Keyboard.OnKeyAsync("t"));
        Assert.Empty(page.FindAll("svg.ring"));
        Assert.NotNull(page.Find(".ring-table"));
    }

    [GeneratedRegex(@"^(.+) \((\S+)\)$")]
    private static partial Regex ShortcutLabelRegex();

    private string CurrentUrl => BunitContext.Services.GetRequiredService<NavigationManager>().Uri;

    private IRenderedComponent<Routes> Open(string address)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(".lab, .notice");
        return page;
    }
}
