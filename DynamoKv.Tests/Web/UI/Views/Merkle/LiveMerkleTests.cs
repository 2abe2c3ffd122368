using Bunit;

namespace DynamoKv.Tests.UI.Views.Merkle;

/// <summary>Tests the Merkle view on a real cluster that has more replicas than the two that it compares.</summary>
public sealed class LiveMerkleTests() : LivePageTestBase(quorum: new Quorum(3, 2, 2))
{
    [Theory]
    [InlineData("n2", "merkle")]
    [SlowData("n3", "merkle")]
    [SlowData("n3", "ring,flow,versions,merkle")]
    public async Task Equal_roots_are_not_green_while_a_replica_is_unreachable(string replica, string views)
    {
        const string GreenRoot = ".merkle-box .ink-good";
        var page = await OpenAsync($"/lab/main?v={views}&k=tea");
        page.WaitForElement(GreenRoot);

        Harness.Network.Isolate(new NodeId(replica));
        page.WaitForAssertion(() =>
        {
            Assert.Matches($"{replica} (is )?unreachable", page.Find(".pane:has(.merkle) .view-now").TextContent);
            Assert.Matches($"{replica} is unreachable", page.Find(".merkle .footnote").TextContent);
            Assert.DoesNotMatch(replica, page.Find(".merkle-box.is-equal").TextContent);
            Assert.Empty(page.FindAll(GreenRoot));
        });

        Harness.Network.Reconnect(new NodeId(replica));
        page.WaitForElement(GreenRoot);
    }
}
