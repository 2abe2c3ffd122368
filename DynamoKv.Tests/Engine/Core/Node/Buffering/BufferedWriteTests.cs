// Tests buffered writes, which stay in memory until they are flushed to disk.

namespace DynamoKv.Tests.Node.Buffering;

public sealed class BufferedWriteTests
{
    private static readonly NodeOptions BufferedNodeOptions = new()
    {
        BufferedWrites = new BufferedWriteOptions { FlushEvery = TimeSpan.FromSeconds(1), MaxRows = 3 },
    };

    [Fact]
    public void Exactly_one_replica_is_asked_to_write_durably()
    {
        using var cluster = new TestCluster(options: BufferedNodeOptions);
        cluster.Put(cluster.GetReplicas("k")[0], "k", "milk");

        Assert.Equal([false, true], cluster.InFlightMessages.Select(one => ((Message.ReplicaPut)one.Message).IsDurable));
        Assert.True(cluster.GetStoredVersions(cluster.GetReplicas("k")[0], "k").IsEmpty);
    }

    [Fact]
    public void Coordinator_writes_durably_when_no_other_replica_is_reachable()
    {
        using var cluster = new TestCluster(options: BufferedNodeOptions);
        var replicas = cluster.GetReplicas("k");
        cluster.Put(replicas[0], "k", "milk");
        cluster.DropMessages().AdvanceTime(TimeSpan.FromSeconds(1.1));
        cluster.Put(replicas[0], "k", "bread", options: new RequestOptions(Write: 1));

        Assert.True(cluster.TraceEvents.Select(one => one.What).OfType<TraceEvent.VersionsStored>().Last() is { IsBuffered: false });
    }

    [Fact]
    public void Buffered_rows_are_readable_and_flushed_by_the_timer()
    {
        using var cluster = new TestCluster(options: BufferedNodeOptions);
        var first = cluster.GetReplicas("k")[0];
        cluster.Put(first, "k", "milk");
        cluster.Deliver();
        var get = cluster.Get(first, "k");
        cluster.Deliver();
        Assert.Equal("milk", Assert.IsType<ClientResponse.Read>(cluster.Responses[get]).Versions.Siblings.Single().ValueAsText());
        Assert.Equal(1, cluster.Snapshot(first).BufferedRows);

        cluster.AdvanceTime(TimeSpan.FromSeconds(1));
        Assert.Equal(0, cluster.Snapshot(first).BufferedRows);
        Assert.Equal("milk", cluster.GetStoredVersions(first, "k").Siblings.Single().ValueAsText());
    }

    [Fact]
    public void Full_buffer_is_flushed_in_key_order()
    {
        using var cluster = new TestCluster(nodes: 3, options: BufferedNodeOptions);
        foreach (var key in (string[])["d", "b", "c", "a"])
        {
            cluster.Put(cluster.NodeIds[0], key, "milk");
        }

        var flushed = cluster.TraceEvents.Select(one => one.What).OfType<TraceEvent.RowsFlushed>().Single();
        Assert.Equal(["b", "c", "d"], flushed.Keys.Select(key => key.Text));
        Assert.Equal((FlushReason.Full, 1), (flushed.Reason, cluster.Snapshot(cluster.NodeIds[0]).BufferedRows));
    }

    [Fact]
    public void Durable_write_flushes_versions_that_are_already_buffered()
    {
        using var cluster = new TestCluster(options: BufferedNodeOptions);
        var (first, second) = (cluster.GetReplicas("k")[0], cluster.GetReplicas("k")[1]);
        cluster.Put(first, "k", "milk");
        cluster.Deliver();
        Assert.True(cluster.GetStoredVersions(second, "k").IsEmpty);
        var versions = cluster.TraceEvents.Select(one => one.What).OfType<TraceEvent.VersionsStored>().First().Versions;
        cluster.Step(second, NodeInput.MessageReceived(first, new Message.HintDelivery(Key.Of("k"), versions)));

        Assert.Equal(versions, cluster.GetStoredVersions(second, "k"));
        Assert.Equal(0, cluster.Snapshot(second).BufferedRows);
    }

    [Fact]
    public void Restart_loses_only_the_buffered_writes()
    {
        using var cluster = new TestCluster(options: BufferedNodeOptions);
        var (first, third) = (cluster.GetReplicas("k")[0], cluster.GetReplicas("k")[2]);
        cluster.Put(first, "k", "milk");
        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(1));
        cluster.Put(first, "k", "bread");
        cluster.Deliver();
        cluster.Restart(first);

        Assert.Equal("milk", cluster.GetStoredVersions(first, "k").Siblings.Single().ValueAsText());
        Assert.Equal("bread", cluster.GetStoredVersions(third, "k").Siblings.Single().ValueAsText());
    }
}
