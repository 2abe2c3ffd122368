using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Examples;

/// <summary>Tests the ring during and after a partition.</summary>
public sealed class RingExampleTests : ComponentTestBase
{
    [Fact]
    public void An_isolated_replica_is_stale_until_the_partition_heals()
    {
        var cluster = StartCluster(nodes: 3);
        cluster.Put("cart", "milk", via: "A");
        cluster.Partition(["A", "B"], ["C"]);
        cluster.Put("cart", "eggs", via: "A");

        var ring = RenderView<RingView>(cluster, "cart");
        Assert.Equal("Sides: A, B | C. Replicas for cart: C, B, A. C has a stale value.", ring.Summary());
        Assert.Contains("milk", ring.Labels());

        cluster.HealPartition();
        cluster.Advance(seconds: 60);
        Assert.DoesNotContain("milk", RenderView<RingView>(cluster, "cart").Labels());
    }
}
