// Tests quorum reads and read repair.

namespace DynamoKv.Tests.Node.Reads;

public sealed class GetTests
{
    private const string CartKey = "cart:alice";

    [Fact]
    public void Get_waits_for_R_replicas_and_merges_their_versions()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "one");
        cluster.Put(replicas[1], CartKey, "two");
        cluster.DropMessages(); // Each write stays on its coordinator only.
        var get = cluster.Get(replicas[0], CartKey);
        Assert.DoesNotContain(get, cluster.Responses.Keys);

        cluster.Deliver((m, receiver) => m is Message.ReplicaGet && receiver == replicas[1]).Deliver((m, _) => m is Message.ReplicaGetAnswered);
        var read = Assert.IsType<ClientResponse.Read>(cluster.Responses[get]);
        Assert.Equal(["one", "two"], read.Versions.Siblings.Select(s => s.ValueAsText()).Order());
        Assert.Equal(read.Versions.Context, read.Context.Clock);
        Assert.Equal(replicas[0], read.Context.FastestReplica);
    }

    [Fact]
    public void Get_of_a_missing_key_returns_no_versions()
    {
        using var cluster = new TestCluster();
        var get = cluster.Get(cluster.NodeIds[0], CartKey);
        Assert.True(Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]).Versions.IsEmpty);
    }

    [Fact]
    public void Get_with_R_1_returns_nothing_from_a_replica_that_missed_the_write()
    {
        using var cluster = new TestCluster(options: new NodeOptions { Quorum = new Quorum(3, 1, 1) });
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "milk");
        cluster.DropMessages();
        var get = cluster.Get(replicas[1], CartKey);
        // A stale read is allowed because R + W <= N.
        Assert.True(Assert.IsType<ClientResponse.Read>(cluster.Responses[get]).Versions.IsEmpty);
    }

    [Fact]
    public void Asynchronous_read_repair_updates_stale_replicas()
    {
        using var cluster = new TestCluster();
        var replicas = WriteToFirstReplicaOnly(cluster, writeQuorum: 1);
        cluster.Get(replicas[0], CartKey);
        cluster.Deliver();
        Assert.All(replicas, replica => Assert.Equal("milk", cluster.GetStoredVersions(replica, CartKey).Siblings[0].ValueAsText()));
    }

    [Fact]
    public void Read_repair_eventually_proceeds_without_a_slow_replica()
    {
        using var cluster = new TestCluster();
        var replicas = WriteToFirstReplicaOnly(cluster, writeQuorum: 1);
        cluster.Get(replicas[0], CartKey);
        cluster.Deliver((m, receiver) => receiver != replicas[2]);
        Assert.True(cluster.GetStoredVersions(replicas[1], CartKey).IsEmpty); // The third replica might still return a newer version.
        cluster.AdvanceTime(new NodeOptions().StragglerWait).Deliver((m, receiver) => receiver != replicas[2]);
        Assert.False(cluster.GetStoredVersions(replicas[1], CartKey).IsEmpty);
        Assert.True(cluster.GetStoredVersions(replicas[2], CartKey).IsEmpty);
    }

    [Fact]
    public void Read_repair_also_updates_the_coordinator()
    {
        using var cluster = new TestCluster();
        var replicas = WriteToFirstReplicaOnly(cluster, writeQuorum: 1);
        cluster.Get(replicas[1], CartKey);
        cluster.Deliver();
        Assert.False(cluster.GetStoredVersions(replicas[1], CartKey).IsEmpty);
    }

    [Fact]
    public void Stale_replicas_stay_stale_when_read_repair_is_off()
    {
        using var cluster = new TestCluster(options: new NodeOptions { ReadRepair = ReadRepairMode.Off });
        var replicas = WriteToFirstReplicaOnly(cluster, writeQuorum: 1);
        cluster.Get(replicas[0], CartKey);
        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(5)).Deliver();
        Assert.True(cluster.GetStoredVersions(replicas[1], CartKey).IsEmpty);
        Assert.DoesNotContain(cluster.TraceEvents, t => t.What is TraceEvent.RepairSent);
    }

    [Fact]
    public void Synchronous_read_repair_waits_for_W_replicas()
    {
        using var cluster = new TestCluster(options: new NodeOptions { ReadRepair = ReadRepairMode.Sync });
        var replicas = WriteToFirstReplicaOnly(cluster, writeQuorum: 1);
        var get = cluster.Get(replicas[0], CartKey);
        cluster.Deliver((m, receiver) => m is Message.ReplicaGet or Message.ReplicaGetAnswered && receiver != replicas[2]);
        Assert.DoesNotContain(get, cluster.Responses.Keys);
        cluster.Deliver();
        var read = Assert.IsType<ClientResponse.Read>(cluster.Responses[get]);
        Assert.Equal([replicas[1]], read.Repaired);
        Assert.False(cluster.GetStoredVersions(replicas[1], CartKey).IsEmpty);
    }

    [Fact]
    public void Get_times_out_when_synchronous_read_repair_cannot_finish()
    {
        using var cluster = new TestCluster(options: new NodeOptions { ReadRepair = ReadRepairMode.Sync });
        var replicas = WriteToFirstReplicaOnly(cluster, writeQuorum: 1);
        var get = cluster.Get(replicas[0], CartKey);
        cluster.Deliver((m, _) => m is Message.ReplicaGet or Message.ReplicaGetAnswered).DropMessages().AdvanceTime(TimeSpan.FromSeconds(1));
        Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[get]);
    }

    [Fact]
    public void A_late_replica_response_does_not_change_the_read_result()
    {
        using var cluster = new TestCluster(options: new NodeOptions { ReadRepair = ReadRepairMode.Sync });
        var replicas = WriteToFirstReplicaOnly(cluster, writeQuorum: 1);
        cluster.Put(replicas[2], CartKey, "newer");
        cluster.DropMessages();
        var get = cluster.Get(replicas[0], CartKey);
        cluster.Deliver((m, receiver) => m is Message.ReplicaGet or Message.ReplicaGetAnswered && receiver != replicas[2]);
        cluster.Deliver();
        var read = Assert.IsType<ClientResponse.Read>(cluster.Responses[get]);
        Assert.Equal("milk", Assert.Single(read.Versions.Siblings).ValueAsText());
    }

    [Fact]
    public void Get_without_a_quorum_times_out_and_lists_the_unresponsive_replicas()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.DeadNodes.UnionWith([replicas[1], replicas[2]]);
        var get = cluster.Get(replicas[0], CartKey);
        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(1));
        var timedOut = Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[get]);
        Assert.Equal([replicas[1], replicas[2]], timedOut.Replicas.Silent);

        var again = cluster.Get(replicas[0], CartKey);
        // The replicas are now suspected, so the get fails immediately.
        Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[again]);
    }

    [Fact]
    public void Completed_reads_leave_no_pending_operations()
    {
        using var cluster = new TestCluster();
        cluster.Get(cluster.GetReplicas(CartKey)[0], CartKey);
        cluster.Get(cluster.GetNonReplica(CartKey), CartKey);
        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(5), deliverMessages: true);
        Assert.All(cluster.NodeIds, name => Assert.Equal(0, cluster.Snapshot(name).PendingOperations));
    }

    private static System.Collections.Immutable.ImmutableArray<NodeId> WriteToFirstReplicaOnly(TestCluster cluster, int writeQuorum)
    {
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "milk", options: new RequestOptions(Write: writeQuorum));
        cluster.DropMessages();
        return replicas;
    }
}
