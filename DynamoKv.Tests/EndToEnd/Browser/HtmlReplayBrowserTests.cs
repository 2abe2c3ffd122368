// Tests the HTML replay that a headless run exports, by opening the file from disk.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Cli.Run;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class HtmlReplayBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string CrashScenario = """
        dynamokv: 1
        name: crash
        until: 2s
        cluster: { nodes: { count: 3 } }
        network: { latency: { dist: constant, value: 20ms } }
        workload: { clients: 2, rate: { open: 20/s }, keys: { count: 2 } }
        faults: [ { id: f1, at: 500ms, for: 500ms, crash: { node: B, lose: memory } } ]
        """;

    /// <summary>An init script that lets the test control the clock and the animation frames.</summary>
    private const string ManualClockScript =
        """
        {
          const waiting = [];
          let time = 0;
          performance.now = () => time;
          window.requestAnimationFrame = step => waiting.push(step);
          window.pass = to => { time = to; waiting.splice(0).forEach(step => step(time)); };
        }
        """;

    /// <summary>
    /// A script that advances to the next caption and returns an in-flight message's position at the given times.
    /// </summary>
    private const string TrackMessageScript =
        """
        times => {
          const under = index => new Map(replay.frames[index].messages.map(message => [message[0], message]));
          const next = replay.frames.findIndex((frame, index) => index > 0 && !frame.gap && frame.messages.some(([number, , , part]) => under(index - 1).get(number)?.[3] < part));
          const [number] = replay.frames[next].messages.find(([one, , , part]) => under(next - 1).get(one)?.[3] < part);
          const line = replay.frames[next].messages.findIndex(message => message[0] === number);
          document.querySelectorAll('#captions li')[next - 1].click();
          document.querySelector('#next').click();
          return times.map(time => {
            pass(time);
            const way = document.querySelectorAll('#ring line')[line];
            return ['x2', 'y2'].map(end => Number(way.getAttribute(end)));
          });
        }
        """;

    [Fact]
    public async Task A_replay_opens_from_disk_and_plays_without_network_access()
    {
        using var folder = new RunCommandWorkspace();
        await RunCommandWorkspace.RunAsync(Repository.GetPath("scenarios/stale-read-under-partition.yaml"), "--out", folder.GetPath("out"));
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, new BrowserNewContextOptions
        {
            Offline = true,
            ReducedMotion = ReducedMotion.NoPreference,
            ViewportSize = new ViewportSize { Width = 375, Height = 800 },
        });
        var page = watched.Page;
        List<string> problems = [];
        page.PageError += (_, error) => problems.Add(error);
        page.Request += (_, request) => problems.AddRange(request.Url.StartsWith("file:", StringComparison.Ordinal) ? [] : [request.Url]);

        await page.GotoAsync($"file://{folder.GetPath("out/runs/stale-read-under-partition-seed-42/replay.html")}");

        await Expect(page.Locator("#captions li")).Not.ToHaveCountAsync(0);
        await Expect(page.Locator(".summary")).ToContainTextAsync("R = 1 and W = 2");
        var link = page.Locator("[data-line]").First;
        await link.ClickAsync();
        await Expect(page.Locator("#captions [aria-current]")).ToBeVisibleAsync();
        var line = await link.TextContentAsync();
        await Expect(page.Locator("#time")).ToContainTextAsync($"event {line}");
        // The nodes are labeled with the value that the caption mentions.
        await Expect(page.Locator("#ring .slip")).Not.ToHaveCountAsync(0);
        await page.GetByRole(AriaRole.Button, new() { Name = "Next event" }).ClickAsync();
        await Expect(page.Locator("#time")).Not.ToContainTextAsync($"event {line}");
        await page.GetByRole(AriaRole.Button, new() { Name = "Play" }).ClickAsync();
        await Expect(page.Locator("#play")).ToHaveTextAsync("Pause");
        await Expect(page.Locator("#faults")).ToContainTextAsync("a network partition between");
        Assert.True(await page.EvaluateAsync<bool>("document.documentElement.scrollWidth <= innerWidth"), "The page is wider than a phone.");
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        Assert.Empty(problems);
    }

    [Fact]
    public async Task A_message_is_animated_between_consecutive_captions()
    {
        using var folder = new RunCommandWorkspace();
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture, new BrowserNewContextOptions { Offline = true, ReducedMotion = ReducedMotion.NoPreference });
        await watched.Page.AddInitScriptAsync(ManualClockScript);
        var page = await OpenAsync(watched.Page, folder);

        var positions = await page.EvaluateAsync<double[][]>(TrackMessageScript, new[] { 0, 225, 450 });

        Assert.NotEqual(positions[0], positions[2]);
        Assert.Equal((positions[0][0] + positions[2][0]) / 2, positions[1][0], 3);
        Assert.Equal((positions[0][1] + positions[2][1]) / 2, positions[1][1], 3);
    }

    [Fact]
    public async Task The_replay_marks_a_node_as_down_only_while_it_is_crashed()
    {
        using var folder = new RunCommandWorkspace();
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture, new BrowserNewContextOptions { Offline = true, ReducedMotion = ReducedMotion.Reduce });
        var page = await OpenAsync(watched.Page, folder);
        await Expect(page.Locator("#faults")).ToHaveTextAsync("No active faults.");

        await page.Locator("#captions li").Filter(new LocatorFilterOptions { HasTextRegex = new Regex("B crashes") }).First.ClickAsync();

        await Expect(page.Locator("#faults")).ToContainTextAsync("B is down");
        await Expect(page.Locator("#ring").GetByText("down", new LocatorGetByTextOptions { Exact = true })).ToHaveCountAsync(1);
        await page.Locator("#captions li").Last.ClickAsync();
        await Expect(page.Locator("#faults")).ToHaveTextAsync("No active faults.");
    }

    [Fact]
    public async Task A_replay_opens_at_the_first_line_of_its_story_or_else_at_the_first_request()
    {
        using var folder = new RunCommandWorkspace();
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, new BrowserNewContextOptions { Offline = true });
        var page = await OpenAsync(watched.Page, folder);
        await Expect(page.Locator("#said")).ToContainTextAsync(" asks ");

        await CliRunner.RunAsync(
            ["hunt", "sloppy-quorum-looks-safe", "--out", folder.GetPath("hunt")], TextWriter.Null, TextWriter.Null);
        await page.GotoAsync($"file://{folder.GetPath("hunt/replay.html")}");

        // This story's partition precedes its first request.
        await Expect(page.Locator("#said")).ToContainTextAsync("Fault injected: a network partition");
        Assert.Equal(0, await page.EvaluateAsync<int>("scrollY"));
    }

    private static async Task<IPage> OpenAsync(IPage page, RunCommandWorkspace folder)
    {
        await RunCommandWorkspace.RunAsync(folder.WriteScenario("crash.yaml", CrashScenario), "--out", folder.GetPath("out"));
        await page.GotoAsync($"file://{Directory.GetFiles(folder.GetPath("out/runs"), "replay.html", SearchOption.AllDirectories).Single()}");
        return page;
    }
}
