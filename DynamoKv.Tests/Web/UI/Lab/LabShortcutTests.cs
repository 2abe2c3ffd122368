// Tests the Lab's keyboard shortcuts.
using Bunit;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Navigation;
using DynamoKv.Web.UI.Views.Log;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace DynamoKv.Tests.UI.Lab;

public sealed class LabShortcutTests : ComponentTestBase
{
    /// <summary>
    /// A scenario that fails on purpose. Its assertion forbids siblings, but clients write concurrently during a
    /// partition.
    /// </summary>
    private static readonly ScenarioFile FailingScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: broken-on-purpose
        seed: 5
        until: 6s
        settle: 1s
        workload: { clients: 3, rate: { open: 30/s }, keys: { count: 2 } }
        faults:
          - { id: p1, at: 1s, for: 2s, partition: { groups: [[A, B], [C, D, E]] } }
        assert:
          - { id: a1, kind: siblings, max: 0 }
        """);

    [Slow]
    [Fact]
    public async Task Arrow_keys_step_through_events()
    {
        var operation = Snapshot.Operations.First(one => one.State == OperationState.Succeeded && one.Kind == OperationKind.Put).Id;
        var entries = Harness.Main.ReadLog(1, int.MaxValue).Where(entry => OperationEventFinder.BelongsToOperation(entry.What, operation)).Select(entry => entry.Number).ToArray();
        var page = Open($"/lab/main?e={entries[0]}&sel=op%3A{operation.Entry}.{operation.Number}");
        await PressKeysAsync(page, "ArrowRight");
        Assert.Equal(entries[0] + 1, GetCursor(page));
        await PressKeysAsync(page, "ArrowLeft", "Shift+ArrowRight");
        Assert.Equal(entries[1], GetCursor(page));
        await PressKeysAsync(page, "Shift+ArrowRight", "Shift+ArrowLeft");
        Assert.Equal(entries[1], GetCursor(page));
        Assert.EndsWith($"?e={entries[1]}&sel=op%3A{operation.Entry}.{operation.Number}", CurrentUrl, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Shift_and_an_arrow_key_prompt_the_user_to_select_an_operation()
    {
        var page = Open("/lab/main?e=30");
        await PressKeysAsync(page, "Shift+ArrowRight");
        Assert.Contains(TimelineText.NoOperation, NoticeText, StringComparison.Ordinal);
        Assert.Equal(30, GetCursor(page));
    }

    [Slow]
    [Fact]
    public async Task Pressing_n_selects_the_next_anomaly()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(3);
        var crash = Harness.Main.ReadLog(1, int.MaxValue).First(entry => AnomalyFinder.IsAnomaly(entry.What)).Number;
        var page = Open("/lab/main?e=1");
        await PressKeysAsync(page, "n");
        Assert.Equal(crash, GetCursor(page));
        Assert.EndsWith($"?e={crash}&sel=event%3A{crash}", CurrentUrl, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Pressing_f_forks_the_run()
    {
        var page = Open("/lab/main?e=30");
        await PressKeysAsync(page, "f");
        var fork = Assert.Single(Harness.Runs.All, run => run != Harness.Main);
        Assert.Contains($"b={fork.Name}", CurrentUrl, StringComparison.Ordinal);
        page.OpenDrawer(LabControlText.TabEvents);
        page.WaitForElement(".branches");
        Assert.Equal(RunBranchFinder.FindLastSharedEvent(Harness.Main, fork), Math.Min(Harness.Main.LastEvent, fork.LastEvent));
    }

    [Slow]
    [Fact]
    public async Task Pressing_v_toggles_the_counterexample_of_a_failed_assertion()
    {
        var run = Harness.Runs.Create(FailingScenario, seed: null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(6)), TestContext.Current.CancellationToken);
        var verdict = Assert.Single(run.CheckAssertions(), one => one.Outcome == VerdictOutcome.Fail);
        Assert.NotEmpty(verdict.Lines);
        var page = Open($"/lab/{run.Name}?e=1");
        await PressKeysAsync(page, "v");
        // The check runs in the background.
        page.WaitForAssertion(() => Assert.NotEmpty(page.FindAll(".flow-step")));
        Assert.Equal(verdict.Lines.Max(), GetCursor(page));
        Assert.Contains(verdict.Sentence, page.Find(".verdict-sentence").TextContent, StringComparison.Ordinal);
        Assert.Equal(
            Enumerable.Range(1, verdict.Lines.Length),
            page.FindAll(".flow-step")
                .Select(step => int.Parse(step.TextContent.Trim(), System.Globalization.CultureInfo.InvariantCulture)));
        Assert.Equal(verdict.Lines.Length, page.FindAll(".scrub-mark.is-violation").Count);
        await PressKeysAsync(page, "v");
        page.WaitForAssertion(() => Assert.Empty(page.FindAll(".flow-step")));
    }

    [Fact]
    public async Task Pressing_v_shows_a_notice_when_no_assertion_has_failed()
    {
        var page = Open("/lab/main?e=30");
        await PressKeysAsync(page, "v");
        page.WaitForAssertion(() => Assert.Contains(TimelineText.NoFailedAssertion, NoticeText, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Pressing_c_copies_the_link()
    {
        var module = BunitContext.JSInterop.SetupModule("./js/export.js");
        module.Setup<bool>("copyLink", _ => true).SetResult(true);
        var page = Open("/lab/main?e=30");
        await PressKeysAsync(page, "c");
        Assert.Contains(LabText.CopiedWithScenario, NoticeText, StringComparison.Ordinal);
        Assert.Single(module.Invocations["copyLink"]);
    }

    [Fact]
    public async Task Without_a_clipboard_the_script_gets_the_run_to_show_and_no_copy_is_reported()
    {
        var module = BunitContext.JSInterop.SetupModule("./js/export.js");
        module.Setup<bool>("copyLink", _ => true).SetResult(false);
        var page = Open("/lab/main?e=30");

        await PressKeysAsync(page, "c");

        var arguments = Assert.Single(module.Invocations["copyLink"]).Arguments;
        Assert.Matches("(^|&)(s|file)=", (string)arguments[0]!);
        Assert.Equal(LabText.CopyManually, arguments[1]);
        Assert.Equal(RunPageText.CloseCopyDialog, arguments[2]);
        Assert.DoesNotContain(LabText.Copied, NoticeText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pressing_slash_focuses_the_search_field_or_the_key_field()
    {
        var module = BunitContext.JSInterop.SetupModule("./js/page.js");
        module.Mode = JSRuntimeMode.Loose;
        module.Setup<bool>("focusOn", _ => true).SetResult(true);
        var page = Open("/lab/main?e=30&v=log");
        await PressKeysAsync(page, "/", "Shift+1", "/");
        Assert.Equal(["log-search", "log-search"], module.Invocations["focusOn"].Select(call => call.Arguments[0]));
        await PressKeysAsync(page, "1", "/");
        Assert.Equal("request-key", module.Invocations["focusOn"][^1].Arguments[0]);
    }

    [Fact]
    public async Task Pressing_b_shows_a_hint_when_no_prediction_is_open()
    {
        var page = Open("/lab/main?e=30");
        await PressKeysAsync(page, "b");
        Assert.Contains(ShortcutText.NoOpenQuestion, NoticeText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Exporting_a_view_as_csv_keeps_the_diagram_visible()
    {
        var module = BunitContext.JSInterop.SetupModule("./js/export.js");
        module.Mode = JSRuntimeMode.Loose;
        var page = Open("/lab/main?e=30");
        await page.OpenMenu("lab-share").First(button => button.TextContent == "CSV").ClickAsync(new());
        Assert.Equal(["ring", "csv", "main-ring-30"], module.Invocations["exportView"].Single().Arguments);
        Assert.NotEmpty(page.FindAll("svg.ring"));
    }

    private string CurrentUrl => BunitContext.Services.GetRequiredService<NavigationManager>().Uri;

    private string NoticeText =>
        string.Join('\n', BunitContext.Services.GetRequiredService<ISnackbar>().ShownSnackbars.Select(notice => notice.Message));

    private static long GetCursor(IRenderedComponent<Routes> page) =>
        long.Parse(page.Find(".place-event").TextContent.Split(' ')[1], System.Globalization.CultureInfo.InvariantCulture);

    private static async Task PressKeysAsync(IRenderedComponent<Routes> page, params string[] keys)
    {
        foreach (var key in keys)
        {
            await page.InvokeAsync(() => page.FindComponent<LabPage>().Instance.Workspace.Keyboard.OnKeyAsync(key));
        }
    }

    private IRenderedComponent<Routes> Open(string address)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(".lab");
        return page;
    }
}
