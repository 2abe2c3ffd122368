using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Architecture;
using DynamoKv.Tests.Browser.Lessons;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Components.Texts;
using DynamoKv.Web.Sessions.Library;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>The lab as a folder of files: the same runs as a server's, and what a link, a reload and no network leave of them.</summary>
[Collection(SiteCollection.Name)]
public sealed class SiteTests(SiteFixture fixture) : BrowserTest
{
    /// <summary>Milliseconds in which the browser makes a whole run, or its log: it interprets the engine, beside other tests.</summary>
    private const float Computing = 60_000;

    /// <summary>Milliseconds in which it starts the program, and makes the run of the address.</summary>
    private const float Loading = 120_000;

    private const string ReadSaved = "() => localStorage.getItem('dynamokv-scenario:my-scenario.yaml')";

    private const string FillStorage = """
        () => {
          for (let length = 1 << 22, entry = 0; length > 0; entry++) {
            try { localStorage.setItem(`filling-${entry}`, 'x'.repeat(length)); } catch { length >>= 1; }
          }
        }
        """;

    private static readonly BuiltInScenarios Library = new(Repository.PathOf("scenarios"));

    /// <summary>All others run with DYNAMOKV_SCENARIOS=all.</summary>
    private static readonly string[] Usual = ["a-storm-of-faults", "stale-read-under-partition"];

    public static TheoryData<string> Names => Environment.GetEnvironmentVariable("DYNAMOKV_SCENARIOS") == "all"
        ? [.. Library.All.Where(entry => entry.Reading.File?.Sweep.IsEmpty == true).Select(entry => entry.Id)]
        : [.. Usual];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_link_makes_the_same_run_event_for_event_as_the_engine_does_outside_of_a_browser(string scenario)
    {
        var file = Library.All.Single(entry => entry.Id == scenario).Reading.File!;
        var outcome = ScenarioRunner.RunToEnd(file, file.Seed);
        await using var watched = await OpenAsync($"/lab/run-2?e={outcome.Lines}&v=log&s={scenario}");
        await PlayPage.IsAtAsync(watched.Page, outcome.Lines);

        var log = await SaveAsync(watched.Page, "Log (NDJSON)");

        Assert.Equal(outcome.Hash, Convert.ToHexStringLower(SHA256.HashData(log)));
        watched.AssertClean();
    }

    [Fact]
    public async Task What_was_done_by_hand_is_there_after_a_reload_in_another_browser_and_without_a_network()
    {
        await using var watched = await OpenAsync("/");
        var page = watched.Page;
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { NameRegex = new Regex("^Write “milk”") }).ClickAsync();
        await Expect(page.Locator("svg.ring")).ToContainTextAsync("milk");
        var moment = await PlayPage.PauseAsync(page);
        await page.WaitForURLAsync(new Regex($"[?&]e={moment}&did="));
        var link = page.Url;

        await LoadAsync(page, () => page.ReloadAsync());
        await PlayPage.IsAtAsync(page, moment);
        await Expect(page.Locator("svg.ring")).ToContainTextAsync("milk");

        await using var other = await OpenAsync(link[fixture.Address.Length..]);
        await PlayPage.IsAtAsync(other.Page, moment);
        await Expect(other.Page.Locator("svg.ring")).ToContainTextAsync("milk");

        // It controls the page when it has kept every file, which takes long while others use the processors.
        await page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null", null, new PageWaitForFunctionOptions { Timeout = 90_000 });
        await page.Context.SetOfflineAsync(true);
        await LoadAsync(page, () => page.GotoAsync($"{fixture.Address}/lab/main?e=40&v=ring,flow")); // no file is there
        await PlayPage.IsAtAsync(page, 40);
        watched.AssertClean();
        other.AssertClean();
    }

    [Fact]
    public async Task The_first_lesson_is_taken_to_its_end()
    {
        await using var watched = await OpenAsync("/lessons/two-calls", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1440, Height = 1100 } });

        await new Student(watched.Page, LessonFiles.Of("two-calls")).TakeAsync(("merge", 0), watching: 10, acting: 10);

        await watched.Page.WaitForURLAsync(new Regex("/lessons$"));
        await Expect(watched.Page.Locator(".is-begun").First).ToHaveTextAsync(LessonText.IsDone);
        watched.AssertClean();
    }

    [Fact]
    public async Task On_a_phone_all_pages_fit_and_what_takes_a_server_says_how_to_start_one()
    {
        await using var watched = await OpenAsync(
            "/", new BrowserNewContextOptions { ColorScheme = ColorScheme.Dark, ViewportSize = new ViewportSize { Width = 375, Height = 800 } });
        foreach (var (place, needsServer) in new[]
                 {
                     ("Experiments/Scenarios", false), ("Experiments/Measurements", true), ("Experiments/Runs", true), ("Lessons/Lessons", false), ("Lessons/Class", true), ("Help", true),
                 })
        {
            await GoToAsync(watched.Page, place.Split('/'));
            await Expect(watched.Page.GetByText("dotnet run --project DynamoKv.Web", new PageGetByTextOptions { Exact = true })).ToHaveCountAsync(needsServer ? 1 : 0);
            await Accessibility.HasNoSeriousFindingAsync(watched.Page);
            Assert.True(await watched.Page.EvaluateAsync<bool>("document.documentElement.scrollWidth <= innerWidth"), $"{place} is wider than a phone.");
        }

        watched.AssertClean();
    }

    [Fact]
    public async Task A_scenario_is_called_saved_when_the_browser_has_it_and_is_there_the_next_time()
    {
        await using var watched = await OpenAsync("/scenarios/new/edit");
        var page = watched.Page;
        var save = page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Save", Exact = true });
        await page.EvaluateAsync(FillStorage);
        await save.ClickAsync();
        await Expect(page.GetByText(TextTemplate.Fill(EditorText.NotSaved, "Browser storage is full"))).ToBeVisibleAsync();
        await Expect(page.GetByText("Saved as")).ToHaveCountAsync(0);

        await page.EvaluateAsync("() => localStorage.clear()");
        await save.ClickAsync();
        await Expect(page.GetByText("Saved as my-scenario.")).ToBeVisibleAsync();
        Assert.Contains("name: my-scenario", await page.EvaluateAsync<string>(ReadSaved), StringComparison.Ordinal);
        await page.WaitForURLAsync(new Regex("/scenarios/my.my-scenario/edit"));

        await LoadAsync(page, () => page.GotoAsync(fixture.Address + "/scenarios"));
        var card = page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = "my-scenario" });
        await Expect(card).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Delete my-scenario" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = LibraryText.DeleteYes, Exact = true }).ClickAsync();
        await Expect(card).ToHaveCountAsync(0);
        Assert.Null(await page.EvaluateAsync<string?>(ReadSaved));
        watched.AssertClean();
    }

    private async Task<WatchedPage> OpenAsync(string path, BrowserNewContextOptions? options = null)
    {
        var began = Stopwatch.GetTimestamp();
        var watched = await WatchedPage.OpenAsync(fixture.Browser, fixture.Address, path, options);
        await IsThereAsync(watched.Page, began);
        return watched;
    }

    /// <summary>Each load starts the whole program anew: a later one may take longer than the first.</summary>
    private static async Task LoadAsync(IPage page, Func<Task> navigate)
    {
        var began = Stopwatch.GetTimestamp();
        await navigate();
        await IsThereAsync(page, began);
    }

    private static async Task IsThereAsync(IPage page, long began)
    {
        await Expect(page.Locator("main h1")).ToBeVisibleAsync(new LocatorAssertionsToBeVisibleOptions { Timeout = Loading }); // it is loaded, and the run made
        TestContext.Current.TestOutputHelper?.WriteLine($"{page.Url}: there after {Stopwatch.GetElapsedTime(began).TotalSeconds:0.0} s");
    }

    private static async Task GoToAsync(IPage page, string[] place)
    {
        await page.Locator(".places-button").ClickAsync();
        await page.Locator("#places").GetByRole(AriaRole.Link, new LocatorGetByRoleOptions { Name = place[0], Exact = true }).ClickAsync();
        if (place.Length > 1)
        {
            await page.Locator(".place-tabs").GetByRole(AriaRole.Link, new LocatorGetByRoleOptions { Name = place[1], Exact = true }).ClickAsync();
        }

        await Expect(page.Locator("main h1")).ToHaveTextAsync(place[^1]);
    }

    private static async Task<byte[]> SaveAsync(IPage page, string what)
    {
        await page.Locator("[aria-controls=lab-more]").ClickAsync();
        var download = await page.RunAndWaitForDownloadAsync(
            () => page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = TextTemplate.Fill(LabText.SaveAs, what) }).ClickAsync(new LocatorClickOptions { Timeout = Computing }),
            new PageRunAndWaitForDownloadOptions { Timeout = Computing });
        await using var content = await download.CreateReadStreamAsync();
        using var bytes = new MemoryStream();
        await content.CopyToAsync(bytes);
        return bytes.ToArray();
    }
}
