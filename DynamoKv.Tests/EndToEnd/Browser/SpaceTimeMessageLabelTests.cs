// Tests the placement of message labels in the space-time diagram.
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class SpaceTimeMessageLabelTests(BrowserFixture fixture) : BrowserTest
{
    private const int SampleCount = 5;

    private const string ArrangeLabelsScript =
        """
        async () => {
          const { arrange } = await import('/js/words.js');
          const own = [0, 0, 200, 100];
          const word = { own: 0, width: 30, isChosen: false };
          const comb = [...Array(40).keys()].map(tooth => [tooth * 5, 0, tooth * 5, 100]);
          return {
            free: arrange([word], [own], [], 200),
            crossed: arrange([word], [own, [80, 0, 80, 100]], [], 200),
            bar: arrange([word], [own], [[60, 30, 140, 70]], 200),
            edge: arrange([word], [own], [], 90),
            full: arrange([word, { ...word, isChosen: true }], [own, ...comb], [], 200),
            two: arrange([word, word], [own], [], 200),
            cut: arrange([{ own: 0, width: 60, isChosen: true }], [[10, 0, 10, 100]], [[0, 0, 200, 100]], 200),
            beside: arrange([word], [[100, 0, 100, 40], [108, 0, 108, 40]], [], 200),
          };
        }
        """;

    /// <summary>
    /// A script that counts the visible labels and lists the labels that overlap an arrow or a lane.
    /// </summary>
    private const string FindOverlapsScript =
        """
        async () => {
          const { crosses } = await import('/js/words.js');
          const words = [...document.querySelectorAll('.flow-word')].filter(word => word.getClientRects().length > 0);
          const lines = [...document.querySelectorAll('.flow-line, .flow-lane, .flow-drop-line')];
          const ends = line => ['x1', 'y1', 'x2', 'y2'].map(end => line[end].baseVal.value);
          const boxOf = word => {
            const [{ x, y, width, height }, { e, f }] = [word.getBBox(), word.transform.baseVal[0].matrix];
            return [e + x, f + y + 1, e + x + width, f + y + height - 1];
          };
          return {
            count: words.length,
            crossed: words.flatMap(word => lines.filter(line => crosses(ends(line), boxOf(word))).map(() => word.textContent)),
          };
        }
        """;

    [Fact]
    public async Task A_label_is_placed_beside_its_arrow_or_hidden_if_it_does_not_fit()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help");

        var positions = await watched.Page.EvaluateAsync<Dictionary<string, double[][]>>(ArrangeLabelsScript);

        Assert.Equal([82, 60.5], positions["free"][0]);
        Assert.Equal([118, 39.5], positions["crossed"][0]);
        Assert.Equal([34, 36.5], positions["bar"][0]);
        Assert.Equal([66, 52.5], positions["edge"][0]);
        Assert.Null(positions["full"][0]);
        Assert.Equal([82, 60.5], positions["full"][1]); // The selected message always gets a label.
        Assert.Equal([30, 50], positions["cut"][0]); // A label at the edge is not clipped.
        Assert.NotEqual(positions["two"][0], positions["two"][1]);
        Assert.Equal([82, 20], positions["beside"][0]);
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(375)]
    public async Task No_label_overlaps_an_arrow_in_the_diagram_of_a_run(int width)
    {
        var run = fixture.Runs.CreateDemo(null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(6)), TestContext.Current.CancellationToken);
        await using var watched = await MonitoredBrowserPage.CreateAsync(
            fixture, new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = 900 } });
        var labelCount = 0;
        for (var part = 1; part <= SampleCount; part++)
        {
            await watched.Page.GotoAndWaitAsync(
                $"{fixture.Address}/lab/{run.Name}?e={run.LastEvent * part / SampleCount}&v=flow&sel=flow:all");
            await Assertions.Expect(watched.Page.Locator(".flow-host[data-placed]")).ToBeVisibleAsync();
            await PageAssert.EventuallyAsync(async () =>
            {
                var result = await watched.Page.EvaluateAsync<LabelOverlapResult>(FindOverlapsScript);
                Assert.Empty(result.Crossed);
                labelCount += result.Count;
            });
        }

        Assert.True(labelCount >= SampleCount, $"Only {labelCount} messages are labeled.");
        watched.AssertNoErrors();
    }

    private sealed record LabelOverlapResult
    {
        public int Count { get; init; }

        public string[] Crossed { get; init; } = [];
    }
}
