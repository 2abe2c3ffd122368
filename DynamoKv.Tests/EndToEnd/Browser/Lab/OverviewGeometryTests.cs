using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

/// <summary>Measures the four pictures in a real browser.</summary>
[Collection(LabBrowserCollection.Name)]
public sealed class OverviewGeometryTests(BrowserFixture fixture) : BrowserTest
{
    [Theory]
    [InlineData(5)]
    [InlineData(50)]
    public async Task The_default_run_is_readable(int nodes) =>
        await AssertReadableAsync(CreateRun(CartsScenario.Create(42, Quorum.Default, nodes)), siblings: 2);

    [Theory]
    [InlineData(3)]
    [InlineData(12)]
    public async Task Many_tokens_long_names_and_seven_long_siblings_are_readable(int nodes)
    {
        var names = string.Join(", ", Enumerable.Range(1, nodes).Select(number => $"node-{number}"));
        var run = CreateRun(ScenarioReader.Require(
            $"dynamokv: 1\nname: crowded\nuntil: 1h\ncluster: {{ nodes: [{names}], ring: {{ tokens: 150 }} }}"));
        var key = Key.Of("customer/4711/" + new string('W', 80));
        var replicas = run.Ring.PreferenceListOf(key, 3);
        string[] values = ["milk, bread and a birthday cake with candles", new('W', 90), new('Щ', 40), "ÄÖÜ ★ 日本語の値",
            "<b>tea</b>", "", "7"];
        foreach (var (index, value) in values.Index())
        {
            var put = new ClientRequest.Put(
                default, key, RequestOptions.None, WriteContent.Text(value), new(VectorClock.Empty, null), false);
            _ = run.SubmitAsync(replicas[index % 3], put, TestContext.Current.CancellationToken);
            run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(1), TestContext.Current.CancellationToken);
            if (index == 5)
            {
                run.Controls.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
            }
        }

        await AssertReadableAsync(run, siblings: 7);
    }

    [Fact]
    public async Task The_ring_of_five_nodes_is_at_least_460_pixels_wide()
    {
        await using var watched = await OpenAsync(fixture.Runs.Create(null));
        await PictureGeometry.WaitUntilSettledAsync(watched.Page);
        await PageAssert.EventuallyAsync(async () =>
            Assert.InRange(await watched.Page.Locator(".bands")
                .EvaluateAsync<double>("band => band.getBoundingClientRect().width"), 460, 600));
    }

    [Theory]
    [InlineData("v=state", ".state-grid")]
    [InlineData("v=log", ".log-story")]
    [InlineData("v=topology", ".board-picture")]
    [InlineData("v=flow&sel=flow:all", ".flow-svg")]
    public async Task The_other_views_are_readable_and_fill_the_window(string query, string content)
    {
        var run = CreateRun(CartsScenario.Create(42, Quorum.Default));
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?e={run.LastEvent}&{query}");
        var (page, problems) = (watched.Page, new List<string>());
        await LabPageDriver.WaitUntilReadyAsync(page);
        foreach (var (width, height) in new[] { (1280, 720), (1920, 1080), (375, 720) })
        {
            await page.SetViewportSizeAsync(width, height);
            await page.WaitForFunctionAsync(
                "content => document.querySelector(content)?.getBoundingClientRect().height > 0.7 * document.querySelector('.pane-body').clientHeight",
                content);
            problems.AddRange(await PictureGeometry.FindProblemsAsync(page, $"{query} at {width}", $"svg{content}"));
            await LabPageDriver.AssertNoHorizontalOverflowAsync(page, query);
        }

        ProblemAssert.None(problems);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task On_a_phone_the_picture_gets_60_percent_of_the_height()
    {
        await using var watched = await OpenAsync(fixture.Runs.Create(null));
        await watched.Page.SetViewportSizeAsync(375, 720);
        await PictureGeometry.WaitUntilSettledAsync(watched.Page);
        await PageAssert.EventuallyAsync(async () =>
            Assert.InRange(
                await watched.Page.Locator(".picture-surface").First.EvaluateAsync<double>("one => one.clientHeight"), 432, 720));
    }

    [Theory]
    [InlineData("font-size: 11px", "11.0 px")]
    [InlineData("translate: -60px", "is clipped")]
    [InlineData("translate: -20px", "overlaps")]
    [InlineData("translate: 0 24px", "is covered")]
    public async Task The_measurement_detects_a_defect(string style, string problem)
    {
        await using var watched = await OpenAsync(fixture.Runs.Create(null));
        await watched.Page.AddStyleTagAsync(new() { Content = $".ring .node-role {{ {style} }}" });
        Assert.Contains(await PictureGeometry.FindProblemsAsync(watched.Page, ""), found =>
            found.Contains(problem, StringComparison.Ordinal));
    }

    private IClusterSession CreateRun(ScenarioFile file)
    {
        var run = fixture.Runs.Create(file, null);
        run.Controls!.AdvanceTo(CartsScenario.ReadyAt, TestContext.Current.CancellationToken);
        return run;
    }

    private async Task<MonitoredBrowserPage> OpenAsync(IClusterSession run)
    {
        var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?e={run.LastEvent}");
        await LabPageDriver.WaitUntilReadyAsync(watched.Page);
        return watched;
    }

    private async Task AssertReadableAsync(IClusterSession run, int siblings)
    {
        await using var watched = await OpenAsync(run);
        var (page, problems) = (watched.Page, new List<string>());
        foreach (var (width, height) in new[] { (375, 720), (1920, 1080), (1280, 720) })
        {
            await page.SetViewportSizeAsync(width, height);
            problems.AddRange(await PictureGeometry.FindProblemsAsync(page, $"overview at {width}"));
            await Expect(page.Locator("svg.picture")).ToHaveCountAsync(4);
            await Expect(page.Locator(".version.is-current")).ToHaveCountAsync(siblings);
            await PageAssert.EventuallyAsync(async () =>
                Assert.Equal([width, height], await page.Locator("html")
                    .EvaluateAsync<int[]>("root => [root.scrollWidth, root.scrollHeight]")));
            await PageAssert.EventuallyAsync(async () =>
                Assert.True(width == 375 || await page.Locator(".is-tall")
                    .CountAsync() == 0, $"A picture scrolls at {width} pixels."));
        }

        foreach (var view in ViewCatalog.Overview.Append(ViewKind.Gossip))
        {
            await page.Keyboard.PressAsync($"{(int)view}");
            await LabPageDriver.WaitForViewsAsync(page, view.ToString());
            problems.AddRange(await PictureGeometry.FindProblemsAsync(page, view.ToString()));
        }

        ProblemAssert.None(problems);
        watched.AssertNoErrors();
    }
}
