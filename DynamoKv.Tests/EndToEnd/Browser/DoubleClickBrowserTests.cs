using System.Text.RegularExpressions;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.UI.Experiments.Editing;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests that a button does its work once on a double click. Only a browser runs that rule.</summary>
[Collection(BrowserCollection.Name)]
public sealed class DoubleClickBrowserTests(BrowserFixture fixture) : BrowserTest
{
    // Blazor receives its events from the document.
    private const string RecordClicks = """
        () => {
            window.clicks = [];
            document.addEventListener('click', event => event.isTrusted && clicks.push(event.detail), true);
        }
        """;

    private static readonly string[] Pages =
    [
        "/", "/lab/main", "/cluster", "/keys", "/cluster/membership", "/cluster/repairs", "/scenarios", "/practice",
    ];

    [Fact]
    public async Task A_random_user_never_sends_a_second_click_to_the_page()
    {
        await using var server = await RealServer.StartAsync(); // The buttons change the main run.
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture.Browser, server.Address);
        var (page, random) = (watched.Page, new DeterministicRandom(1));
        var buttons = page.Locator("main button:visible:enabled:not([data-repeatable], [aria-disabled], .skip-link)");
        foreach (var path in Pages)
        {
            await page.GotoAndWaitAsync(server.Address + path);
            await Expect(buttons.First).ToBeVisibleAsync();
            await page.EvaluateAsync(RecordClicks);

            await buttons.Nth(random.NextInt32(await buttons.CountAsync())).DblClickAsync();

            Assert.Equal("1", await page.EvaluateAsync<string>("clicks.join()"));
        }
    }

    [Fact]
    public async Task A_double_click_downloads_one_file_and_opens_one_run()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/scenarios/new/edit");
        var (page, main) = (watched.Page, watched.Page.Locator("main"));
        await Expect(page.Locator($"#{TextEditor.FieldId}")).ToBeEditableAsync();
        var earlierRuns = fixture.Runs.All.Select(run => run.Name).ToArray();
        var downloads = 0;
        page.Download += (_, _) => Interlocked.Increment(ref downloads);

        await page.RunAndWaitForDownloadAsync(() => HomePageDriver.GetButton(main, EditorText.Download).DblClickAsync());
        await HomePageDriver.GetButton(main, EditorText.Run).DblClickAsync();

        await Expect(page).ToHaveURLAsync(new Regex("/lab/run-"));
        await Expect(page.Locator(".where-run")).ToBeAttachedAsync();
        Assert.Equal(1, downloads);
        Assert.Single(fixture.Runs.All.Select(run => run.Name).Except(earlierRuns));
    }

    [Fact]
    public async Task A_stepper_receives_every_click()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/");
        var page = watched.Page;
        await HomePageDriver.OpenPrivateRunAsync(page);
        await HomePageDriver.PauseAsync(page);
        await page.EvaluateAsync(RecordClicks);

        await HomePageDriver.GetPlaybackButton(page, PlaybackText.StepBack).DblClickAsync();

        Assert.Equal("1,2", await page.EvaluateAsync<string>("clicks.join()"));
    }
}
