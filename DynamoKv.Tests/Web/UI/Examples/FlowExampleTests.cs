using DynamoKv.Web.UI.Views.Flow;

namespace DynamoKv.Tests.UI.Examples;

/// <summary>Tests the flow of a write while a replica is down.</summary>
public sealed class FlowExampleTests : ComponentTestBase
{
    [Fact]
    public void A_fallback_node_stores_a_hint_for_a_crashed_replica()
    {
        var cluster = StartCluster(nodes: 5);
        Assert.Equal(["D", "C", "B"], cluster.ReplicasOf("cart"));
        cluster.Crash("C");
        cluster.Put("cart", "milk", via: "D");

        var flow = RenderView<FlowView>(cluster, "cart");
        Assert.Contains("put cart succeeded", flow.Summary(), StringComparison.Ordinal);
        Assert.Contains("lost: receiver down", flow.Labels());
        Assert.Contains("stores a hint for C", flow.Labels());
    }
}
