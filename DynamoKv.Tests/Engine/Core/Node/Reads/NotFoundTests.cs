// Tests reads where "not found" does not count toward R (Riak's notfound_ok and basic_quorum).

namespace DynamoKv.Tests.Node.Reads;

public sealed class NotFoundTests
{
    private const string CartKey = "cart";
    private static readonly RequestOptions StrictReadOptions = new(NotFoundCounts: false);

    [Fact]
    public void Strict_read_with_R_1_waits_for_a_replica_that_has_the_key()
    {
        using var cluster = new TestCluster(options: new NodeOptions { Quorum = new Quorum(3, 1, 1) });
        var replicas = WriteToFirstReplicaOnly(cluster);

        var usual = cluster.Get(replicas[1], CartKey);
        var strict = cluster.Get(replicas[1], CartKey, StrictReadOptions);
        Assert.True(Assert.IsType<ClientResponse.Read>(cluster.Responses[usual]).Versions.IsEmpty);
        Assert.DoesNotContain(strict, cluster.Responses.Keys);

        Assert.Equal("milk", Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[strict]).Versions.Siblings[0].ValueAsText());
    }

    [Fact]
    public void Strict_read_misses_the_quorum_when_only_one_replica_has_the_key()
    {
        using var cluster = new TestCluster();
        var replicas = WriteToFirstReplicaOnly(cluster);

        var get = cluster.Get(replicas[0], CartKey, StrictReadOptions);

        var missed = Assert.IsType<ClientResponse.QuorumMissed>(cluster.Deliver().Responses[get]);
        Assert.Equal([replicas[0]], missed.Replicas.Succeeded);
        // Read repair copied the value, so the next read succeeds.
        Assert.All(replicas, replica => Assert.False(cluster.GetStoredVersions(replica, CartKey).IsEmpty));
        Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[RunStrictGet(cluster, replicas[1])]);
    }

    [Fact]
    public void Strict_read_returns_not_found_when_no_replica_has_the_key()
    {
        using var cluster = new TestCluster();
        Assert.True(Assert.IsType<ClientResponse.Read>(cluster.Responses[RunStrictGet(cluster, cluster.GetReplicas(CartKey)[0])]).Versions.IsEmpty);
    }

    [Fact]
    public void Tombstone_counts_toward_the_quorum_of_a_strict_read()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "milk");
        cluster.Deliver();
        cluster.Delete(replicas[0], CartKey);
        cluster.Deliver();

        var read = Assert.IsType<ClientResponse.Read>(cluster.Responses[RunStrictGet(cluster, replicas[1])]);

        Assert.Equal((false, true), (read.Versions.IsEmpty, read.Replicas.Succeeded.Length >= read.Replicas.Required));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Basic_quorum_returns_not_found_without_waiting_for_the_last_replica(bool isBasic)
    {
        using var cluster = new TestCluster(options: new NodeOptions { Quorum = new Quorum(3, 1, 1) });
        var replicas = cluster.GetReplicas(CartKey);

        var get = cluster.Get(replicas[0], CartKey, StrictReadOptions with { IsBasicQuorum = isBasic });
        cluster.Deliver((message, receiver) => message is Message.ReplicaGet && receiver == replicas[1]).Deliver((message, _) => message is Message.ReplicaGetAnswered);

        Assert.Equal(isBasic, cluster.Responses.ContainsKey(get));
        Assert.True(Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]).Versions.IsEmpty);
    }

    private static OperationId RunStrictGet(TestCluster cluster, NodeId via)
    {
        var get = cluster.Get(via, CartKey, StrictReadOptions);
        cluster.Deliver();
        return get;
    }

    private static System.Collections.Immutable.ImmutableArray<NodeId> WriteToFirstReplicaOnly(TestCluster cluster)
    {
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "milk");
        cluster.DropMessages();
        return replicas;
    }
}
