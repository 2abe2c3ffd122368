// Tests quorums in a cluster that has fewer than N members.

namespace DynamoKv.Tests.Node;

public sealed class UndersizedClusterTests
{
    private const string Cart = "cart";

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    public void Default_quorums_are_capped_at_the_member_count(int members, int required)
    {
        using var cluster = new TestCluster(members);
        var node = cluster.NodeIds[0];

        var put = cluster.Put(node, Cart, "milk");
        var written = Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[put]);
        var get = cluster.Get(node, Cart);
        var read = Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]);
        var delete = cluster.Delete(node, Cart);
        var deleted = Assert.IsType<ClientResponse.Deleted>(cluster.Deliver().Responses[delete]);

        Assert.Equal("milk", read.Versions.Siblings.Single().ValueAsText());
        foreach (var replicas in new[] { written.Replicas, read.Replicas, deleted.Replicas })
        {
            Assert.Equal((members, required), (replicas.Asked.Length, replicas.Required));
            Assert.True(replicas.Succeeded.Length >= required);
        }
    }

    [Fact]
    public void Explicit_quorum_larger_than_the_member_count_fails()
    {
        using var cluster = new TestCluster(1);
        var put = cluster.Put(cluster.NodeIds[0], Cart, "milk", options: new RequestOptions(Write: 2));
        var get = cluster.Get(cluster.NodeIds[0], Cart, new RequestOptions(Read: 3));
        cluster.Deliver();

        var missed = Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[put]);
        Assert.Equal((2, false), (missed.Replicas.Required, missed.MayBeSeen));
        Assert.Equal(3, Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[get]).Replicas.Required);
        Assert.True(cluster.GetStoredVersions(cluster.NodeIds[0], Cart).IsEmpty);
    }
}
