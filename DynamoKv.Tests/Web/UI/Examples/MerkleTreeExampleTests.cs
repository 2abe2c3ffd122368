using DynamoKv.Web.UI.Views.Merkle;

namespace DynamoKv.Tests.UI.Examples;

/// <summary>Tests the Merkle trees of a replica that missed a write.</summary>
public sealed class MerkleTreeExampleTests : ComponentTestBase
{
    [Fact]
    public void The_trees_differ_until_anti_entropy_repairs_the_replica()
    {
        var cluster = StartCluster(nodes: 3, sloppy: false);
        cluster.Crash("C");
        cluster.Put("cart", "milk", via: "A");
        cluster.Restart("C");

        var before = RenderView<MerkleTreesView>(cluster, "cart");
        Assert.Contains("1 key differs (cart)", before.Summary(), StringComparison.Ordinal);

        cluster.Advance(seconds: 60);
        var after = RenderView<MerkleTreesView>(cluster, "cart");
        Assert.Contains("1 key in sync (cart)", after.Summary(), StringComparison.Ordinal);
    }
}
