// Tests that controls and the views they affect are visible together without scrolling.
using DynamoKv.Engine.Scenarios;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class InitialViewportTests(BrowserFixture fixture) : BrowserTest
{
    private const string PlaybackBarSelector = ".lab-now";

    [Fact]
    public async Task On_a_phone_the_playback_bar_stays_at_the_bottom_of_the_screen()
    {
        await using var watched = await OpenAsync(CreatePausedRunPath(), 375, 740);
        var page = watched.Page;
        await PageAssert.EventuallyAsync(async () =>
        {
            Assert.Equal(740, await GetBottomAsync(page, PlaybackBarSelector));
            Assert.InRange(await GetTopAsync(page, PlaybackBarSelector), 580, 740);

            Assert.InRange(await GetBottomAsync(page, ".ring-picture"), 0, await GetTopAsync(page, PlaybackBarSelector));
        });
        await HomePageDriver.GetPlaybackButton(page, "Play").ClickAsync();
        await Expect(HomePageDriver.GetPlaybackButton(page, "Pause")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData(375)]
    [InlineData(1280)]
    public async Task A_new_caption_does_not_shift_the_ring_or_the_controls(int width)
    {
        // The default run opens on its cart, which already has a caption.
        var start = CreatePausedRunPath(ScenarioReader.Require("dynamokv: 1\nname: no-keys"));
        await using var watched = await OpenAsync(start, width, 740);
        var page = watched.Page;
        await Expect(page.Locator("#view-ring + .view-now")).ToHaveCountAsync(0);
        var before = (await GetTopAsync(page, "svg.ring"), await GetTopAsync(page, ".lab-controls"));

        await LabPageDriver.NavigateAsync(page, fixture, $"{start}&k=cart:mum");

        // This caption takes two lines on a phone.
        await Expect(page.Locator("#view-ring + .view-now")).ToContainTextAsync(RingText.LeadNotWritten);
        await PageAssert.EventuallyAsync(async () =>
            Assert.Equal(before, (await GetTopAsync(page, "svg.ring"), await GetTopAsync(page, ".lab-controls"))));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_lesson_shows_the_whole_ring_above_the_playback_bar()
    {
        await using var watched = await OpenAsync("/lessons/n-r-w", 1280, 720);
        await PageAssert.EventuallyAsync(async () =>
            Assert.InRange(await GetBottomAsync(watched.Page, ".ring-picture"), 0,
                await GetTopAsync(watched.Page, ".lesson-timeline")));
        watched.AssertNoErrors();
    }

    private static Task<double> GetTopAsync(IPage page, string selector) =>
        page.Locator(selector).EvaluateAsync<double>("it => it.getBoundingClientRect().top");

    private static Task<double> GetBottomAsync(IPage page, string selector) =>
        page.Locator(selector).EvaluateAsync<double>("it => it.getBoundingClientRect().bottom");

    // Returns a link to an early event of a run that has already advanced, so the page does not change between
    // measurements.
    private string CreatePausedRunPath(ScenarioFile? scenario = null)
    {
        var run = scenario is null ? fixture.Runs.Create(null) : fixture.Runs.Create(scenario, seed: null);
        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(1), TestContext.Current.CancellationToken);
        return $"/lab/{run.Name}?e=1";
    }

    private async Task<MonitoredBrowserPage> OpenAsync(string path, int width, int height)
    {
        var watched = await MonitoredBrowserPage.OpenAsync(fixture, path, new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = height } });
        await Expect(watched.Page.Locator("svg.ring .node")).ToHaveCountAsync(5);
        await PictureGeometry.WaitUntilSettledAsync(watched.Page);
        return watched;
    }
}
