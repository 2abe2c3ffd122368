using DynamoKv.Web.UI.Views.Versions;

namespace DynamoKv.Tests.UI.Examples;

/// <summary>Tests the vector clocks of concurrent writes.</summary>
public sealed class VectorClockExampleTests : ComponentTestBase
{
    [Fact]
    public void Writes_on_both_sides_of_a_partition_become_siblings()
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Partition(["A", "B"], ["C", "D", "E"]);
        cluster.Put("cart", "bread", via: "B");
        cluster.Put("cart", "eggs", via: "C");
        cluster.HealPartition();
        cluster.Get("cart", via: "B");

        var clocks = RenderView<VersionsView>(cluster, "cart");
        Assert.Contains("2 siblings", clocks.Summary(), StringComparison.Ordinal);
        Assert.Matches(@"bread \(B,1\) \(C,0\) .* eggs \(B,0\) \(C,1\)", string.Join(' ', clocks.Labels()));
    }
}
