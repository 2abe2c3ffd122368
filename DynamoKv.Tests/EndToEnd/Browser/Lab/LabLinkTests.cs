// Tests that a link to an event shows the same state in any browser, and that a stale link shows an explanation.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class LabLinkTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>The number of random links to test. Set DYNAMOKV_MOMENTS to test more.</summary>
    private static readonly int RandomLinkCount = int.Parse(Environment.GetEnvironmentVariable("DYNAMOKV_MOMENTS") ?? "5", CultureInfo.InvariantCulture);

    [Fact]
    public async Task A_copied_link_shows_the_same_state_in_another_browser()
    {
        var run = LabPageDriver.CreateRun(fixture);
        IClusterSession[] branches = [run, run.Fork(run.LastEvent / 2), run.Fork(run.LastEvent / 3)];
        branches[1].Controls!.AdvanceTo(run.Now, TestContext.Current.CancellationToken);
        branches[2].Controls!.AdvanceTo(run.Now, TestContext.Current.CancellationToken);
        var random = new DeterministicRandom(50);
        await using var sender = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/lab/{run.Name}",
            new BrowserNewContextOptions { Permissions = ["clipboard-read", "clipboard-write"] });
        await using var recipient = await MonitoredBrowserPage.CreateAsync(fixture);
        await LabPageDriver.WaitUntilReadyAsync(sender.Page);

        for (var index = 0; index < RandomLinkCount; index++)
        {
            var url = CreateRandomUrl(random, run, branches);
            await NavigateAndCaptureAsync(sender.Page, url);
            var link = await CopyLinkAsync(sender.Page);
            // By now the URL also includes the displayed key.
            var (shown, address) = (await CapturePageStateAsync(sender.Page), sender.Page.Url);
            Assert.StartsWith(address, link, StringComparison.Ordinal);

            await recipient.Page.GotoAsync(link);
            await LabPageDriver.WaitUntilReadyAsync(recipient.Page);
            await Expect(recipient.Page).ToHaveURLAsync(address); // The run is already open, so the link redirects to it.
            await WaitForViewsAndPositionAsync(recipient.Page, url);
            await PageAssert.EventuallyAsync(async () =>
                Assert.Equal(shown, await CapturePageStateAsync(recipient.Page)));
        }

        sender.AssertNoErrors();
        recipient.AssertNoErrors();
    }

    [Fact]
    public async Task A_link_to_an_unknown_run_recreates_the_run()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var sender = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/lab/{run.Name}?e=60&v=log",
            new BrowserNewContextOptions { Permissions = ["clipboard-read", "clipboard-write"] });
        await LabPageDriver.WaitUntilReadyAsync(sender.Page);
        var link = await CopyLinkAsync(sender.Page);
        fixture.Runs.Close(run.Name);
        fixture.Runs.DeleteStored(fixture.Runs.StoredRuns!.Find(run.Name)!.Id);

        await using var recipient = await MonitoredBrowserPage.OpenAsync(fixture, link[fixture.Address.Length..]);
        await LabPageDriver.WaitUntilReadyAsync(recipient.Page);
        await HomePageDriver.ExpectEventAsync(recipient.Page, 60);
        await Expect(recipient.Page).Not.ToHaveURLAsync(new Regex($"/{run.Name}[?]"));
        recipient.AssertNoErrors();
    }

    [Fact]
    public async Task An_invalid_link_shows_an_explanation_and_the_nearest_valid_state()
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?e=999999");
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);
        await Expect(page.Locator(".note-bad").First).ToContainTextAsync(TextTemplate.Format(LabText.EventUnavailable, 999999, run.LastEvent));
        await HomePageDriver.ExpectEventAsync(page, run.LastEvent);

        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?e=-3&v=flow");
        await Expect(page.Locator(".note-bad")).ToContainTextAsync(TextTemplate.Format(LabText.EventUnavailable, -3, 0));

        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?e=soon&v=flow,nonsense&sel=node:Z,msg:77777,what");
        await LabPageDriver.WaitForViewsAsync(page, "Flow");
        await Expect(page.Locator(".note-bad").First).ToContainTextAsync("“soon”");

        await page.GotoAndWaitAsync(fixture.Address + $"/lab/{run.Name}?b=run-9999&e=40");
        await Expect(page.GetByText("no run named “run-9999”")).ToBeVisibleAsync();

        await page.GotoAndWaitAsync(fixture.Address + "/lab/run-9999?e=40");
        await Expect(page.GetByRole(AriaRole.Heading, new() { Name = RunPageText.UnknownRunTitle })).ToBeVisibleAsync();
        await Expect(page.GetByText("no run named “run-9999”")).ToBeVisibleAsync();
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task A_link_to_a_closed_run_or_branch_reopens_it_at_the_linked_event()
    {
        var run = LabPageDriver.CreateRun(fixture);
        var branch = run.Controls!.Fork(run.LastEvent / 2);
        branch.Controls!.StepForward();
        fixture.Runs.Close(branch.Name);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lab/{run.Name}?b={branch.Name}&e=30&v=log");
        var page = watched.Page;
        await LabPageDriver.WaitUntilReadyAsync(page);

        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabEvents);
        await Expect(page.Locator(".branch.is-here .branch-name")).ToHaveTextAsync(branch.Name);
        await HomePageDriver.ExpectEventAsync(page, 30);
        await Expect(page.Locator(".note-bad")).ToHaveCountAsync(0);

        fixture.Runs.Close(run.Name);
        await page.EvaluateAsync("address => Blazor.navigateTo(address)", $"lab/{run.Name}?e=40&v=log");
        await Expect(page.GetByRole(AriaRole.Heading, new() { Name = LabText.ClosedTitle })).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = LabText.Reopen }).ClickAsync();
        await LabPageDriver.WaitUntilReadyAsync(page);
        await HomePageDriver.ExpectEventAsync(page, 40);
        await Expect(page).ToHaveURLAsync(new Regex($"/lab/{run.Name}\\?e=40&v=log$"));
        await Expect(page.Locator("#lab-play")).ToBeFocusedAsync();
        watched.AssertNoErrors();
    }

    private static LabUrl CreateRandomUrl(DeterministicRandom random, IClusterSession run, IClusterSession[] branches)
    {
        var branch = branches[random.NextInt32(branches.Length)];
        var views = Enumerable.Range(0, 1 + random.NextInt32(ViewCatalog.MaxVisibleViews))
            .Select(_ => (ViewKind)(1 + random.NextInt32(LabPageDriver.ViewTitles.Length)))
            .Distinct()
            .ToArray();
        var entry = branch.ReadLog(1 + random.NextInt32((int)branch.LastEvent), 1)[0];
        var selection = random.NextInt32(4) switch
        {
            0 => new Selection { Node = entry.Node, Event = entry.Number },
            1 => new Selection { Message = (entry.What as WorldEvent.MessageSent)?.Number ?? 7, Key = Key.Of("cart:alice") },
            2 => new Selection { Operation = new OperationId(new NodeId("B"), 1), Key = Key.Of("cart:alice"), Node = new NodeId("C") },
            _ => Selection.None,
        };
        return new LabUrl(run.Name, branch == run ? null : branch.Name, random.NextInt32((int)branch.LastEvent + 1), views, selection);
    }

    /// <summary>
    /// Presses the copy-link shortcut and returns the link. Clears the clipboard first so that an earlier link is never
    /// read.
    /// </summary>
    private static async Task<string> CopyLinkAsync(IPage page)
    {
        await page.EvaluateAsync("() => navigator.clipboard.writeText('')");
        await page.Keyboard.PressAsync("c");
        await Expect(page.GetByText(LabText.Copied).First).ToBeVisibleAsync();
        return await page.EvaluateAsync<string>(
            """
            async () => {
              for (const end = performance.now() + 20000; performance.now() < end; await new Promise(requestAnimationFrame)) {
                const text = await navigator.clipboard.readText();
                if (text !== '')
                  return text;
              }
              return 'nothing was put there';
            }
            """);
    }

    private static async Task<string> NavigateAndCaptureAsync(IPage page, LabUrl url)
    {
        await page.EvaluateAsync("address => Blazor.navigateTo(address)", url.Format());
        await WaitForUrlStateAsync(page, url);
        return await CapturePageStateAsync(page);
    }

    private static async Task WaitForViewsAndPositionAsync(IPage page, LabUrl url)
    {
        await LabPageDriver.WaitForViewsAsync(page, [.. url.Views.Select(kind => kind.ToString())]);
        await HomePageDriver.ExpectEventAsync(page, url.Event!.Value);
        await Expect(page.Locator(".where-run")).ToHaveTextAsync(url.Branch ?? url.Run);
        await LabPageDriver.OpenDrawerAsync(page, LabControlText.TabViews);
    }

    private static async Task WaitForUrlStateAsync(IPage page, LabUrl url)
    {
        await WaitForViewsAndPositionAsync(page, url);
        var chosen = url.Selection;
        object?[] parts = [chosen.Node, chosen.Key, chosen.Operation, chosen.Message, chosen.Event];
        await Expect(page.Locator(".inspector h3")).ToHaveCountAsync(parts.Count(part => part is not null));
    }

    /// <summary>
    /// Captures the state that a link must reproduce: URL, position, branch, selection, inspector and caption.
    /// </summary>
    private static Task<string> CapturePageStateAsync(IPage page) => page.EvaluateAsync<string>(
        """
        () => [location.pathname + location.search,
          ...['.place-event', '.where-run', '.lab-views h2', '.inspector', '.node[aria-pressed=true] > title', '.caption-now', '.note-past']
            .map(what => [...document.querySelectorAll(what)].map(element => element.textContent.trim()).join(' | '))].join('\n')
        """);
}
