using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Examples;

/// <summary>Tests the ring while a replica is paused.</summary>
public sealed class FaultExampleTests : ComponentTestBase
{
    [Fact]
    public void The_ring_reports_a_paused_replica()
    {
        var cluster = StartCluster(nodes: 3);
        cluster.Put("cart", "milk", via: "A");
        cluster.Apply(new PauseAction(new NodeId("C")));

        var ring = RenderView<RingView>(cluster, "cart");
        Assert.Contains("C is paused", ring.Summary(), StringComparison.Ordinal);
    }
}
