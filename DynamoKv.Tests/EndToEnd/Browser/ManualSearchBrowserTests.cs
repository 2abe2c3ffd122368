using System.Collections.Concurrent;
using DynamoKv.Web.Sessions.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Tests the manual's search, which runs in the browser.</summary>
[Collection(BrowserCollection.Name)]
public sealed class ManualSearchBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string GetAddressesScript = "links => links.slice(0, 3).map(link => link.href)";

    /// <summary>Queries in users' words, each with the page and section that answer it.</summary>
    private static readonly (string Query, string Page, string? Section)[] Queries =
    [
        ("disk is full", "operate/troubleshoot", "a-full-disk"),
        ("504", "reference/http-api", "status-codes"),
        ("AllowedOrigins", "operate/security", "allow-web-pages-to-call-the-api-cors"),
        ("gradebook", "teach/homework", "fill-in-a-gradebook"),
        ("how do I add a node", "operate/add-or-remove-a-node", "add-a-node"),
        ("replace a dead node", "operate/add-or-remove-a-node", "replace-a-failed-node"),
        ("restore from backup", "operate/backup", "restore-a-node"),
        ("certificate renewal", "operate/security", "renew-certificates"),
        ("nginx", "operate/security", "run-behind-a-reverse-proxy"),
        ("which ports to open", "operate/start-a-cluster", "firewall-and-ports"),
        ("--tombstone-grace", "operate/install", "tombstones"),
        ("DynamoKv:Limits:MaxClassMembers", "reference/settings", "limits"),
        ("cluster.quorum.sloppy", "reference/scenario-fields", "cluster"),
        ("make a key expire", "reference/http-api", "time-to-live-ttl"),
        ("If-Match", "reference/http-api", "conditional-writes-optimistic-concurrency"),
        ("prometheus alerts", "operate/monitor", "alerts"),
        ("hide answers from students", "teach/run-a-class", "protect-answers-and-lessons"),
        ("bandwidth", "experiment/simulator-limits", null),
        ("jepsen edn", "experiment/check-a-history", "jepsen-histories"),
        ("decomission", "operate/add-or-remove-a-node", "decommission-a-node"),
        ("my students can't connect", "operate/troubleshoot", "students-cannot-connect"),
        ("get returns two values", "operate/troubleshoot", "one-read-returns-two-values"),
        ("deleted key came back", "operate/troubleshoot", "a-deleted-key-came-back"),
        ("reading old value after write", "operate/troubleshoot", "a-read-returns-an-old-value-or-a-write-is-lost"),
        ("kubern", "operate/kubernetes", null),
        ("Two processes claim to be node-2: 10.0.0.3:9081 and 10.0.0.7:9081.",
            "operate/troubleshoot", "two-processes-with-one-node-id"),
        ("The path starts with more than one slash. Remove the slash at the end of the server's address.",
            "reference/http-api", "troubleshooting"),
    ];

    [Fact]
    public async Task The_right_section_is_among_the_first_three_results()
    {
        await using var watched = await OpenAsync();
        var page = watched.Page;
        var problems = new List<string>();

        foreach (var (query, path, section) in Queries)
        {
            var addresses = await SearchAsync(page, query);
            if (!addresses.Contains(GetAddress(path, section)))
            {
                problems.Add($"{query}: {string.Join(", ", addresses)}");
            }
        }

        ProblemAssert.None(problems);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_heading_with_the_action_outranks_one_with_only_the_object()
    {
        (string Query, string Page, string Section)[] tasks =
        [
            ("restore a backup", "operate/backup", "restore-a-node"),
            ("how do I restore from backups", "operate/backup", "restore-a-node"),
            ("recover from a backup", "operate/backup", "disaster-recovery"),
            ("restart a node", "operate/upgrade", "rolling-restart"),
            ("roll back an upgrade", "operate/upgrade", "rollback"),
            ("make a backup", "operate/backup", "backup"),
        ];
        await using var watched = await OpenAsync();

        foreach (var (query, path, section) in tasks)
        {
            Assert.Equal((query, GetAddress(path, section)), (query, (await SearchAsync(watched.Page, query))[0]));
        }
    }

    [Fact]
    public async Task The_error_of_a_failed_request_finds_its_explanation()
    {
        await using var watched = await OpenAsync();
        var problems = new List<string>();

        foreach (var (error, section) in RequestErrorSamples.All)
        {
            var addresses = await SearchAsync(watched.Page, error);
            if (!addresses.Contains(GetAddress("operate/troubleshoot", section)))
            {
                problems.Add($"{error}: {string.Join(", ", addresses)}");
            }
        }

        ProblemAssert.None(problems);
    }

    [Fact]
    public async Task The_index_loads_on_first_use_and_the_keyboard_opens_a_result()
    {
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture.Browser, fixture.Address);
        var page = watched.Page;
        var requests = new ConcurrentQueue<string>();
        page.Request += (_, request) => requests.Enqueue(request.Url);
        await page.GotoAsync(GetAddress("operate/install", null));
        Assert.DoesNotContain(requests, address => address.Contains("search", StringComparison.Ordinal));

        await page.Keyboard.PressAsync("Control+k");
        await page.Keyboard.TypeAsync("disk is full");

        await Expect(GetResults(page).First).ToContainTextAsync("A full disk");
        Assert.Single(requests, address => address.EndsWith("search-index.json", StringComparison.Ordinal));
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        await page.Keyboard.PressAsync("ArrowDown");
        await page.Keyboard.PressAsync("Escape");
        await Expect(GetResults(page).First).ToBeHiddenAsync();
        await Expect(page.GetByRole(AriaRole.Searchbox)).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("ArrowDown");
        await page.Keyboard.PressAsync("ArrowDown");
        var second = await GetResults(page).Nth(1).GetAttributeAsync("href");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page).ToHaveURLAsync(second!);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_query_without_a_match_says_so_and_markup_stays_text()
    {
        await using var watched = await OpenAsync();
        var page = watched.Page;

        await page.GetByRole(AriaRole.Searchbox).FillAsync("qqqqzzzz ((( \\ [*");
        await Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("No section matches");

        await page.GetByRole(AriaRole.Searchbox).FillAsync("<folder> compact --id");
        await Expect(page.Locator(".manual-results")).ToContainTextAsync("<folder>");
        await Expect(page.Locator("folder")).ToHaveCountAsync(0);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Help_searches_the_manual_and_the_glossary()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help");
        var page = watched.Page;
        var box = page.GetByRole(AriaRole.Searchbox, new() { Name = HelpPageText.Find });

        await box.FillAsync("sloppy quorum");
        await Expect(page.Locator(".matching-terms dt").First).ToHaveTextAsync("sloppy quorum");

        await box.FillAsync("restore a backup");
        await Expect(page.Locator(".matching-sections")).ToContainTextAsync("Restore a node");
        var manual = await page.Context.RunAndWaitForPageAsync(() => box.PressAsync("Enter"));
        await manual.WaitForURLAsync(address => address.EndsWith("#restore-a-node", StringComparison.Ordinal));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_failed_download_is_reported_and_tried_again()
    {
        await using var watched = await OpenAsync();
        var page = watched.Page;
        await page.RouteAsync("**/search-index.json", route => route.AbortAsync());

        await page.GetByRole(AriaRole.Searchbox).FillAsync("grade");
        await Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("could not be loaded");

        await page.UnrouteAllAsync();
        await page.Keyboard.TypeAsync("book");
        await Expect(GetResults(page).First).ToContainTextAsync("gradebook");
    }

    private static async Task<string[]> SearchAsync(IPage page, string query)
    {
        await page.GetByRole(AriaRole.Searchbox).FillAsync("");
        await Expect(GetResults(page)).ToHaveCountAsync(0);
        await page.GetByRole(AriaRole.Searchbox).FillAsync(query);
        await Expect(page.GetByRole(AriaRole.Status)).ToContainTextAsync("section");
        return await GetResults(page).EvaluateAllAsync<string[]>(GetAddressesScript);
    }

    private static ILocator GetResults(IPage page) => page.Locator(".manual-results a");

    private string GetAddress(string page, string? section) => $"{fixture.Address}/{ManualAddress.Of(page, section)}";

    private Task<MonitoredBrowserPage> OpenAsync() =>
        MonitoredBrowserPage.OpenAsync(fixture, $"/{ManualAddress.Of("operate/install")}");
}
