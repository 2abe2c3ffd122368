using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views.Merkle;

/// <summary>Tests how the Merkle view changes the pair of replicas that it compares.</summary>
public sealed class ReplicaPairTests
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");
    private static readonly NodeId C = new("C");

    [Fact]
    public void Choosing_a_third_node_replaces_one_replica_of_the_pair()
    {
        Assert.Equal(new ReplicaPair(C, B), new ReplicaPair(A, B).WithLeft(C));
        Assert.Equal(new ReplicaPair(A, C), new ReplicaPair(A, B).WithRight(C));
    }

    [Fact]
    public void Choosing_the_node_on_the_other_side_swaps_the_pair()
    {
        Assert.Equal(new ReplicaPair(B, A), new ReplicaPair(A, B).WithLeft(B));
        Assert.Equal(new ReplicaPair(B, A), new ReplicaPair(A, B).WithRight(A));
    }
}
