// Tests pointer interaction with the topology view in a real browser, including the traffic it sends to the server.
using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class TopologyBrowserTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>A script that lists the nodes that are fully visible in an exported SVG.</summary>
    private const string ListVisibleNodesScript =
        """
        text => {
          const place = document.body.appendChild(document.createElement('div'));
          place.innerHTML = text;
          const all = place.firstElementChild.getBoundingClientRect();
          return [...place.querySelectorAll('.host')].filter(node => {
            const disc = node.querySelector('.host-body').getBoundingClientRect();
            return disc.width > 0 && disc.left >= all.left && disc.top >= all.top && disc.right <= all.right && disc.bottom <= all.bottom;
          }).map(node => node.querySelector('.badge-name').textContent).sort();
        }
        """;

    [Fact]
    public async Task Dragging_a_node_calls_the_server_but_pan_and_zoom_do_not()
    {
        var run = fixture.Runs.Create(seed: 7);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture);
        var (page, sent) = (watched.Page, new ConcurrentQueue<string>());
        page.WebSocket += (_, socket) => socket.FrameSent += (_, frame) => sent.Enqueue(frame.Text ?? Encoding.Latin1.GetString(frame.Binary ?? []));
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?v=topology");
        await Expect(page.Locator(".topology-now")).ToHaveTextAsync(TextTemplate.Format(TopologyText.FullyConnected, 5));
        var (board, x, y) = await HoverOverNodeAsync(page, "C");

        await page.Mouse.MoveAsync(x, y);
        var before = sent.Count(IsUserInputFrame);
        await MoveMouseAsync(page, (x, y), (board.X + 20, board.Y + 20));
        await page.Mouse.DownAsync();
        await MoveMouseAsync(page, (board.X + 20, board.Y + 20), (board.X + 60, board.Y + 30));
        await page.Mouse.UpAsync();
        await page.Keyboard.DownAsync("Control");
        await page.Mouse.WheelAsync(0, -100);
        await page.Keyboard.UpAsync("Control");
        await Expect(page.Locator(".board-pane")).ToHaveAttributeAsync("transform", new Regex(@"scale\(1\.[0-9]+\)"));
        Assert.Equal(before, sent.Count(IsUserInputFrame));

        await page.Locator("[data-zoom=fit]").ClickAsync();
        await Expect(page.Locator(".board-pane")).ToHaveAttributeAsync("transform", new Regex(@"scale\(1\)"));
        await page.Mouse.MoveAsync(x, y);
        await page.Mouse.DownAsync();
        var dragStart = Environment.TickCount64;
        await MoveMouseAsync(page, (x, y), await GetCenterAsync(page.Locator(".drop-area")));
        await page.Mouse.UpAsync();
        await Expect(page.Locator(".topology-now")).ToHaveTextAsync(TextTemplate.Format(TopologyText.Partitioned, "A, B, D, E | C"));
        Assert.InRange(sent.Count(frame => frame.Contains("Drag", StringComparison.Ordinal)), 1, 2 + ((Environment.TickCount64 - dragStart) / 100));
        Assert.Contains(run.ReadLog(1, int.MaxValue - 1), entry => entry.What is WorldEvent.FaultInjected { Description: "a network partition between A, B, D, E and C" });
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Pan_and_zoom_survive_a_cluster_change()
    {
        var run = fixture.Runs.Create(seed: 7);
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture);
        var page = watched.Page;
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?v=topology");
        var (board, _, _) = await HoverOverNodeAsync(page, "C");
        for (var press = 0; press < 3; press++)
        {
            await page.Locator("[data-zoom=in]").ClickAsync();
        }

        await page.Mouse.MoveAsync(board.X + 20, board.Y + 20);
        await page.Mouse.DownAsync();
        await MoveMouseAsync(page, (board.X + 20, board.Y + 20), (board.X + 90, board.Y + 50));
        await page.Mouse.UpAsync();
        await Expect(page.Locator(".board-pane")).ToHaveAttributeAsync("transform", new Regex(@"scale\(1\.9[0-9]+\)"));
        var before = await page.Locator(".board-pane").GetAttributeAsync("transform");

        run.Controls!.Apply(new CutAction("deaf", new NodeId("A"), [new NodeId("B")]));
        await Expect(page.Locator(".topology-now")).ToHaveTextAsync(TextTemplate.Format(TopologyText.LinksDown, "A – B"));
        await Expect(page.Locator("[data-label='A:B']")).ToHaveTextAsync("✕ A to B is cut");

        Assert.Equal(before, await page.Locator(".board-pane").GetAttributeAsync("transform"));
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = LabControlText.ShareLabel }).ClickAsync();
        var saved = await page.RunAndWaitForDownloadAsync(() => page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Save Topology as SVG" }).ClickAsync());
        var svg = await File.ReadAllTextAsync(await saved.PathAsync(), TestContext.Current.CancellationToken);
        Assert.Equal(["A", "B", "C", "D", "E"], await page.EvaluateAsync<string[]>(ListVisibleNodesScript, svg));
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData("topology", 1280, 720)]
    [InlineData("topology,ring,state,log", 1280, 720)]
    [InlineData("topology", 375, 720)]
    public async Task Overlapping_sides_fit_their_panel(string views, int width, int height)
    {
        var run = fixture.Runs.Create(seed: 7);
        run.Controls!.Apply(new PartitionAction("overlap", [[new("A"), new("B")], [new("D"), new("E")]]));
        await using var watched = await MonitoredBrowserPage.CreateAsync(fixture);
        var page = watched.Page;
        await page.SetViewportSizeAsync(width, height);

        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}?v={views}");

        await Expect(page.Locator(".topology-view .group-area")).ToHaveCountAsync(3);
        await page.WaitForFunctionAsync(
            """
            () => [...document.querySelectorAll('.topology-view :is(.group-area, .wire-word)')].every(shape => {
              const box = shape.getBoundingClientRect();
              return ['.board-picture', '.pane-body'].map(name => shape.closest(name).getBoundingClientRect())
                .every(frame => box.left >= frame.left - 1 && box.right <= frame.right + 1
                  && box.top >= frame.top - 1 && box.bottom <= frame.bottom + 1);
            })
            """);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Dragging_a_node_in_an_experiment_changes_the_sides_of_its_partition()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/experiments/the-network-splits");
        var page = watched.Page;
        await page.Locator(".fault-bar button").ClickAsync();
        await Expect(page.Locator(".topology-now")).ToHaveTextAsync(TextTemplate.Format(TopologyText.Partitioned, "A, B, C | D, E"));
        var (_, x, y) = await HoverOverNodeAsync(page, "C");

        await page.Mouse.MoveAsync(x, y);
        await page.Mouse.DownAsync();
        await MoveMouseAsync(page, (x, y), await GetCenterAsync(page.Locator(".group-area").Last));
        await page.Mouse.UpAsync();

        await Expect(page.Locator(".topology-now")).ToHaveTextAsync(TextTemplate.Format(TopologyText.Partitioned, "A, B | C, D, E"));
        await Expect(page.Locator(".fault-bar")).ToContainTextAsync("A B | C D E");
        watched.AssertNoErrors();
    }

    /// <summary>
    /// Returns true for frames caused by user input. During playback the page also sends render acknowledgements, which
    /// do not count.
    /// </summary>
    private static bool IsUserInputFrame(string frame) =>
        new[] { "BeginInvokeDotNetFromJS", "DispatchEventAsync" }.Any(word => frame.Contains(word, StringComparison.Ordinal));

    /// <summary>Waits until the topology diagram is interactive, then hovers over the given node.</summary>
    private static async Task<(LocatorBoundingBoxResult Board, float X, float Y)> HoverOverNodeAsync(IPage page, string name)
    {
        await Expect(page.Locator(".board")).ToHaveCountAsync(1);
        await page.WaitUntilReadyAsync();
        var disc = page.Locator($"[data-node-id={name}] .host");
        await disc.HoverAsync(); // Hovering scrolls the node into view and waits until it stops moving.
        var (board, node) = ((await page.Locator(".board-picture").BoundingBoxAsync())!, (await disc.BoundingBoxAsync())!);
        return (board, node.X + (node.Width / 2), node.Y + (node.Height / 2));
    }

    private static async Task<(float X, float Y)> GetCenterAsync(ILocator shape)
    {
        var box = (await shape.BoundingBoxAsync())!;
        return (box.X + (box.Width / 2), box.Y + (box.Height / 2));
    }

    private static async Task MoveMouseAsync(IPage page, (float X, float Y) from, (float X, float Y) to)
    {
        for (var step = 1; step <= 40; step++)
        {
            await page.Mouse.MoveAsync(from.X + ((to.X - from.X) * step / 40), from.Y + ((to.Y - from.Y) * step / 40));
        }
    }
}
