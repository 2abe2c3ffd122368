// Tests that every Lab feature can be used with the keyboard alone.
using System.Text.RegularExpressions;
using DynamoKv.Web.UI.Player.Faults;
using DynamoKv.Web.UI.Player.Navigation;
using DynamoKv.Web.UI.Views.Log;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class LabKeyboardTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task The_fault_panel_takes_the_focus_and_keeps_it_when_a_button_is_disabled_or_removed()
    {
        var run = fixture.Runs.Create(seed: 7);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}");
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        var (node, panel) = (page.Locator("#" + FaultPanel.NodeFieldId), page.Locator(".faults"));

        await page.Locator("[aria-controls=lab-faults]").PressAsync("Enter");
        await page.GetByText(LabControlText.AllFaults).PressAsync("Enter");
        await Expect(node).ToBeFocusedAsync();

        await node.SelectOptionAsync("C");
        var crash = panel.GetByRole(AriaRole.Button, new() { Name = "Crash", Exact = true });
        await crash.PressAsync("Enter");
        await Expect(crash).ToBeDisabledAsync();
        await Expect(panel.Locator("fieldset").First).ToBeFocusedAsync();

        var restart = panel.Locator(".still-list button");
        await restart.PressAsync("Enter");
        await Expect(restart).ToHaveCountAsync(0);
        await Expect(panel.Locator("fieldset").Last).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Playback_and_view_selection_can_be_controlled_by_keyboard()
    {
        var run = fixture.Runs.Create(seed: 7);
        run.Controls!.AdvanceTo(Instant.Zero + TimeSpan.FromSeconds(5), TestContext.Current.CancellationToken);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}");
        var (page, keys) = (watched.Page, watched.Page.Keyboard);
        await LabPageDriver.WaitUntilReadyAsync(page);

        await keys.PressAsync("Space");
        await Expect(HomePageDriver.GetPlaybackButton(page, "Play")).ToBeVisibleAsync();
        await keys.PressAsync(".");
        await Expect(HomePageDriver.GetPlaybackButton(page, "Pause")).ToBeVisibleAsync();
        await keys.PressAsync(".");
        await Expect(HomePageDriver.GetPlaybackButton(page, "Play")).ToBeVisibleAsync();

        var position = await HomePageDriver.GetCurrentEventAsync(page);
        await keys.PressAsync("ArrowLeft");
        await HomePageDriver.ExpectEventAsync(page, position - 1);
        await keys.PressAsync("ArrowRight");
        await HomePageDriver.ExpectEventAsync(page, position);
        await keys.PressAsync("Home");
        await HomePageDriver.ExpectEventAsync(page, 0);

        var speed = page.Locator(".speed-word");
        var before = await speed.InnerTextAsync();
        await keys.PressAsync("]");
        await Expect(speed).Not.ToHaveTextAsync(before);
        await keys.PressAsync("[");
        await Expect(speed).ToHaveTextAsync(before);

        string[] shown = ["2 Flow", "Shift+Digit3 Flow Versions", "Shift+Digit4 Flow Versions Merkle",
            "Shift+Digit5 Flow Versions Merkle State", "Shift+Digit3 Flow Merkle State",
            "6 Log", "7 Plots", "Shift+Digit7 Plots", "8 Topology", "1 Ring"];
        foreach (var (key, views) in shown.Select(line => line.Split(' ')).Select(fields => (fields[0], fields[1..])))
        {
            await keys.PressAsync(key);
            await LabPageDriver.WaitForViewsAsync(page, views);
        }

        await keys.PressAsync("t");
        await Expect(LabPageDriver.GetPane(page, "Ring").GetByRole(AriaRole.Table).First).ToBeVisibleAsync();
        await keys.PressAsync("t");
        await keys.PressAsync("2");
        await page.Locator(".flow-all").PressAsync("Enter");
        await keys.PressAsync("y");
        await Expect(LabPageDriver.GetPane(page, "Flow").GetByRole(AriaRole.Button, new() { Name = "Arrange by cause" })).ToBeVisibleAsync();
        await keys.PressAsync("?");
        await Expect(page.GetByRole(AriaRole.Dialog)).ToBeVisibleAsync();
        await keys.PressAsync("Escape");
        await Expect(page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);

        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabNodes);
        await HomePageDriver.GetNodeRow(page, "B").FocusAsync();
        await keys.PressAsync("Enter");
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabViews);
        await Expect(page.Locator(".inspector h3")).ToHaveTextAsync("Node B");
        await keys.PressAsync("Escape");
        await Expect(page.Locator(".inspector h3")).ToHaveCountAsync(0);

        await keys.PressAsync("End");
        await Expect(HomePageDriver.GetPlaybackButton(page, "Pause")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Requests_and_faults_can_be_triggered_by_keyboard()
    {
        var run = fixture.Runs.Create(seed: 8);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?v=log");
        var (page, keys) = (watched.Page, watched.Page.Keyboard);
        await LabPageDriver.WaitUntilReadyAsync(page);

        await keys.PressAsync("g");
        var form = HomePageDriver.GetPanel(page, RequestText.Title);
        await Expect(form.GetByLabel("Key", new() { Exact = true })).ToBeFocusedAsync();
        await keys.TypeAsync("knight");
        await keys.PressAsync("Enter");
        await Expect(form.GetByText(TextTemplate.Format(RequestText.ResultNotFound, "knight"))).ToBeVisibleAsync();
        await keys.PressAsync("Escape");
        await Expect(form.GetByLabel("Key", new() { Exact = true })).Not.ToBeFocusedAsync();
        await keys.PressAsync("w");
        await Expect(form.GetByLabel("Value", new() { Exact = true })).ToBeFocusedAsync();
        await keys.TypeAsync("sir");
        await keys.PressAsync("Enter");
        await Expect(form.GetByText("knight was acknowledged")).ToBeVisibleAsync();
        await keys.PressAsync("Escape");

        await keys.PressAsync("k");
        await Expect(page.Locator(".mud-snackbar").GetByText(FaultText.ChooseFirst).First).ToBeVisibleAsync();
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabNodes);
        await HomePageDriver.GetNodeRow(page, "E").FocusAsync();
        await keys.PressAsync("Enter");
        await keys.PressAsync("k");
        await Expect(HomePageDriver.GetNodeRow(page, "E", "down")).ToBeVisibleAsync();
        await keys.PressAsync("k");
        await Expect(HomePageDriver.GetNodeRow(page, "E", "up")).ToBeVisibleAsync();
        await keys.PressAsync("z");
        await Expect(HomePageDriver.GetNodeRow(page, "E", "paused")).ToBeVisibleAsync();
        await keys.PressAsync("z");
        await Expect(HomePageDriver.GetNodeRow(page, "E", "up")).ToBeVisibleAsync();

        var faults = HomePageDriver.GetPanel(page, FaultText.FaultsTitle);
        await keys.PressAsync("p");
        await Expect(faults.GetByRole(AriaRole.Checkbox).First).ToBeFocusedAsync();
        await keys.PressAsync("Space");
        await Expect(faults.GetByRole(AriaRole.Checkbox).First).ToBeCheckedAsync();
        // A button is not a tab stop until it is enabled.
        await new KeyboardUser(page).ActivateAsync(HomePageDriver.GetButton(faults, FaultText.PartitionButton));
        await Expect(faults.GetByText("a network partition between").First).ToBeVisibleAsync();
        await keys.PressAsync("l");
        await Expect(faults.GetByRole(AriaRole.Slider)).ToBeFocusedAsync();
        await keys.PressAsync("Tab");
        await keys.PressAsync("Enter");
        await Expect(faults.GetByRole(AriaRole.Listitem)).ToHaveCountAsync(2);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Run_details_are_reachable_by_keyboard()
    {
        var run = LabPageDriver.CreateRun(fixture);
        var operation = run.ReadLog(1, (int)run.LastEvent).Select(entry => entry.What).OfType<WorldEvent.ClientAsked>().First().Operation;
        var steps = run.ReadLog(1, (int)run.LastEvent).Where(entry => OperationEventFinder.BelongsToOperation(entry.What, operation)).Select(entry => entry.Number).ToArray();
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?e={steps[1]}&v=log&sel=op:{operation.Entry}.{operation.Number}");
        var (page, keys) = (watched.Page, watched.Page.Keyboard);
        await LabPageDriver.WaitUntilReadyAsync(page);
        await keys.PressAsync("Shift+ArrowRight");
        await HomePageDriver.ExpectEventAsync(page, steps[2]);
        await keys.PressAsync("Shift+ArrowLeft");
        await keys.PressAsync("Shift+ArrowLeft");
        await HomePageDriver.ExpectEventAsync(page, steps[0]);

        var violation = TimelineMarker.GetFailedVerdicts(run.Verdicts).First();
        await keys.PressAsync("n");
        await HomePageDriver.ExpectEventAsync(page, AnomalyFinder.FindNext(run, steps[0], violation.Lines)!.Value);
        await keys.PressAsync("v");
        await Expect(page.Locator(".verdict-sentence")).ToContainTextAsync(violation.Sentence);
        await LabPageDriver.WaitForViewsAsync(page, "Log", "Flow");
        await Expect(LabPageDriver.GetPane(page, "Flow").Locator(".flow-step")).ToHaveCountAsync(violation.Lines.Length);
        await keys.PressAsync("v");
        await Expect(page.Locator(".verdict-sentence")).ToHaveCountAsync(0);

        await keys.PressAsync("x");
        await Expect(page.Locator(".mud-snackbar").GetByText(FaultText.NoMessage).First).ToBeVisibleAsync();
        await keys.PressAsync("Home");
        await keys.PressAsync("f");
        await Expect(page).ToHaveURLAsync(new Regex("b=run-[0-9]+"));

        foreach (var (key, name) in new[] { ("x", "drop"), ("d", "delay"), ("u", "duplicate") })
        {
            var (number, at) = FindFirstSentMessage(run);
            await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?e={at}&v=flow&sel=msg:{number}");
            await keys.PressAsync(key);
            await Expect(page).ToHaveURLAsync(new Regex("b=run-[0-9]+"));
            await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabEvents);
            await Expect(HomePageDriver.GetPanel(page, PlaybackText.ScenarioTitle).GetByText(new Regex($"{name}")).First).ToBeVisibleAsync();
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Single_key_shortcuts_are_ignored_in_text_fields_and_when_disabled()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?e=100&v=log");
        var (page, keys) = (watched.Page, watched.Page.Keyboard);
        await LabPageDriver.WaitUntilReadyAsync(page);
        var search = LabPageDriver.GetPane(page, "Log").GetByRole(AriaRole.Searchbox);
        await search.FocusAsync();
        await keys.TypeAsync("2kf.?");
        await keys.PressAsync("ArrowLeft");
        await Expect(search).ToHaveValueAsync("2kf.?");
        await keys.PressAsync("Escape");
        await Expect(search).Not.ToBeFocusedAsync();
        await keys.PressAsync("ArrowRight");
        await HomePageDriver.ExpectEventAsync(page, 101);
        await LabPageDriver.WaitForViewsAsync(page, "Log");
        await Expect(page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);

        await page.EvaluateAsync("() => localStorage.setItem('dynamokv-settings', '{\"has_letter_keys\": false}')");
        await page.ReloadAndWaitAsync();
        await LabPageDriver.WaitUntilReadyAsync(page);
        await Expect(page.Locator("html[data-letters=off]")).ToHaveCountAsync(1);
        foreach (var letter in new[] { "2", "t", "f", ".", "n", "?" })
        {
            await keys.PressAsync(letter);
        }

        // Arrow keys still work, so a handled arrow key proves that the earlier keys were processed.
        await keys.PressAsync("ArrowRight");
        await HomePageDriver.ExpectEventAsync(page, 102);
        await LabPageDriver.WaitForViewsAsync(page, "Log");
        await Expect(page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Remapped_shortcuts_take_effect_and_survive_a_reload()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help");
        var (page, keys) = (watched.Page, watched.Page.Keyboard);
        var statusMessage = page.Locator(".key-said");
        var tableKey = page.GetByLabel(TextTemplate.Format(SettingsText.ShortcutLabel, ShortcutText.Table));
        var helpKey = page.GetByLabel(TextTemplate.Format(SettingsText.ShortcutLabel, ShortcutText.Help));
        await tableKey.FillAsync("k");
        await Expect(statusMessage).ToContainTextAsync(TextTemplate.Format(SettingsText.ShortcutTaken, "K", ShortcutText.Crash));
        await Expect(tableKey).ToHaveValueAsync("T");
        await tableKey.FillAsync("q");
        await Expect(statusMessage).ToContainTextAsync(TextTemplate.Format(SettingsText.ShortcutChanged, "Q", ShortcutText.Table));
        await helpKey.FillAsync("h");
        await Expect(statusMessage).ToContainTextAsync(TextTemplate.Format(SettingsText.ShortcutChanged, "H", ShortcutText.Help));
        await helpKey.BlurAsync();
        await keys.PressAsync("?");
        await keys.PressAsync("h");
        await Expect(page.GetByRole(AriaRole.Dialog).Locator(".key-list div").Filter(new LocatorFilterOptions { HasText = ShortcutText.Help }).Locator("kbd")).ToHaveTextAsync("H");

        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?e=100&v=ring");
        var pane = LabPageDriver.GetPane(page, "Ring");
        await Expect(HomePageDriver.GetButton(pane, "Table")).ToHaveAttributeAsync("title", $"{ViewText.AsTableHint} (Q)");
        await keys.PressAsync("t");
        await keys.PressAsync("q");
        await Expect(HomePageDriver.GetButton(pane, ViewText.AsDiagram)).ToHaveAttributeAsync("title", $"{ViewText.AsDiagramHint} (Q)");
        await page.ReloadAndWaitAsync();
        await LabPageDriver.WaitUntilReadyAsync(page);
        await keys.PressAsync("q");
        await Expect(HomePageDriver.GetButton(pane, ViewText.AsDiagram)).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    private static (long Number, long At) FindFirstSentMessage(IClusterSession run)
    {
        var entry = run.ReadLog(1, (int)run.LastEvent).First(entry => entry.What is WorldEvent.MessageSent { Message: Message.OfOperation, ArrivesAt: not null });
        return (((WorldEvent.MessageSent)entry.What).Number, entry.Number);
    }
}
