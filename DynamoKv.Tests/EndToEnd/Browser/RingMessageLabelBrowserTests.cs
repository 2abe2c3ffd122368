// Tests the placement of message labels on the ring.
namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class RingMessageLabelBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string ArrangeLabelsScript =
        """
        async () => {
          const { arrange } = await import('/js/labels.js');
          const label = (x, y, width = 50) => ({ at: [x, y], width, height: 24 });
          const disc = { at: [100, 100], width: 92, height: 92 };
          return {
            free: arrange([label(300, 300)], [disc]),
            near: arrange([label(160, 100)], [disc]),
            crossing: arrange([label(300, 300), label(320, 305)], [disc]),
            word: arrange([label(300, 300)], [{ ...disc, at: [300, 300] }]),
          };
        }
        """;

    [Fact]
    public async Task Message_labels_do_not_overlap_nodes_text_or_each_other()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/help");

        var positions = await watched.Page.EvaluateAsync<Dictionary<string, double[][]>>(ArrangeLabelsScript);

        Assert.Equal([300, 300], positions["free"][0]);
        Assert.Equal([184, 100], positions["near"][0]);
        Assert.Equal([300, 260], positions["crossing"][0]);
        Assert.Equal([320, 305], positions["crossing"][1]);
        Assert.Null(positions["word"][0]);
    }
}
