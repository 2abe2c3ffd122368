// Tests every Lab view and every live page against three real node processes.
using DynamoKv.Tests.Browser.Lab;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Live;

[Collection(LessonBrowserCollection.Name)]
public sealed class LiveLabTests(BrowserFixture fixture, LiveClusterFixture cluster) : BrowserTest, IClassFixture<LiveClusterFixture>
{
    private static readonly string[][] ViewGroups = [["Ring", "Flow", "Versions"], ["Merkle", "State", "Log"], ["Plots", "Topology"]];

    private static readonly string[] PagePaths = ["/", "/cluster", "/keys", "/keys/cart-views"];

    /// <summary>
    /// A script that summarizes a view's diagram or table so that the two can be compared. The State and Log views have
    /// only a table.
    /// </summary>
    private const string SummarizeViewScript =
        """
        view => {
          const pane = document.getElementById(`view-${view.toLowerCase()}`).closest('.pane');
          const all = (what, say) => [...pane.querySelectorAll(what)].map(say);
          const text = element => element.textContent.trim();
          const isTable = pane.querySelector('.has-table') !== null;
          const parts = {
            Ring: isTable
              ? all('table:first-of-type tbody tr', row => text(row.cells[0]) + ': ' + text(row.cells[1]).split(/[ ,]+/)[1] + '; ' + text(row.cells[row.cells.length - 1]))
              : all('.node', node => node.getAttribute('aria-label').match(/^Node (.*?: \w+)/)[1] + '; ' + ([...node.querySelectorAll('.slip-value')].map(text).join(', ') || '–')),
            Flow: isTable
              ? [...all('.flow-row-call th', text), ...all('.flow-row-message th', text), ...all('.flow-row-mark a', text), 'gaps ' + all('.flow-row-span', text).length]
              : [...all('.flow-call title', title => text(title).split(' ')[0]), ...all('[data-message]:not([data-message=own])', line => line.dataset.message),
                ...all('.flow-dot', dot => dot.dataset.event), 'gaps ' + all('.flow-span:not(.flow-key .flow-span)', text).length],
            Versions: isTable // the older ones are folded in the picture
              ? all('tr[data-dot]', row => row).filter(row => text(row.cells[10]).startsWith('current')).map(row => text(row.cells[1]))
              : all('.version.is-current', version => text(version.querySelector('.slip-value'))),
            Merkle: isTable
              ? all('tr[data-place]', row => text(row.cells[0]) + ' ' + (text(row.cells[6]) === 'different'))
              : all('.merkle-box', box => box.ariaLabel.split(/, (equal|different)/)[0] + ' ' + box.classList.contains('is-different')),
            Plots: isTable
              ? all('table.plot-twin', table => table.querySelectorAll('thead th').length - 1 + ' lines')
              : all('.chart-picture', chart => chart.querySelectorAll('.series').length + ' lines'),
            Topology: all(isTable ? 'tr[data-link]' : '.wire[data-link]', link => link.dataset.link + ' ' + link.dataset.state).sort(),
          };
          return parts[view];
        }
        """;

    [Fact]
    public async Task Each_table_view_matches_its_diagram()
    {
        await using var watcher = await LiveClusterFixture.OpenClusterPageAsync(fixture, cluster.Nodes[0]);
        await cluster.PutAsync(cluster.Nodes[1], "cart-views", "milk");
        await cluster.PutAsync(cluster.Nodes[2], "cart-views", "bread");
        await using var watched = await LiveClusterFixture.OpenPageAsync(fixture, cluster.Nodes[0], "/lab/main?v=ring,flow,versions&k=cart-views&sel=node:node-2");
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        await Expect(LabPageDriver.GetPane(page, "Versions").Locator(".version.is-current")).ToHaveCountAsync(1);
        foreach (var views in ViewGroups)
        {
            await OpenViewsAndPauseAsync(page, views);
            await AssertTablesMatchDiagramsAsync(page, views);
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_request_to_the_api_appears_in_all_four_pictures()
    {
        await using var watcher = await LiveClusterFixture.OpenClusterPageAsync(fixture, cluster.Nodes[0]);
        await using var watched = await LiveClusterFixture.OpenPageAsync(fixture, cluster.Nodes[0], "/lab/main");
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        await cluster.PutAsync(cluster.Nodes[1], "cart-curl", "plums");

        await Expect(page.Locator(".node .slip-value")).ToHaveTextAsync(["plums", "plums", "plums"]);
        await Expect(page.Locator("#view-flow + .view-now")).ToContainTextAsync("Client: put cart-curl succeeded");
        await Expect(page.Locator(".version.is-current").First).ToContainTextAsync("plums");
        await Expect(page.Locator(".merkle-key")).ToHaveTextAsync("cart-curl");
        await Expect(page.Locator(".lab-settings [aria-controls]")).ToHaveCountAsync(0);
        ProblemAssert.None(await PictureGeometry.FindProblemsAsync(page, "overview"));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Live_pages_are_accessible_and_fit_in_every_theme_and_width()
    {
        await using var watcher = await LiveClusterFixture.OpenClusterPageAsync(fixture, cluster.Nodes[0]);
        await cluster.PutAsync(cluster.Nodes[1], "cart-views", "milk");
        await using var watched = await LiveClusterFixture.OpenPageAsync(fixture, cluster.Nodes[0], "/help");
        var page = watched.Page;
        List<string> findings = [];
        foreach (var views in ViewGroups)
        {
            await NavigateAsync(page, BuildViewsPath(views));
            await LabPageDriver.WaitForViewsAsync(page, views);
            await CheckLayoutAndAccessibilityAsync(page, page.Locator(".lab-views"), string.Join('+', views), findings);
        }

        foreach (var path in PagePaths)
        {
            await NavigateAsync(page, path);
            await CheckLayoutAndAccessibilityAsync(page, page.Locator("main"), path, findings);
        }

        Assert.True(findings.Count == 0, string.Join('\n', findings));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Writing_to_a_live_cluster_requires_typing_the_cluster_name()
    {
        await using var watched = await LiveClusterFixture.OpenPageAsync(fixture, cluster.Nodes[1], "/lab/main?v=ring");
        var page = watched.Page;
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabCluster);
        var form = HomePageDriver.GetPanel(page, RequestText.Title);
        await Expect(HomePageDriver.GetButton(form, "Put")).ToBeDisabledAsync();
        await Expect(HomePageDriver.GetButton(page.Locator(".drawer-tabs"), LabControlText.TabFaults)).ToHaveCountAsync(0);
        await Expect(HomePageDriver.GetButton(HomePageDriver.GetPanel(page, "Members"), "Add a node")).ToBeDisabledAsync();

        await page.GetByLabel(LiveText.GateLabel).FillAsync("dynamo");
        await Expect(page.GetByLabel(LiveText.GateLabel)).ToHaveValueAsync("dynamo");
        await Expect(HomePageDriver.GetButton(form, "Put")).ToBeDisabledAsync();
        await page.GetByLabel(LiveText.GateLabel).FillAsync("dynamokv");
        await Expect(HomePageDriver.GetButton(HomePageDriver.GetPanel(page, "Members"), "Add a node")).ToBeEnabledAsync();
        await cluster.PutAsync(cluster.Nodes[1], "cart-calm", "1"); // The previous test may have killed a member.
        await HomePageDriver.PutAsync(page, "cart-typed", "figs");
        await Expect(form.GetByRole(AriaRole.Status)).ToContainTextAsync("cart-typed was acknowledged");
        Assert.Equal("figs", await cluster.GetValueAsync(cluster.Nodes[1], "cart-typed"));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_join_staged_on_one_member_is_previewed_on_another()
    {
        await using var planning = await LiveClusterFixture.OpenPageAsync(fixture, cluster.Nodes[1], "/cluster/membership");
        await using var watched = await LiveClusterFixture.OpenPageAsync(fixture, cluster.Nodes[0], "/lab/main?v=ring");
        var (members, ring) = (HomePageDriver.GetPanel(planning.Page, "Members"), watched.Page.Locator(".lab"));
        await LabPageDriver.OpenDrawerAsync(watched.Page, LabControlText.TabViews);
        await Expect(ring.GetByText(RingText.ChangeNone)).ToBeVisibleAsync();
        await planning.Page.GetByLabel(LiveText.GateLabel).FillAsync("dynamokv");
        await HomePageDriver.GetButton(members, "Add a node").ClickAsync();
        await members.GetByLabel("New node").FillAsync("node-4");
        await members.GetByLabel("Address").FillAsync("http://127.0.0.1:9");
        await HomePageDriver.GetButton(members, "Plan join").ClickAsync();

        await Expect(ring.GetByText(RingText.ChangeStaged)).ToBeVisibleAsync();
        await Expect(ring.Locator(".band-next")).Not.ToHaveCountAsync(0);
        await Expect(ring.Locator(".change-shares")).ToContainTextAsync("node-4: 0.0%");
        var plan = HomePageDriver.GetPanel(planning.Page, MembershipText.PlanTitle);
        await Expect(HomePageDriver.GetButton(plan, MembershipText.CommitPlan)).ToBeInViewportAsync();
        await HomePageDriver.GetButton(plan, MembershipText.Discard).ClickAsync();
        await Expect(ring.GetByText(RingText.ChangeNone)).ToBeVisibleAsync();
        await Expect(ring.Locator(".band-next")).ToHaveCountAsync(0);
        planning.AssertNoErrors();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Two_browsers_connected_to_different_members_show_the_same_state()
    {
        await using var first = await LiveClusterFixture.OpenClusterPageAsync(fixture, cluster.Nodes[0]);
        await using var second = await LiveClusterFixture.OpenClusterPageAsync(fixture, cluster.Nodes[1]);
        await cluster.PutAsync(cluster.Nodes[2], "cart-both", "nuts");
        foreach (var page in (IPage[])[first.Page, second.Page])
        {
            await page.Locator("#details-of-node-3").ClickAsync();
            await Expect(GetOperationRows(page).Filter(new LocatorFilterOptions { HasText = "put cart-both" }).First)
                .ToContainTextAsync("succeeded");
        }

        await Eventually.AssertAsync(
            async () => await CaptureClusterSummaryAsync(first.Page) == await CaptureClusterSummaryAsync(second.Page),
            "both pages show the same members and operations after polling all members again");
        await NavigateAsync(first.Page, "/keys/cart-both");
        await second.Page.GotoAndWaitAsync(LiveClusterFixture.GetBaseUrl(cluster.Nodes[1]) + "/keys/cart-both");
        await Expect(GetReplicaRows(first.Page).Filter(new LocatorFilterOptions { HasText = "nuts" })).ToHaveCountAsync(3);
        await Expect(GetReplicaRows(second.Page).Filter(new LocatorFilterOptions { HasText = "nuts" })).ToHaveCountAsync(3);
        await PageAssert.EventuallyAsync(async () =>
            Assert.Equal(await GetReplicaRows(first.Page).AllInnerTextsAsync(), await GetReplicaRows(second.Page).AllInnerTextsAsync()));
        first.AssertNoErrors();
        second.AssertNoErrors();
    }

    [Fact]
    public async Task Pages_show_a_killed_member_as_unreachable_until_it_restarts()
    {
        var killed = cluster.Nodes[2];
        await using var watched = await LiveClusterFixture.OpenClusterPageAsync(fixture, cluster.Nodes[0]);
        await using var flow = await LiveClusterFixture.OpenPageAsync(
            fixture, cluster.Nodes[0], "/lab/main?v=flow,ring&sel=flow:all");
        await LabPageDriver.WaitUntilReadyAsync(flow.Page);
        var health = watched.Page.Locator(".cluster-health");
        await Expect(health).ToContainTextAsync("All 3 nodes are up. Every key can be read and written.",
            new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await cluster.PutAsync(cluster.Nodes[0], "cart-kill", "tea");

        await killed.KillAsync();
        await Expect(health)
            .ToContainTextAsync("node-3 is unreachable.", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(watched.Page.Locator(".health-banner.health-warning")).ToBeVisibleAsync();
        var row = watched.Page.Locator("tr[data-node=node-3]");
        await Expect(row.Locator(".member-state")).ToContainTextAsync("Unreachable");
        await Expect(row.GetByText("unknown")).ToHaveCountAsync(1);
        await Expect(flow.Page.GetByText("no trace from node-3").First).ToBeAttachedAsync();
        await Expect(flow.Page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Node node-3: (unreachable|down)") }).First).ToBeVisibleAsync();
        await cluster.PutAsync(cluster.Nodes[1], "cart-kill", "coffee", writeQuorum: 2);
        await watched.Page.Locator("#details-of-node-2").ClickAsync();
        await Expect(GetOperationRows(watched.Page).Filter(new LocatorFilterOptions { HasText = "put cart-kill" })).Not.ToHaveCountAsync(0);
        await watched.Page.Locator(".node-details").PressAsync("Escape");

        await killed.StartAsync();
        await Expect(health).ToContainTextAsync("All 3 nodes are up. Every key can be read and written.",
            new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(row.Locator(".member-state")).ToContainTextAsync("Up");
        await DashboardBrowserTests.AssertLayoutAsync(watched.Page);
        await Expect(row.GetByText("unknown")).ToHaveCountAsync(0);
        await Expect(flow.Page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Node node-3: up") }).First).ToBeVisibleAsync();
        watched.AssertNoErrors();
        flow.AssertNoErrors();
    }

    private static ILocator GetOperationRows(IPage page) => page.Locator(".node-requests tbody tr");

    private static ILocator GetReplicaRows(IPage page) => page.Locator("section[aria-labelledby=replicas-title] tbody tr");

    /// <summary>
    /// Captures the text that two servers must agree on: member status, stored keys and operations. Omits times,
    /// because each server uses its own clock.
    /// </summary>
    private static Task<string> CaptureClusterSummaryAsync(IPage page) => page.EvaluateAsync<string>(
        """
        () => [document.querySelector('.cluster-health').textContent,
          ...[...document.querySelectorAll('.cluster-nodes tr[data-node]')].map(row => [0, 1, 4, 5, 6].map(cell => row.cells[cell].textContent.trim()).join(' ')),
          ...[...document.querySelectorAll('.node-requests tbody tr')].filter(row => row.textContent.includes('cart-both'))
            .map(row => row.querySelector('a').getAttribute('href') + row.textContent)].join('\n')
        """);

    private async Task OpenViewsAndPauseAsync(IPage page, string[] views)
    {
        await NavigateAsync(page, BuildViewsPath(views));
        await LabPageDriver.WaitForViewsAsync(page, views);
        await WaitForViewContentAsync(page, views);
        await page.WaitUntilReadyAsync();
        await HomePageDriver.PauseAsync(page);
    }

    /// <summary>Waits until each view has rendered its main content.</summary>
    private static async Task WaitForViewContentAsync(IPage page, string[] views)
    {
        foreach (var view in views)
        {
            var pane = LabPageDriver.GetPane(page, view);
            await (view switch
            {
                "Ring" => Expect(pane.Locator(".node.is-up")).ToHaveCountAsync(3),
                "Flow" => Expect(pane.Locator(".flow-message").First).ToBeAttachedAsync(),
                "Versions" => Expect(pane.Locator(".version.is-current")).ToHaveCountAsync(1),
                "Merkle" => Expect(pane.GetByText("equal roots")).ToBeVisibleAsync(),
                "State" => Expect(pane.GetByText("● up, phi").First).ToBeVisibleAsync(),
                "Log" => Expect(pane.Locator("tr[data-number]").First).ToBeVisibleAsync(),
                "Topology" => Expect(pane.Locator(".wire.is-open")).ToHaveCountAsync(3),
                _ => Expect(pane.Locator(".chart-picture").First).ToBeVisibleAsync(),
            });
        }
    }

    private static async Task AssertTablesMatchDiagramsAsync(IPage page, string[] views)
    {
        // Reachability is reported only for the present, so the Topology view cannot be compared after pausing.
        string[] drawn = [.. views.Except(["State", "Log", "Topology"])];
        Dictionary<string, string[]> diagrams = [];
        foreach (var view in drawn)
        {
            diagrams[view] = await page.EvaluateAsync<string[]>(SummarizeViewScript, view);
            Assert.NotEmpty(diagrams[view]);
        }

        await page.Keyboard.PressAsync("t");
        await Expect(HomePageDriver.GetButton(LabPageDriver.GetPane(page, views[0]), ViewText.AsDiagram)).ToBeVisibleAsync();
        foreach (var view in drawn)
        {
            await PageAssert.EventuallyAsync(async () =>
                Assert.Equal((view, string.Join('\n', diagrams[view])), (view, string.Join('\n', await page.EvaluateAsync<string[]>(SummarizeViewScript, view)))));
        }
    }

    /// <summary>
    /// Checks that the page fits in every theme and width. Checks accessibility only for the first combination, because
    /// the views use the same colors as in the simulator.
    /// </summary>
    private static async Task CheckLayoutAndAccessibilityAsync(IPage page, ILocator part, string description, List<string> findings)
    {
        foreach (var (scheme, width) in LabViewLayoutTests.ThemesAndWidths)
        {
            await LabViewLayoutTests.SetThemeAndWidthAsync(page, scheme, width);
            await LabPageDriver.AssertNoHorizontalOverflowAsync(page, $"{description} {scheme} {width}");
            if ((scheme, width) == LabViewLayoutTests.ThemesAndWidths[0])
            {
                findings.AddRange((await AccessibilityAudit.FindSeriousViolationsAsync(part)).Select(finding => $"{description}: {finding}"));
            }
        }
    }

    private static string BuildViewsPath(string[] views) =>
        $"/lab/main?v={string.Join(',', views).ToLowerInvariant()}&k=cart-views&sel=node:node-2,flow:all";

    private async Task NavigateAsync(IPage page, string path)
    {
        await page.GotoAndWaitAsync(LiveClusterFixture.GetBaseUrl(cluster.Nodes[0]) + path);
        await Expect(page.Locator("main h1")).ToBeVisibleAsync();
        await Expect(page.GetByText(KeyText.Loading)).ToHaveCountAsync(0);
    }
}
