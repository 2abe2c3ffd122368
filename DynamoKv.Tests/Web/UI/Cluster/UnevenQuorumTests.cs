// Tests the cluster page of a real cluster whose read quorum is smaller than its write quorum.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Cluster;

namespace DynamoKv.Tests.UI.Cluster;

public sealed class UnevenQuorumTests() : LivePageTestBase(quorum: new Quorum(2, 1, 2))
{
    [Fact]
    public void The_health_sentence_describes_reads_and_writes_separately()
    {
        var page = BunitContext.Render<ClusterPage>();
        Harness.Network.Isolate(LiveClusterHarness.N2);
        Harness.Network.Isolate(LiveClusterHarness.N3);

        page.WaitForAssertion(() => Assert.Contains(
            "Some keys cannot be read through n1. No key can be written through n1.",
            page.Find(".cluster-health").TextContent, StringComparison.Ordinal));
    }
}
