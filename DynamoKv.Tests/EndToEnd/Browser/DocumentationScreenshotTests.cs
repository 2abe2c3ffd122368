using System.Diagnostics;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.Storage;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>Checks that the screenshots in docs/images exist, or retakes them if DYNAMOKV_PICTURES=1.</summary>
[Collection(BrowserCollection.Name)]
public sealed class DocumentationScreenshotTests(BrowserFixture fixture) : BrowserTest
{
    private const string RetakeVariableName = "DYNAMOKV_PICTURES";

    /// <summary>
    /// A script that waits until the page is unchanged for 30 frames, because views re-render after a resize.
    /// </summary>
    private const string WaitForStablePageScript = """
        () => new Promise(done => {
            let [last, frames] = ['', 0];
            const look = () => {
                const now = document.querySelector('main').innerHTML;
                [last, frames] = [now, now === last ? frames + 1 : 0];
                frames === 30 ? done() : requestAnimationFrame(look);
            };
            look();
        })
        """;

    private static bool ShouldRetakeScreenshots => Environment.GetEnvironmentVariable(RetakeVariableName) == "1";

    [Theory]
    [InlineData("play-light.png", ColorScheme.Light)]
    [InlineData("play-dark.png", ColorScheme.Dark)]
    public async Task The_home_page_screenshots_exist(string name, ColorScheme scheme)
    {
        var path = Repository.GetPath($"docs/images/{name}");
        if (ShouldRetakeScreenshots)
        {
            await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/?run={fixture.Runs.Create(null).Name}", new BrowserNewContextOptions
            {
                ColorScheme = scheme,
                ViewportSize = new ViewportSize { Width = 1280, Height = 720 },
            });
            await HomePageDriver.WaitUntilLoadedAsync(watched.Page);
            await watched.Page.GetByText(TextTemplate.Format(StartText.DoWrite, "milk")).ClickAsync();
            await watched.Page.GetByText(new Regex("^Next: crash [A-E]$")).ClickAsync();
            await watched.Page.GetByText(StartText.DoRead).ClickAsync();
            await Assertions.Expect(watched.Page.Locator(".tour-text")).ToContainTextAsync("so you got");
            await watched.Page.ScreenshotAsync(new PageScreenshotOptions { Path = path });
        }

        Assert.True(new FileInfo(path) is { Exists: true, Length: > 10_000 }, $"{path} is missing: take it with {RetakeVariableName}=1.");
    }

    [Theory]
    [InlineData("lab-overview-light.png", ColorScheme.Light)]
    [InlineData("lab-overview-dark.png", ColorScheme.Dark)]
    public async Task The_overview_screenshots_exist(string name, ColorScheme scheme)
    {
        var path = Repository.GetPath($"docs/images/{name}");
        if (ShouldRetakeScreenshots)
        {
            var run = fixture.Runs.Create(null);
            await using var watched = await MonitoredBrowserPage.OpenAsync(
                fixture, $"/lab/{run.Name}?e={run.LastEvent}", new() { ColorScheme = scheme, DeviceScaleFactor = 1.5f });
            await Assertions.Expect(watched.Page.Locator("[data-size]")).ToHaveCountAsync(4);
            await watched.Page.EvaluateAsync(WaitForStablePageScript);
            await AnnotatedLabPicture.SaveAsync(watched.Page, path);
        }

        Assert.True(new FileInfo(path) is { Exists: true, Length: > 10_000 }, $"{path} is missing: take it with {RetakeVariableName}=1.");
    }

    [Fact]
    public async Task The_animation_of_a_stale_read_exists_and_is_small()
    {
        var path = Repository.GetPath("docs/images/lab-stale-read.gif");
        if (ShouldRetakeScreenshots)
        {
            var imageMagick = Requires.Program("convert");
            using var frames = new TemporaryFolder();
            await using var watched = await MonitoredBrowserPage.OpenAsync(
                fixture, $"/lab/{fixture.Runs.Create(null).Name}", new() { ViewportSize = new() { Width = 1280, Height = 720 } });
            await Assertions.Expect(watched.Page.Locator("[data-size]")).ToHaveCountAsync(4);
            await watched.Page.GetByText(LabDemoText.Menu, new() { Exact = true }).ClickAsync();
            await watched.Page.Locator("#lab-demos .link-button").First.ClickAsync();
            await Assertions.Expect(watched.Page.GetByText(LabDemoText.Start).First).ToBeVisibleAsync();

            // Some viewers show only the first frame, so it must not be an empty cluster.
            await Assertions.Expect(watched.Page.Locator("svg.ring .node[aria-label*='Holds milk']")).ToHaveCountAsync(3);
            var watch = Stopwatch.StartNew();
            var (arguments, end) = (new List<string>(), watched.Page.GetByText(LabDemoText.StaleEnd));
            for (var (index, isLast) = (0, false); !isLast; index++)
            {
                var frame = Path.Combine(frames.Path, $"{index}.png");
                isLast = await end.CountAsync() > 0;
                Assert.True(index < 2_000, "The demo did not end.");
                await watched.Page.ScreenshotAsync(new PageScreenshotOptions { Path = frame });
                if (isLast || watch.ElapsedMilliseconds >= 300) // More frames would only slow down the encoder.
                {
                    arguments.AddRange(["-delay", isLast ? "400" : $"{watch.ElapsedMilliseconds / 10}", frame]);
                    watch.Restart();
                }
            }

            using var encoder = Process.Start(imageMagick, [.. arguments, "+dither", "-layers", "Optimize", path]);
            await encoder.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        Assert.InRange(new FileInfo(path).Length, 10_000, 2_000_000);
    }

    [Fact]
    public async Task The_experiment_screenshot_exists()
    {
        var path = Repository.GetPath("docs/images/experiment.png");
        if (ShouldRetakeScreenshots)
        {
            await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/experiments/a-node-crashes", new());
            await Assertions.Expect(watched.Page.Locator(".experiment-headline")).ToContainTextAsync("of writes fail");
            await Assertions.Expect(watched.Page.Locator(".experiment-results[data-running]")).ToHaveCountAsync(0);
            await watched.Page.EvaluateAsync(WaitForStablePageScript);
            await watched.Page.ScreenshotAsync(new PageScreenshotOptions { Path = path });
        }

        Assert.True(new FileInfo(path) is { Exists: true, Length: > 10_000 }, $"{path} is missing: take it with {RetakeVariableName}=1.");
    }

    [Theory]
    [InlineData("figure-consistent-hashing.png", "the-ring")]
    [InlineData("figure-quorums.png", "n-r-w")]
    [InlineData("figure-hinted-handoff.png", "always-writeable")]
    [InlineData("figure-vector-clocks.png", "versions-that-disagree")]
    [InlineData("figure-merkle-tree.png", "merkle-trees")]
    public async Task The_lesson_figure_screenshots_exist(string name, string lesson)
    {
        var path = Repository.GetPath($"docs/images/{name}");
        if (ShouldRetakeScreenshots)
        {
            var index = LessonFiles.Load(lesson).Steps.TakeWhile(step => step.Id != "figure").Count();
            await using var watched = await MonitoredBrowserPage.OpenAsync(
                fixture, "/lessons", new() { ViewportSize = new() { Width = 1100, Height = 800 }, DeviceScaleFactor = 2 });
            await watched.Page.EvaluateAsync($$"""
                localStorage.setItem('dynamokv-lesson-{{lesson}}',
                    JSON.stringify({ format: 2, since: 0, progress: { step: {{index}}, reached: {{index}}, marks: {} } }))
                """);
            await watched.Page.GotoAndWaitAsync($"{watched.Page.Url}/{lesson}");
            var figure = watched.Page.Locator(".idea-figure .figure-body");
            await Assertions.Expect(figure).ToBeVisibleAsync();
            await watched.Page.EvaluateAsync(WaitForStablePageScript);
            await figure.ScreenshotAsync(new LocatorScreenshotOptions { Path = path });
        }

        Assert.True(new FileInfo(path) is { Exists: true, Length: > 10_000 }, $"{path} is missing: take it with {RetakeVariableName}=1.");
    }
}
