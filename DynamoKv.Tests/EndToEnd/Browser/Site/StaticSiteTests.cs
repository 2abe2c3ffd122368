using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Browser.Lessons;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Sessions.Library;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>
/// Tests that the static site produces the same runs as a server, and that runs survive links, reloads and going
/// offline.
/// </summary>
[Collection(StaticSiteCollection.Name)]
public sealed class StaticSiteTests(StaticSiteFixture fixture) : BrowserTest
{
    private const string ReadSavedScenarioScript = "() => localStorage.getItem('dynamokv-scenario:my-scenario.yaml')";

    private const string FillStorageScript = """
        () => {
          for (let length = 1 << 22, entry = 0; length > 0; entry++) {
            try { localStorage.setItem(`filling-${entry}`, 'x'.repeat(length)); } catch { length >>= 1; }
          }
        }
        """;

    private static readonly BuiltInScenarios Library = new(Repository.GetPath("scenarios"));

    /// <summary>The scenarios tested by default. Set DYNAMOKV_SCENARIOS=all to test the rest.</summary>
    private static readonly string[] DefaultScenarios = ["a-storm-of-faults", "stale-read-under-partition"];

    public static TheoryData<string> ScenarioNames => Environment.GetEnvironmentVariable("DYNAMOKV_SCENARIOS") == "all"
        ? [.. Library.All.Where(entry => entry.ParseResult.File?.Sweep.IsEmpty == true).Select(entry => entry.Id)]
        : [.. DefaultScenarios];

    [Theory]
    [MemberData(nameof(ScenarioNames))]
    public async Task A_run_in_the_browser_has_the_same_log_hash_as_a_native_run(string scenario)
    {
        var file = Library.All.Single(entry => entry.Id == scenario).ParseResult.File!;
        var outcome = ScenarioRunner.RunToEnd(file, file.Seed);
        await using var watched = await OpenAsync($"/lab/run-2?e={outcome.Lines}&v=log&s={scenario}.2");
        await HomePageDriver.ExpectEventAsync(watched.Page, outcome.Lines, ChromiumLauncher.LongTimeoutMs);

        var log = await DownloadAsync(watched.Page, "Log (NDJSON)");

        Assert.Equal(outcome.Hash, Convert.ToHexStringLower(SHA256.HashData(log)));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Manual_actions_survive_reloading_sharing_and_going_offline()
    {
        await using var watched = await OpenAsync("/", new() { ServiceWorkers = ServiceWorkerPolicy.Allow });
        var page = watched.Page;
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new Regex("^Write “milk”") }).ClickAsync();
        await Expect(page.Locator("svg.ring")).ToContainTextAsync("milk");
        await Expect(page.Locator(".tour-next"))
            .ToContainTextAsync("crash", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await page.Locator(".tour-next").BlurAsync();
        await page.Keyboard.PressAsync("Space");
        await Expect(HomePageDriver.GetPlaybackButton(page, "Play")).ToBeVisibleAsync();
        var moment = await HomePageDriver.GetCurrentEventAsync(page);
        await Expect(page).ToHaveURLAsync(new Regex($"#[?](.*&)?e={moment}&s=carts&did="));
        var link = page.Url;

        await LoadAsync(page, () => page.ReloadAsync());
        await HomePageDriver.ExpectEventAsync(page, moment);
        await Expect(page.Locator("svg.ring")).ToContainTextAsync("milk");

        await using var other = await OpenAsync(link[fixture.Address.Length..]);
        await HomePageDriver.ExpectEventAsync(other.Page, moment);
        await Expect(other.Page.Locator("svg.ring")).ToContainTextAsync("milk");

        // The service worker takes control only after caching every file.
        await page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null", null,
            new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await page.Context.SetOfflineAsync(true);
        // No file exists at this path.
        await LoadAsync(page, () => page.GotoAsync($"{fixture.Address}/lab/main?e=40&v=ring,flow"));
        await HomePageDriver.ExpectEventAsync(page, 40, ChromiumLauncher.LongTimeoutMs);
        watched.AssertNoErrors();
        other.AssertNoErrors();
    }

    [Fact]
    public async Task Links_keep_their_content_on_a_host_that_drops_queries()
    {
        await using var host = new StaticFileHost(fixture.Folder) { DropsQueries = true };
        await host.StartAsync();
        var options = new BrowserNewContextOptions
        {
            Permissions = ["clipboard-read", "clipboard-write"],
            ServiceWorkers = ServiceWorkerPolicy.Block,
        };
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture.Browser, host.Address, "/lab/run-2#?e=30&s=carts", options);
        var page = watched.Page;
        await HomePageDriver.ExpectEventAsync(page, 30);

        // A pasted link that differs only in its fragment does not load the page by itself.
        await page.GotoAsync($"{host.Address}/lab/run-2#?e=40&s=stale-read-under-partition");
        await HomePageDriver.ExpectEventAsync(page, 40, ChromiumLauncher.LongTimeoutMs);
        var link = new Regex("/lab/run-2#[?]e=40&.*s=stale-read-under-partition$");
        await Expect(page).ToHaveURLAsync(link);

        await page.EvaluateAsync("() => Blazor.navigateTo('scenarios')");
        await Expect(page.Locator("main h1")).ToHaveTextAsync("Scenarios");
        await page.GoBackAsync();
        await HomePageDriver.ExpectEventAsync(page, 40, ChromiumLauncher.LongTimeoutMs);
        await page.EvaluateAsync("async () => (await import('./js/export.js')).copyLink('s=stale-read-under-partition')");
        await PageAssert.EventuallyAsync(async () =>
            Assert.Matches(link, await page.EvaluateAsync<string>("() => navigator.clipboard.readText()")));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_first_lesson_can_be_completed()
    {
        await using var watched = await OpenAsync("/lessons/two-calls", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1440, Height = 1100 } });

        await new SimulatedStudent(watched.Page, LessonFiles.Load("two-calls")).CompleteLessonAsync();

        await Expect(watched.Page).ToHaveURLAsync(new Regex("/lessons$"));
        await Expect(watched.Page.Locator(".is-begun").First).ToHaveTextAsync(LessonText.IsDone);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Server_only_pages_explain_how_to_start_a_server()
    {
        await using var watched = await OpenAsync(
            "/", new BrowserNewContextOptions { ColorScheme = ColorScheme.Dark, ViewportSize = new ViewportSize { Width = 375, Height = 800 } });
        foreach (var (menuPath, needsServer) in new[]
                 {
                     ("Experiments/Scenarios", false), ("Experiments", false), ("Teach", false),
                     ("Lab/Runs", true), ("Learn/Lessons", false), ("Help", false),
                     ("Learn/Challenges", false), ("Learn/Practice", false), ("Learn/Homework", false),
                 })
        {
            await NavigateByMenuAsync(watched.Page, menuPath.Split('/'));
            await Expect(watched.Page.GetByText(LibraryText.Loading)).ToHaveCountAsync(0);
            await Expect(watched.Page.GetByText("dotnet run --project DynamoKv.Web", new PageGetByTextOptions { Exact = true })).ToHaveCountAsync(needsServer ? 1 : 0);
            await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page);
            await PageAssert.EventuallyAsync(async () =>
                Assert.True(await watched.Page.EvaluateAsync<bool>("document.documentElement.scrollWidth <= innerWidth"), $"{menuPath} is wider than a phone."));
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_scenario_is_reported_as_saved_only_once_it_is_in_browser_storage()
    {
        await using var watched = await OpenAsync("/scenarios/new/edit");
        var page = watched.Page;
        var save = page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Save", Exact = true });
        await page.EvaluateAsync(FillStorageScript);
        await save.ClickAsync();
        await Expect(page.GetByText(TextTemplate.Format(EditorText.NotSaved, "Browser storage is full"))).ToBeVisibleAsync();
        await Expect(page.GetByText("Saved as")).ToHaveCountAsync(0);

        await page.EvaluateAsync("() => localStorage.clear()");
        await save.ClickAsync();
        await Expect(page.GetByText("Saved as my-scenario.")).ToBeVisibleAsync();
        Assert.Contains("name: my-scenario", await page.EvaluateAsync<string>(ReadSavedScenarioScript), StringComparison.Ordinal);
        await Expect(page).ToHaveURLAsync(new Regex("/scenarios/my.my-scenario/edit"));

        await LoadAsync(page, () => page.GotoAsync(fixture.Address + "/scenarios"));
        var card = page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = "my-scenario" });
        await Expect(card).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Delete my-scenario" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = ControlText.DeleteYes, Exact = true }).ClickAsync();
        await Expect(card).ToHaveCountAsync(0);
        await PageAssert.EventuallyAsync(async () =>
            Assert.Null(await page.EvaluateAsync<string?>(ReadSavedScenarioScript)));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_hunt_in_the_browser_opens_the_shrunk_run_at_the_violation()
    {
        await using var watched = await OpenAsync("/scenarios/new/edit");

        await HuntDialogDriver.FindFailureAsync(watched.Page);
        await HuntDialogDriver.OpenFailureAsync(watched.Page);

        watched.AssertNoErrors();
    }

    private async Task<MonitoredBrowserPage> OpenAsync(string path, BrowserNewContextOptions? options = null)
    {
        // The service worker would download and cache the whole site again for every test.
        (options ??= new()).ServiceWorkers ??= ServiceWorkerPolicy.Block;
        var startTimestamp = Stopwatch.GetTimestamp();
        var watched = await MonitoredBrowserPage.OpenAsync(fixture.Browser, fixture.Address, path, options);
        await WaitForAppAsync(watched.Page, startTimestamp);
        return watched;
    }

    /// <summary>
    /// Navigates and waits for the app. Every page load restarts the app, so a later load can be slower than the first.
    /// </summary>
    private static async Task LoadAsync(IPage page, Func<Task> navigate)
    {
        var startTimestamp = Stopwatch.GetTimestamp();
        await navigate();
        await page.WaitUntilReadyAsync();
        await WaitForAppAsync(page, startTimestamp);
    }

    private static async Task WaitForAppAsync(IPage page, long startTimestamp)
    {
        // The heading appears once the app has loaded and replayed the run.
        await Expect(page.Locator("main h1")).ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        TestContext.Current.TestOutputHelper?.WriteLine($"{page.Url}: loaded after {Stopwatch.GetElapsedTime(startTimestamp).TotalSeconds:0.0} s");
    }

    private static async Task NavigateByMenuAsync(IPage page, string[] menuPath)
    {
        await page.Locator(".places-button").ClickAsync();
        await page.Locator("#places").GetByRole(AriaRole.Link, new LocatorGetByRoleOptions { Name = menuPath[0], Exact = true }).ClickAsync();
        if (menuPath is ["Lab", _])
        {
            await page.Locator("[aria-controls=lab-more]").ClickAsync();
            await page.GetByRole(AriaRole.Link, new() { Name = RunsText.AllRuns }).ClickAsync();
        }
        else if (menuPath is ["Experiments", _])
        {
            await page.GetByRole(AriaRole.Link, new() { Name = GalleryText.AllScenarios }).ClickAsync();
        }
        else if (menuPath.Length > 1)
        {
            await page.Locator(".place-tabs").GetByRole(AriaRole.Link, new LocatorGetByRoleOptions { Name = menuPath[1], Exact = true }).ClickAsync();
        }

        await Expect(page.Locator("main h1")).ToHaveTextAsync(menuPath[^1]);
    }

    private static async Task<byte[]> DownloadAsync(IPage page, string exportName)
    {
        await page.Locator("[aria-controls=lab-share]").ClickAsync();
        var download = await page.RunAndWaitForDownloadAsync(
            () => page.GetByRole(AriaRole.Link,
                new PageGetByRoleOptions { Name = TextTemplate.Format(LabText.SaveAs, exportName) }).ClickAsync());
        await using var content = await download.CreateReadStreamAsync();
        using var bytes = new MemoryStream();
        await content.CopyToAsync(bytes);
        return bytes.ToArray();
    }
}
