using System.Diagnostics;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Live;

/// <summary>With DYNAMOKV_PICTURES=1, takes the manual's pictures of the cluster page under load.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class ClusterScreenshotTests(BrowserFixture fixture) : BrowserTest
{
    private const int Clients = 6;
    private const int KeysPerClient = 500;
    private const int ReadsPerWrite = 3;

    // A chart is scaled until the browser has reported its width.
    private const string ChartsHaveTheirSize = """
        () => [...document.querySelectorAll('.chart-picture')]
          .every(chart => Math.abs(chart.viewBox.baseVal.width - chart.clientWidth) < 20)
        """;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ChartedTime = TimeSpan.FromSeconds(55);

    private static readonly (string File, ColorScheme Scheme)[] Pictures =
    [
        (Repository.GetPath("docs/images/live-cluster-light.png"), ColorScheme.Light),
        (Repository.GetPath("docs/images/live-cluster-dark.png"), ColorScheme.Dark),
    ];

    [Fact]
    public async Task The_live_cluster_screenshots_exist()
    {
        if (Environment.GetEnvironmentVariable("DYNAMOKV_PICTURES") == "1")
        {
            await TakePicturesAsync();
        }

        Assert.All(Pictures, picture => Assert.True(
            new FileInfo(picture.File) is { Exists: true, Length: > 10_000 },
            $"{picture.File} is missing. Take it with DYNAMOKV_PICTURES=1."));
    }

    private async Task TakePicturesAsync()
    {
        await using var cluster = new LiveClusterFixture();
        await cluster.InitializeAsync();
        await SendLoadAsync(cluster, LastsFor(WarmUp));
        await using var watcher = await LiveClusterFixture.OpenClusterPageAsync(fixture, cluster.Nodes[0]);
        await SendLoadAsync(cluster, LastsFor(ChartedTime));

        var screenshots = SaveScreenshotsAsync(cluster);
        await SendLoadAsync(cluster, () => !screenshots.IsCompleted);
        await screenshots;
    }

    private async Task SaveScreenshotsAsync(LiveClusterFixture cluster)
    {
        foreach (var (file, scheme) in Pictures)
        {
            var options = new BrowserNewContextOptions
            {
                ColorScheme = scheme,
                ViewportSize = new ViewportSize { Width = 1280, Height = 720 },
            };
            await using var watched = await LiveClusterFixture.OpenPageAsync(fixture, cluster.Nodes[0], "/cluster", options);
            await Expect(watched.Page.Locator(".chart-picture .series").First).ToBeAttachedAsync();
            await watched.Page.WaitForFunctionAsync(ChartsHaveTheirSize);
            await PictureGeometry.WaitUntilSettledAsync(watched.Page);
            await watched.Page.ScreenshotAsync(new PageScreenshotOptions { Path = file });
        }
    }

    private static Func<bool> LastsFor(TimeSpan duration)
    {
        var watch = Stopwatch.StartNew();
        return () => watch.Elapsed < duration;
    }

    private static Task SendLoadAsync(LiveClusterFixture cluster, Func<bool> isRunning) =>
        Task.WhenAll(Enumerable.Range(0, Clients).Select(async client =>
        {
            var node = cluster.Nodes[client % cluster.Nodes.Count];
            for (var number = 0; isRunning(); number++)
            {
                var key = $"cart-{client}-{number % KeysPerClient}";
                await cluster.PutAsync(node, key, "milk");
                for (var read = 0; read < ReadsPerWrite; read++)
                {
                    Assert.Equal("milk", await cluster.GetValueAsync(node, key));
                }
            }
        }));
}
