// Tests deletes and the tombstones that they write.

namespace DynamoKv.Tests.Node.Writes;

public sealed class DeleteTests
{
    private const string CartKey = "cart:alice";

    [Fact]
    public void Delete_replaces_the_versions_seen_by_a_read_quorum_with_a_tombstone()
    {
        using var cluster = new TestCluster();
        var via = cluster.GetNonReplica(CartKey);
        cluster.Put(via, CartKey, "milk");
        var delete = cluster.Deliver().Delete(via, CartKey);
        Assert.IsType<ClientResponse.Deleted>(cluster.Deliver().Responses[delete]);
        Assert.All(cluster.GetReplicas(CartKey), replica => Assert.True(Assert.Single(cluster.GetStoredVersions(replica, CartKey).Siblings).IsTombstone));

        var get = cluster.Get(via, CartKey);
        Assert.False(Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]).Versions.HasLiveValue);
    }

    [Fact]
    public void Delete_of_a_missing_key_writes_no_tombstone()
    {
        using var cluster = new TestCluster();
        var delete = cluster.Delete(cluster.NodeIds[0], CartKey);
        Assert.IsType<ClientResponse.NothingToDelete>(cluster.Deliver().Responses[delete]);
        Assert.All(cluster.NodeIds, node => Assert.True(cluster.GetStoredVersions(node, CartKey).IsEmpty));
    }

    [Fact]
    public void Delete_with_a_context_preserves_concurrent_versions()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "milk");
        var get = cluster.Deliver().Get(replicas[0], CartKey);
        var seen = Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]).Context;
        cluster.Put(replicas[1], CartKey, "bread", seen);
        cluster.Deliver().Delete(replicas[0], CartKey, seen);
        cluster.Deliver();
        Assert.All(replicas, replica =>
        {
            var held = cluster.GetStoredVersions(replica, CartKey);
            Assert.Equal(1, held.LiveCount);
            Assert.Contains(held.Siblings, s => s.ValueAsText() == "bread");
        });
    }

    [Fact]
    public void Put_after_a_delete_recreates_the_key_without_the_deleted_value()
    {
        using var cluster = new TestCluster();
        var via = cluster.NodeIds[0];
        cluster.Put(via, CartKey, "milk");
        cluster.Deliver().Delete(via, CartKey);
        cluster.Deliver().Put(via, CartKey, "bread");
        cluster.Deliver();
        Assert.All(cluster.GetReplicas(CartKey), replica =>
            Assert.Equal("bread", Assert.Single(cluster.GetStoredVersions(replica, CartKey).Siblings, s => !s.IsTombstone).ValueAsText()));
    }

    [Fact]
    public void Replica_that_missed_a_delete_does_not_resurrect_the_value()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "milk");
        cluster.Deliver();
        cluster.DeadNodes.Add(replicas[2]);
        cluster.Delete(replicas[0], CartKey);
        cluster.Deliver().DeadNodes.Clear();
        cluster.Get(replicas[2], CartKey);
        cluster.Deliver();
        Assert.All(replicas, replica => Assert.False(cluster.GetStoredVersions(replica, CartKey).HasLiveValue));
    }
}
