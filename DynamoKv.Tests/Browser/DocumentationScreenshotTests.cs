using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Architecture;
using DynamoKv.Web.UI.Workbench.Views;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>Checks that the screenshots in docs/images exist, or retakes them if DYNAMOKV_PICTURES=1.</summary>
[Collection(BrowserCollection.Name)]
public sealed class DocumentationScreenshotTests(BrowserFixture fixture) : BrowserTest
{
    private const string RetakeVariableName = "DYNAMOKV_PICTURES";

    /// <summary>A scenario that produces something to show in every view.</summary>
    private static readonly ScenarioFile DefaultScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: partition
        seed: 7
        until: 20s
        cluster: { nodes: [A, B, C, D, E], ring: { tokens: 8 } }
        network:
          legs:
            write: { dist: exponential, mean: 12ms }
            ack: { dist: exponential, mean: 12ms }
            read: { dist: exponential, mean: 12ms }
            reply: { dist: exponential, mean: 12ms }
        workload: { clients: 3, rate: { open: 6/s }, keys: { count: 6 }, mix: { get: 0.5, put: 0.5 } }
        faults:
          - { id: p1, at: 6s, for: 2s, partition: { groups: [[A, B], [C, D, E]] } }
          - { id: c1, at: 8500ms, for: 2s, crash: { node: D, lose: memory } }
        """);

    /// <summary>A scenario with many keys in which anti-entropy is the only repair mechanism.</summary>
    private static readonly ScenarioFile AntiEntropyScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: two-hundred-carts
        seed: 9
        until: 1h
        cluster:
          ring: { tokens: 4 }
          hints: off
          read_repair: off
          gossip: off
          anti_entropy: { every: 1h, leaves: 1024 }
        workload:
          clients: 8
          stop: 6s
          rate: { open: 50/s }
          keys: { count: 200 }
          mix: { put: 1 }
          put: { value_bytes: 300 }
        """);

    /// <summary>A scenario in which one node is down for a while and other nodes store hints for it.</summary>
    private static readonly ScenarioFile LongOutageScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: long-outage
        seed: 4
        until: 1m
        cluster: { nodes: [A, B, C, D, E], ring: { tokens: 8 } }
        workload: { clients: 8, rate: { open: 12/s }, keys: { count: 60 }, mix: { get: 0.5, put: 0.5 } }
        faults: [ { id: c1, at: 15s, for: 20s, crash: { node: D, lose: memory } } ]
        """);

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

    /// <summary>Every view in both themes, at small laptop size and at phone size.</summary>
    public static TheoryData<ViewKind, ColorScheme, bool> Views
    {
        get
        {
            var views = new TheoryData<ViewKind, ColorScheme, bool>();
            foreach (var view in ViewCatalog.All)
            {
                foreach (var scheme in new[] { ColorScheme.Light, ColorScheme.Dark })
                {
                    views.Add(view.Kind, scheme, false);
                    views.Add(view.Kind, scheme, true);
                }
            }

            return views;
        }
    }

    [Theory]
    [MemberData(nameof(Views))]
    public async Task Each_view_has_a_documentation_screenshot(ViewKind kind, ColorScheme scheme, bool isPhone)
    {
        var view = ViewCatalog.Find(kind)!;
        var path = Repository.GetPath($"docs/images/lab-{view.UrlName}-{(isPhone ? "phone-" : "")}{scheme.ToString().ToLowerInvariant()}.png");
        if (ShouldRetakeScreenshots)
        {
            var run = CreateRunForView(kind);
            var rows = run.SnapshotAt(run.LastEvent).Nodes.Values.SelectMany(node => node.Rows);
            var key = rows.MaxBy(row => view.Kind switch
            {
                ViewKind.Ring => GetRingWalkLength(run, row.Key),
                ViewKind.Topology => rows.Where(other => other.Key == row.Key).Select(other => other.Value.Digest).Distinct().Count(),
                _ => row.Value.Siblings.Length,
            }).Key;
            // Without a key, the Merkle view selects two replicas that differ.
            var chosen = view.Kind == ViewKind.Merkle ? "" : $"&k={Uri.EscapeDataString(key.Text)}";
            var url = $"/lab/{run.Name}?e={run.LastEvent}&v={view.UrlName}{chosen}";
            await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, url, new BrowserNewContextOptions
            {
                ColorScheme = scheme,
                ViewportSize = isPhone ? new ViewportSize { Width = 375, Height = 812 } : new ViewportSize { Width = 1280, Height = 720 },
            });
            await Assertions.Expect(watched.Page.Locator(".pane-body")).Not.ToBeEmptyAsync();
            await watched.Page.EvaluateAsync("document.fonts.ready");
            await watched.Page.EvaluateAsync(WaitForStablePageScript);
            await watched.Page.ScreenshotAsync(new PageScreenshotOptions { Path = path });
        }

        Assert.True(new FileInfo(path) is { Exists: true, Length: > 10_000 }, $"{path} is missing: take it with {RetakeVariableName}=1.");
    }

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
            await watched.Page.GetByText(TextTemplate.Format(GuidedDemoText.DoSave, "milk", "cart:you")).ClickAsync();
            await watched.Page.GetByText(new Regex("^Crash [A-E]$")).ClickAsync();
            await Assertions.Expect(watched.Page.Locator(".headline")).ToContainTextAsync("is down");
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
                fixture, $"/lab/{run.Name}?e={run.LastEvent}", new() { ColorScheme = scheme });
            await Assertions.Expect(watched.Page.Locator("[data-size]")).ToHaveCountAsync(4);
            await watched.Page.EvaluateAsync(WaitForStablePageScript);
            await watched.Page.ScreenshotAsync(new PageScreenshotOptions { Path = path });
        }

        Assert.True(new FileInfo(path) is { Exists: true, Length: > 10_000 }, $"{path} is missing: take it with {RetakeVariableName}=1.");
    }

    private IClusterSession CreateRunForView(ViewKind kind)
    {
        var run = fixture.Runs.Create(kind switch { ViewKind.Merkle => AntiEntropyScenario, ViewKind.Plots => LongOutageScenario, _ => DefaultScenario }, seed: null);
        if (kind != ViewKind.Merkle)
        {
            // At 7 s the network is partitioned, and at 10 s a node is down.
            AdvanceTo(kind switch { ViewKind.Topology => 7, ViewKind.Plots => 55, _ => 10 });
            return run;
        }

        AdvanceTo(7);
        run.Controls!.Apply(new CrashAction(new NodeId("D"), CrashLoss.Memory));
        var put = new ClientRequest.Put(
            default, Key.Of("cart:eva"), RequestOptions.None, WriteContent.Text("tea"), null, OnlyIfAbsent: false);
        _ = run.SubmitAsync(new NodeId("A"), put, TestContext.Current.CancellationToken);
        AdvanceTo(10);
        run.Controls.Apply(new RestartAction(new NodeId("D")));
        AdvanceTo(12);
        return run;

        void AdvanceTo(int second) =>
            run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(second)), TestContext.Current.CancellationToken);
    }

    /// <summary>Counts the tokens between a key and its last replica. More tokens make a clearer screenshot.</summary>
    private static int GetRingWalkLength(IClusterSession run, Key key) =>
        RingSteps.Of(run.Ring, RingPosition.OfKey(key), run.Options.Quorum.N).Length;
}
