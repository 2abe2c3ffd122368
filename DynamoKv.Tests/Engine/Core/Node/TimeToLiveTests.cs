// Tests how values behave after their time to live expires.

namespace DynamoKv.Tests.Node;

public sealed class TimeToLiveTests
{
    private const string Cart = "cart:alice";

    [Fact]
    public void Expired_value_reads_as_deleted_but_remains_on_disk()
    {
        using var cluster = new TestCluster();
        var via = PutExpiringValue(cluster);
        cluster.AdvanceTime(TimeSpan.FromSeconds(4.9));
        Assert.True(Read(cluster, via).Versions.HasLiveValue);
        cluster.AdvanceTime(TimeSpan.FromSeconds(0.2));
        var read = Read(cluster, via);
        Assert.False(read.Versions.HasLiveValue);
        Assert.False(read.Context.Clock.IsEmpty);
        Assert.All(cluster.GetReplicas(Cart), replica => Assert.True(cluster.GetStoredVersions(replica, Cart).HasLiveValue));
    }

    [Fact]
    public void Put_if_absent_succeeds_once_the_existing_value_has_expired()
    {
        using var cluster = new TestCluster();
        var via = PutExpiringValue(cluster);
        var early = cluster.Put(via, Cart, "bread", onlyIfAbsent: true);
        Assert.IsType<ClientResponse.AlreadyExists>(cluster.Deliver().Responses[early]);
        cluster.AdvanceTime(TimeSpan.FromSeconds(6));
        var late = cluster.Put(via, Cart, "bread", onlyIfAbsent: true);
        Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[late]);
        Assert.Equal("bread", Assert.Single(Read(cluster, via).Versions.Siblings).ValueAsText());
    }

    [Fact]
    public void Delete_treats_an_expired_value_as_absent()
    {
        using var cluster = new TestCluster();
        var via = PutExpiringValue(cluster);
        cluster.AdvanceTime(TimeSpan.FromSeconds(6));
        var delete = cluster.Delete(via, Cart);
        Assert.IsType<ClientResponse.NothingToDelete>(cluster.Deliver().Responses[delete]);
    }

    private static NodeId PutExpiringValue(TestCluster cluster)
    {
        var via = cluster.GetReplicas(Cart)[0];
        var content = WriteContent.Text("milk") with { TimeToLive = TimeSpan.FromSeconds(5) };
        var put = new ClientRequest.Put(new OperationId(via, 1_000), Key.Of(Cart), RequestOptions.None, content, null, false);
        cluster.Step(via, NodeInput.RequestReceived(put));
        cluster.Deliver();
        return via;
    }

    private static ClientResponse.Read Read(TestCluster cluster, NodeId via)
    {
        var get = cluster.Get(via, Cart);
        return Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]);
    }
}
