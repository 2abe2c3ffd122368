// Tests the cluster page of a real cluster whose read quorum is smaller than its write quorum.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Cluster;

namespace DynamoKv.Tests.UI.Cluster;

public sealed class UnevenQuorumTests() : LivePageTestBase(quorum: new Quorum(2, 1, 2))
{
    [Fact]
    public void Quorum_metric_agrees_with_the_health_summary_when_only_writes_fail()
    {
        var page = BunitContext.Render<ClusterPage>();
        Harness.Network.Isolate(LiveClusterHarness.N2);
        Harness.Network.Isolate(LiveClusterHarness.N3);

        page.WaitForAssertion(() => Assert.Matches("No key can be written[.]", page.Find(".cluster-health").TextContent));
        page.WaitForAssertion(() => Assert.Equal(ClusterMetricsText.QuorumUnavailable, page.Find("[data-figure='Quorum'] .figure").TextContent));
    }
}
