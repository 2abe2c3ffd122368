// Tests what a single user sees and does from the start page onward in a real browser.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Browser.Lab;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class HomePageBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task The_run_is_playing_when_the_page_opens()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");

        await HomePageDriver.ContinueInLabAsync(watched.Page);
        var before = await HomePageDriver.GetCurrentEventAsync(watched.Page);
        await HomePageDriver.ExpectOtherEventAsync(watched.Page, before);
        Assert.True(await HomePageDriver.GetCurrentEventAsync(watched.Page) > before);
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData(1280, ColorScheme.Light)]
    [InlineData(375, ColorScheme.Dark)]
    public async Task Every_step_of_the_tour_is_legible_and_works_by_keyboard(int width, ColorScheme scheme)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/?run={fixture.Runs.Create(null).Name}",
            new BrowserNewContextOptions { ViewportSize = new() { Width = width, Height = 720 }, ColorScheme = scheme });
        var (page, button) = (watched.Page, watched.Page.Locator(".tour-next"));
        await HomePageDriver.WaitUntilLoadedAsync(page);
        await button.FocusAsync();

        string[] labels =
            ["Write", "crash", "read", "change", "restart", "split the", "“eggs”", "“tea”", "heal", "read", StartText.DoLearn];
        foreach (var label in labels)
        {
            await Expect(button).ToContainTextAsync(label, new() { Timeout = ChromiumLauncher.LongTimeoutMs });
            ProblemAssert.None(await PictureGeometry.FindProblemsAsync(page, label));
            await LabPageDriver.AssertNoHorizontalOverflowAsync(page, label);
            await Expect(width > 375 ? page.Locator(".start-links") : button).ToBeInViewportAsync(new() { Ratio = 1 });
            if (label != StartText.DoLearn)
            {
                await page.Keyboard.PressAsync("Enter");
            }
        }

        await Expect(page.Locator(".tour-text")).ToContainTextAsync("“eggs” and “tea”");
        await Expect(page.Locator(".client-card .slip-value")).ToHaveTextAsync(["eggs", "tea"]);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Pressing_enter_on_a_node_moves_focus_to_its_actions()
    {
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture, $"/?run={fixture.Runs.Create(null).Name}");
        var page = watched.Page;
        await HomePageDriver.WaitUntilLoadedAsync(page);
        await PictureGeometry.WaitUntilSettledAsync(page);

        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new Regex("^Node E:") }).PressAsync("Enter");
        var crash = HomePageDriver.GetButton(page.GetByLabel("Actions for node E"), "Crash");
        await Expect(crash).ToBeFocusedAsync();
        await crash.PressAsync("Enter");

        await Expect(page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new Regex("^Node E: down") })).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Dragging_a_line_across_the_ring_partitions_it_until_it_is_healed()
    {
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture, $"/?run={fixture.Runs.Create(null).Name}");
        var page = watched.Page;
        await HomePageDriver.WaitUntilLoadedAsync(page);
        await PictureGeometry.WaitUntilSettledAsync(page);
        var ring = (await HomePageDriver.GetRing(page).BoundingBoxAsync())!;

        await page.Mouse.MoveAsync(ring.X + (ring.Width * 0.15f), ring.Y + (ring.Height * 0.57f));
        await page.Mouse.DownAsync();
        await page.Mouse.MoveAsync(ring.X + (ring.Width * 0.9f), ring.Y + (ring.Height * 0.57f));
        await page.Mouse.UpAsync();
        await Expect(page.Locator("svg.ring .wall")).ToHaveCountAsync(1);

        await page.GetByLabel(NodeToolText.HealPartition).ClickAsync();
        await Expect(page.Locator("svg.ring .wall")).ToHaveCountAsync(0);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_put_from_the_form_shows_its_result_and_a_caption()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        await HomePageDriver.ContinueInLabAsync(watched.Page);

        await HomePageDriver.PutAsync(watched.Page, "tea-form", "green");

        await Expect(watched.Page.GetByText("tea-form was acknowledged by a quorum")).ToBeAttachedAsync();
        await Expect(HomePageDriver.GetCaptionsContaining(watched.Page, "tea-form").First).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_put_through_the_api_appears_on_the_page()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        await HomePageDriver.WaitUntilLoadedAsync(watched.Page);

        await PutAsync("tea-terminal");

        await Expect(watched.Page.Locator(".node .slip-value")).ToHaveTextAsync(["mint", "mint", "mint"]);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_tour_is_private_but_still_shows_a_put_through_the_api()
    {
        await using var first = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        await HomePageDriver.WaitUntilLoadedAsync(first.Page);
        await first.Page.Locator(".tour-next").ClickAsync();
        await Expect(first.Page.Locator(".tour-next")).ToContainTextAsync("crash");

        await using var second = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        await Expect(second.Page.Locator(".tour-text")).ToContainTextAsync(StartText.IntroEmpty);
        await PutAsync("tea-during-tour");

        await Expect(first.Page.Locator(".node .slip-value")).ToHaveTextAsync(["mint", "mint", "mint"]);
        first.AssertNoErrors();
    }

    [Fact]
    public async Task A_node_can_be_crashed_and_restarted_with_the_mouse()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        var page = watched.Page;
        await HomePageDriver.OpenPrivateRunAsync(page);

        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabNodes);
        var faults = page.Locator(".node-tools");
        await HomePageDriver.GetNodeRow(page, "E").ClickAsync();
        await HomePageDriver.GetButton(faults, "Crash").ClickAsync();
        await Expect(HomePageDriver.GetNodeRow(page, "E", "down")).ToBeVisibleAsync();

        await HomePageDriver.GetButton(faults, "Restart").ClickAsync();
        await Expect(HomePageDriver.GetNodeRow(page, "E", "up")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_step_back_button_shows_the_previous_event()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        var page = watched.Page;
        await HomePageDriver.ContinueInLabAsync(page);

        var here = await HomePageDriver.PauseAsync(page);
        await HomePageDriver.GetPlaybackButton(page, "Step back").ClickAsync();

        await HomePageDriver.ExpectEventAsync(page, here - 1);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_now_button_returns_to_the_present_after_scrubbing()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        var page = watched.Page;
        await HomePageDriver.ContinueInLabAsync(page);

        await HomePageDriver.PauseAsync(page);
        await HomePageDriver.GetPanel(page, PlaybackText.Title).GetByRole(AriaRole.Slider).FillAsync("3");
        await HomePageDriver.ExpectEventAsync(page, 3);

        await HomePageDriver.GetPlaybackButton(page, "Now").ClickAsync();
        await HomePageDriver.ExpectOtherEventAsync(page, 3);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Two_browsers_on_the_shared_run_see_the_same_event()
    {
        await using var left = await MonitoredBrowserPage.OpenAsync(fixture, "/?run=main");
        await using var right = await MonitoredBrowserPage.OpenAsync(fixture, "/?run=main");
        await HomePageDriver.ContinueInLabAsync(left.Page);
        await HomePageDriver.ContinueInLabAsync(right.Page);

        await HomePageDriver.PutAsync(left.Page, "tea-shared", "black");

        await Expect(HomePageDriver.GetCaptionsContaining(left.Page, "tea-shared").First).ToBeVisibleAsync();
        await Expect(HomePageDriver.GetCaptionsContaining(right.Page, "tea-shared").First).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_private_run_has_its_own_url()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");

        await HomePageDriver.OpenPrivateRunAsync(watched.Page);

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task An_unknown_run_shows_an_error_with_a_link_to_the_shared_run()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/lab/nowhere");

        await Expect(watched.Page.GetByText(RunPageText.UnknownRunTitle)).ToBeVisibleAsync();
        await watched.Page.GetByText("Open the shared run").ClickAsync();
        await HomePageDriver.ContinueInLabAsync(watched.Page);
    }

    private async Task PutAsync(string key)
    {
        using var client = new HttpClient();
        using var body = new StringContent("{\"value\": \"mint\"}", Encoding.UTF8, "application/json");
        using var response = await client.PutAsync(new Uri($"{fixture.Address}/api/v1/data/{key}"), body, TestContext.Current.CancellationToken);
        response.EnsureSuccessStatusCode();
    }
}
