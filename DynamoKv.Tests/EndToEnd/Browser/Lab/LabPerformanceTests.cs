// Measures Lab performance in a real browser. Runs at small scale by default; set DYNAMOKV_MEASURE=1 to use the
// full sizes and report the metrics.
using System.Diagnostics;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class LabPerformanceTests(BrowserFixture fixture, ITestOutputHelper output) : BrowserTest
{
    private static readonly bool IsFullMeasurement = Environment.GetEnvironmentVariable("DYNAMOKV_MEASURE") == "1";

    /// <summary>
    /// A script that sends a wheel event on every frame, alternating zoom and pan, and returns frames per second.
    /// </summary>
    private const string PanAndZoomScript = """
        milliseconds => new Promise(done => {
          const picture = document.querySelector('.flow-svg');
          const box = picture.getBoundingClientRect();
          const begin = performance.now();
          let frames = 0;
          const turn = () => {
            const passed = performance.now() - begin;
            if (passed >= milliseconds) { done(frames * 1000 / passed); return; }
            frames++;
            const zooms = frames % 60 < 30;
            picture.dispatchEvent(new WheelEvent('wheel', {
              bubbles: true, cancelable: true, ctrlKey: zooms, shiftKey: !zooms,
              clientX: box.left + box.width / 2, clientY: box.top + 40, deltaY: frames % 120 < 60 ? -12 : 12,
            }));
            requestAnimationFrame(turn);
          };
          requestAnimationFrame(turn);
        })
        """;

    /// <summary>Creates browser options with animations enabled, to match what most users see.</summary>
    private static BrowserNewContextOptions CreateAnimatedOptions(int width = 1280) =>
        new() { ReducedMotion = ReducedMotion.NoPreference, ViewportSize = new ViewportSize { Width = width, Height = width == 1280 ? 720 : 900 } };

    [Fact]
    public async Task Panning_and_zooming_5000_messages_makes_no_server_calls()
    {
        var run = CreateLongRun(fixture, 60_000);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, CreateAnimatedOptions(1440));
        var page = watched.Page;
        var calls = 0;
        // Ignore short WebSocket frames, which are keep-alive pings.
        page.WebSocket += (_, socket) => socket.FrameSent += (_, frame) => calls += frame.Binary?.Length > 3 ? 1 : 0;
        await LabPageDriver.NavigateAsync(
            page, fixture, $"/lab/{run.Name}?e={run.LastEvent}&v=flow&sel=flow:all");
        await page.Locator(".flow-depth").ClickAsync();
        await page.GetByRole(AriaRole.Option, new() { Name = "5,000" }).ClickAsync();
        await Expect(page.GetByRole(AriaRole.Listbox)).ToBeHiddenAsync();
        await Expect(page.Locator(".flow-strands path").First)
            .ToBeAttachedAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await page.WaitUntilReadyAsync();
        var drawn = await page.EvaluateAsync<int>("() => [...document.querySelectorAll('.flow-strands path')].reduce((sum, path) => sum + Number(path.dataset.count), 0)");
        Assert.InRange(drawn, 4_900, 5_100);
        await SessionTestHarness.WithTimeout(page.EvaluateAsync(
            """
            async () => {
              const placed = () => document.querySelector('.flow-host').dataset.placed;
              let last;
              do { last = placed(); await new Promise(requestAnimationFrame); } while (last !== placed());
            }
            """));
        var before = (Calls: calls, Placed: await GetLayoutCountAsync(page));

        var rate = await SessionTestHarness.WithTimeout(page.EvaluateAsync<double>(PanAndZoomScript, IsFullMeasurement ? 5_000 : 500));

        Assert.True(await GetLayoutCountAsync(page) > before.Placed + 2);
        Assert.Equal(before.Calls, calls);
        ReportMetric($"Flow with {drawn:N0} messages, panned and zoomed: {rate:0} frames/s, {calls - before.Calls} calls to the server", rate >= 30);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_home_page_of_a_newly_started_server_shows_the_ring()
    {
        var browser = fixture.Browser;
        await using var server = await RealServer.StartAsync();
        foreach (var visit in (string[])["the first visit", "a later one"])
        {
            await using var watched =
                await MonitoredBrowserPage.CreateAsync(browser, server.Address, CreateAnimatedOptions());
            var page = watched.Page;
            var clock = Stopwatch.StartNew();
            await page.GotoAsync(server.Address);
            await Expect(HomePageDriver.GetRing(page)).ToBeVisibleAsync();
            var time = clock.Elapsed.TotalMilliseconds;
            await Expect(page.Locator("svg.ring .node")).ToHaveCountAsync(5);
            ReportMetric($"the first page, {visit}: ring visible after {time:0} ms", time < 2_000);
        }
    }

    [Fact]
    public async Task A_large_ring_renders_all_its_nodes()
    {
        var browser = fixture.Browser;
        var nodes = IsFullMeasurement ? 1_000 : 120;
        await using var server = await RealServer.StartAsync($"--DynamoKv:Simulation:MaxNodes={nodes}");
        var run = server.Services.GetRequiredService<IRunRegistry>().Create(
            ScenarioReader.Require($"dynamokv: 1\nname: large\nuntil: 10s\ncluster: {{ nodes: {{ count: {nodes} }} }}\n"), seed: 1);
        await using var watched = await MonitoredBrowserPage.OpenAsync(browser, server.Address, "/help", CreateAnimatedOptions());
        var clock = Stopwatch.StartNew();
        await watched.Page.GotoAsync($"{server.Address}/lab/{run.Name}?e=0&v=ring");
        await Expect(watched.Page.GetByLabel($"Ring with {nodes.ToString(CultureInfo.InvariantCulture)} nodes", new() { Exact = false }))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        var time = clock.Elapsed.TotalMilliseconds;

        await Expect(watched.Page.Locator(".pane .node")).ToHaveCountAsync(nodes);
        ReportMetric($"a ring of {nodes:N0} nodes with {run.Ring.Tokens.Length:N0} tokens opens in {time:0} ms", time < 2_000);
        var last = run.Current.Head.Nodes.Keys.Last();
        // With this many nodes, the list renders only the visible rows.
        await LabPageDriver.OpenDrawerAsync(watched.Page, LabControlText.TabNodes);
        await Expect(HomePageDriver.GetNodeRow(watched.Page, last.Value)).ToHaveCountAsync(0);
        await watched.Page.Locator(".node-list").EvaluateAsync("list => { list.scrollTop = list.scrollHeight; }");
        await Expect(HomePageDriver.GetNodeRow(watched.Page, last.Value)).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Every_view_can_seek_to_any_event_in_a_long_run()
    {
        var run = CreateLongRun(fixture, IsFullMeasurement ? 1_000_000 : 30_000);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, CreateAnimatedOptions());
        var page = watched.Page;
        var random = new DeterministicRandom(6);
        var key = run.Current.Head.Nodes.Values.SelectMany(node => node.Rows.Keys).Order().First();
        var engine = MeasureDurations(20, () => run.SnapshotAt(random.NextInt32((int)run.LastEvent)));
        ReportMetric($"a snapshot anywhere in a run of {run.LastEvent:N0} events: {engine.Worst:0} ms at most", engine.Worst < 1_000);

        foreach (var view in LabPageDriver.ViewTitles)
        {
            await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?e={run.LastEvent}&v={view.ToLowerInvariant()}&sel=node:A&k={Uri.EscapeDataString(key.Text)}");
            await HomePageDriver.ExpectEventAsync(page, run.LastEvent);
            List<double> times = [];
            for (var seek = 0; seek < (IsFullMeasurement ? 10 : 2); seek++)
            {
                var number = 1 + random.NextInt32((int)run.LastEvent);
                times.Add(await SessionTestHarness.WithTimeout(page.EvaluateAsync<double>(
                    """
                    ([address, text]) => new Promise(done => {
                      const begin = performance.now();
                      const look = () => document.querySelector('.place-event').textContent.startsWith(text) ? done(performance.now() - begin) : requestAnimationFrame(look);
                      Blazor.navigateTo(address, { replaceHistoryEntry: true });
                      look();
                    })
                    """,
                    new[] { $"/lab/{run.Name}?e={number}&v={view.ToLowerInvariant()}&sel=node:A&k={Uri.EscapeDataString(key.Text)}", $"event {number} of" })));
            }

            times.Sort();
            ReportMetric($"{view} in a run of {run.LastEvent:N0} events, random seek: median {times[times.Count / 2]:0} ms, worst {times[^1]:0} ms", times[^1] < 1_000);
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Several_browsers_watching_one_run_all_receive_updates()
    {
        var run = fixture.Runs.Create(seed: 12);
        var count = IsFullMeasurement ? 30 : 3;
        // Forcing a garbage collection would pause all other tests for seconds.
        var bytes = GC.GetTotalMemory(forceFullCollection: IsFullMeasurement);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture, CreateAnimatedOptions());
        var context = watched.Page.Context;
        await context.AddInitScriptAsync(RenderLagMeter.RecorderScript);
        var pages = new List<IPage>();
        for (var index = 0; index < count; index++)
        {
            var page = await context.NewPageAsync();
            await page.GotoAsync($"{fixture.Address}/lab/{run.Name}");
            await LabPageDriver.WaitUntilReadyAsync(page);
            pages.Add(page);
        }

        var mebibytesPerBrowser = (GC.GetTotalMemory(forceFullCollection: IsFullMeasurement) - bytes) / 1048576.0 / count;
        var process = Process.GetCurrentProcess();
        var (busy, clock) = (process.TotalProcessorTime, Stopwatch.StartNew());
        var lags = await RenderLagMeter.MeasureLagsAsync(run, pages, TimeSpan.FromSeconds(IsFullMeasurement ? 20 : 2));
        process.Refresh();
        var cores = (process.TotalProcessorTime - busy) / clock.Elapsed;

        Assert.Equal(count, lags.Count(page => page.Length > 0));
        var all = lags.SelectMany(page => page).Order().ToArray();
        var (median, p95) = (all[all.Length / 2], all[(int)(all.Length * 0.95)]);
        ReportMetric($"{count} browsers on one run: {cores:0.00} cores of the server and the test together", cores < 1);
        ReportMetric($"{count} browsers on one run: lag median {median:0} ms, 95th percentile {p95:0} ms of {all.Length:N0} renders", p95 < 300);
        if (IsFullMeasurement)
        {
            ReportMetric($"{count} browsers on one run: {mebibytesPerBrowser:0.0} MiB of the server each", mebibytesPerBrowser < 5);
        }
    }

    /// <summary>Creates a run of the default cluster under load and advances it to the given event count.</summary>
    private static IClusterSession CreateLongRun(BrowserFixture fixture, long events)
    {
        var run = fixture.Runs.Create(ScenarioReader.Require("""
            dynamokv: 1
            name: long
            until: 100000s
            workload: { clients: 4, rate: { open: 400/s }, keys: { count: 50 } }
            """), seed: 5);
        for (var time = Instant.Zero; run.LastEvent < events && run.Current.Playback.StopReason is null;)
        {
            time += TimeSpan.FromSeconds(1);
            run.Controls!.AdvanceTo(time);
        }

        return run;
    }

    private static (double Worst, double Median) MeasureDurations(int times, Action action)
    {
        var all = Enumerable.Range(0, times).Select(_ =>
        {
            var clock = Stopwatch.StartNew();
            action();
            return clock.Elapsed.TotalMilliseconds;
        }).Order().ToArray();
        return (all[^1], all[times / 2]);
    }

    private static Task<int> GetLayoutCountAsync(IPage page) => page.EvaluateAsync<int>("() => Number(document.querySelector('.flow-host').dataset.placed)");

    /// <summary>
    /// Reports a metric and whether it missed its target. A miss does not fail the test, because timings depend on the
    /// machine and its load.
    /// </summary>
    private void ReportMetric(FormattableString metric, bool meetsTarget)
    {
        var text = metric.ToString(CultureInfo.InvariantCulture);
        output.WriteLine($"{text}{(meetsTarget ? "" : " (target missed)")}");
        if (IsFullMeasurement)
        {
            TestContext.Current.SendDiagnosticMessage(text);
        }
    }
}
