// Tests that view content is not covered by a bar, clipped by an edge or scrolled away by a click.
using DynamoKv.Tests.Sessions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lab;

[Collection(LabBrowserCollection.Name)]
public sealed class ViewClippingTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>A script that returns true if matching elements exist and are all above the playback bar.</summary>
    private const string AreAbovePlaybackBarScript =
        """
        selector => {
          const parts = [...document.querySelectorAll(selector)].map(part => part.getBoundingClientRect().bottom);
          return parts.length > 0 && Math.max(...parts) <= document.querySelector('.lab-now').getBoundingClientRect().top;
        }
        """;

    private const string FindSplitWordsScript =
        """
        selector => [...document.querySelectorAll(selector)].flatMap(cell => {
          const [texts, broken] = [document.createTreeWalker(cell, NodeFilter.SHOW_TEXT), []];
          while (texts.nextNode()) {
            for (const { 0: word, index } of texts.currentNode.data.matchAll(/\S+/g)) {
              const range = document.createRange();
              range.setStart(texts.currentNode, index);
              range.setEnd(texts.currentNode, index + word.length);
              if (new Set([...range.getClientRects()].map(line => line.top)).size > 1) broken.push(word);
            }
          }
          return broken;
        })
        """;

    /// <summary>
    /// A script that lists the text, graphics and controls clipped by a container in the open views. Content that can
    /// be scrolled into view with the keyboard does not count as clipped. Neither does a heading's summary, which
    /// omits the sentences that do not fit on its line.
    /// </summary>
    private const string FindClippedContentScript =
        """
        () => {
          const found = [];
          const isSeen = part => part.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !part.closest('title, defs, option, .visually-hidden, .summary-line');
          const reached = 'a[href], button:enabled, input:enabled, select:enabled, [tabindex="0"]';
          const isScrolled = frame => /auto|scroll/.test(getComputedStyle(frame).overflow) && (frame.tabIndex >= 0 || frame.querySelector(reached));
          const look = (name, part, frame, pane) => {
            for (; frame !== pane.parentElement; frame = frame.parentElement) {
              if (getComputedStyle(frame).overflow === 'visible') continue;
              const around = frame.getBoundingClientRect();
              if (part.left >= around.left - 1 && part.right <= around.right + 1 && part.top >= around.top - 1 && part.bottom <= around.bottom + 1) continue;
              if (!isScrolled(frame)) found.push(`${name} in ${frame.tagName}.${frame.getAttribute('class')}`);
              return;
            }
          };
          for (const pane of document.querySelectorAll('.lab-views .pane')) {
            for (const texts = document.createTreeWalker(pane, NodeFilter.SHOW_TEXT); texts.nextNode();) {
              const text = texts.currentNode;
              if (text.data.trim() === '' || !isSeen(text.parentElement)) continue;
              const range = document.createRange();
              range.selectNodeContents(text);
              look(`“${text.data.trim()}”`, range.getBoundingClientRect(), text.parentElement, pane);
            }
            for (const part of pane.querySelectorAll('svg *, canvas, button, input, select'))
              if (isSeen(part)) look(`${part.tagName}.${part.getAttribute('class')}`, part.getBoundingClientRect(), part.parentElement, pane);
          }
          return found;
        }
        """;

    /// <summary>
    /// A script that returns where the "lost" label is drawn when a value label lies directly below the lost message.
    /// </summary>
    private const string LocateLostLabelScript =
        """
        async () => {
          const { start } = await import('/js/motion.js');
          const box = document.createElement('div');
          box.innerHTML = '<canvas></canvas><svg width="700" height="700"><g class="node"><rect x="300" y="340" width="200" height="60" /></g></svg>';
          Object.assign(box.style, { position: 'fixed', top: 0, left: 0 });
          for (const part of box.children) Object.assign(part.style, { position: 'absolute', top: 0, left: 0, width: '700px', height: '700px' });
          document.body.append(box);
          const written = new Promise(resolve => {
            const write = CanvasRenderingContext2D.prototype.fillText;
            CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
              if (text === 'lost') resolve([x, y]);
              return write.call(this, text, x, y);
            };
          });
          const motion = start(box.firstChild, [[150, 300, 40], [550, 300, 40]], 700, 'lost');
          motion.frame({ reset: true, now: 1000, rate: 1, lost: [], messages: [[1, 0, 1, 1, 0, 10, 1, 0]] });
          const place = await written;
          motion.stop();
          return place;
        }
        """;

    [Theory]
    [InlineData("versions", ".version")]
    [InlineData("topology", ".board-picture")]
    public async Task On_a_laptop_the_whole_diagram_is_above_the_playback_bar(string view, string selector)
    {
        await using var watched = await OpenAsync(view, 1280, 720);
        await watched.Page.WaitForFunctionAsync(AreAbovePlaybackBarScript, selector);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task On_a_laptop_the_flow_diagram_keeps_a_readable_height_and_fits_above_the_playback_bar()
    {
        await using var watched = await OpenAsync("flow&sel=flow:all", 1280, 720);
        await watched.Page.WaitForFunctionAsync(
            """
            () => {
              const diagram = document.querySelector('.flow-host[data-placed] .flow-svg');
              const room = parseFloat(diagram?.parentElement.style.getPropertyValue('--room'));
              const bar = document.querySelector('.lab-now')?.getBoundingClientRect().top;
              const height = diagram?.getBoundingClientRect().height;
              return height >= 300 && height <= (room >= 300 ? room + 1 : Math.min(470, bar - 60));
            }
            """);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Clicking_the_topology_opens_a_visible_menu_without_scrolling_the_page()
    {
        await using var watched = await OpenAsync("topology", 1280, 720);
        var page = watched.Page;
        await page.WaitForFunctionAsync(AreAbovePlaybackBarScript, ".board-picture");
        foreach (var (targetSelector, title) in new[] { ("[data-node-id=C] .host-body", "C"), ("[data-link='B:E']", "B – E") })
        {
            await page.Locator(targetSelector).First.DispatchEventAsync("click");
            await Expect(page.Locator(".topology-menu strong")).ToHaveTextAsync(title);
            await page.WaitForFunctionAsync(AreAbovePlaybackBarScript, ".topology-menu");
            Assert.Equal(0, await page.EvaluateAsync<double>("() => scrollY"));
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task On_a_phone_words_are_not_split_and_the_caption_is_not_covered()
    {
        await using var watched = await OpenAsync("state", 375, 760);
        var page = watched.Page;
        await Expect(page.Locator(".state-grid .value-chip").First).ToBeVisibleAsync();
        await PageAssert.EventuallyAsync(async () =>
            Assert.Empty(await page.EvaluateAsync<string[]>(FindSplitWordsScript, ".state-grid :is(tbody th, td)")));

        await Expect(page.Locator(".scrub-stop").First).ToBeVisibleAsync();
        await PageAssert.EventuallyAsync(async () =>
            Assert.True(await page.EvaluateAsync<bool>(
                "() => document.querySelector('.scrub-stop').getBoundingClientRect().bottom <= document.querySelector('.caption-now').getBoundingClientRect().top")));
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData("merkle", "state", "log", "plots")]
    [InlineData("merkle,state,log", "plots,merkle,state")]
    public async Task On_a_laptop_no_content_is_clipped_with_one_or_three_views_open(params string[] viewSets)
    {
        var run = LabPageDriver.CreateRun(fixture);
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture,
            new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1280, Height = 720 } });
        foreach (var views in viewSets)
        {
            await LabPageDriver.NavigateAsync(watched.Page, fixture, $"/lab/{run.Name}?v={views}&k=cart:alice&sel=node:A");
            await LabPageDriver.WaitForViewsAsync(watched.Page, [.. views.Split(',').Select(view => $"{char.ToUpperInvariant(view[0])}{view[1..]}")]);
            await Expect(watched.Page.Locator(".lab-views .pane-body :is(table, svg)").First).ToBeVisibleAsync();
            await PictureGeometry.WaitUntilSettledAsync(watched.Page);
            await PageAssert.EventuallyAsync(async () =>
                Assert.Empty(await watched.Page.EvaluateAsync<string[]>(FindClippedContentScript)));
        }

        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_ring_table_needs_no_horizontal_scrolling()
    {
        await using var watched = await OpenAsync("ring", 1280, 720);
        await watched.Page.Keyboard.PressAsync("t");
        var table = watched.Page.Locator(".ring-table");
        await Expect(table).ToBeVisibleAsync();
        await PageAssert.EventuallyAsync(async () =>
            Assert.True(await table.EvaluateAsync<bool>("it => it.scrollWidth <= it.clientWidth")));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_lost_message_label_does_not_overlap_a_value_label()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help");
        var position = await SessionTestHarness.WithTimeout(watched.Page.EvaluateAsync<double[]>(LocateLostLabelScript));
        Assert.True(position[1] is < 332 or > 408, $"The label is at {position[0]}, {position[1]}.");
        watched.AssertNoErrors();
    }

    private async Task<MonitoredBrowserPage> OpenAsync(string view, int width, int height)
    {
        var run = LabPageDriver.CreateRun(fixture);
        var watched = await MonitoredBrowserPage.CreateAsync(
            fixture, new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = height } });
        await LabPageDriver.NavigateAsync(watched.Page, fixture, $"/lab/{run.Name}?v={view}&k=cart:alice");
        return watched;
    }
}
