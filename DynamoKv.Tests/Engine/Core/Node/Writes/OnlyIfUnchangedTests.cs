// Tests conditional writes that succeed only if the key is unchanged since the client's read.

namespace DynamoKv.Tests.Node.Writes;

public sealed class OnlyIfUnchangedTests
{
    private const string CartKey = "cart";
    private static readonly RequestOptions ConditionalOptions = new() { OnlyIfUnchanged = true };

    [Fact]
    public void Conditional_put_succeeds_with_the_current_context_and_fails_with_a_stale_one()
    {
        using var cluster = new TestCluster();
        var via = cluster.GetNonReplica(CartKey);
        cluster.Put(via, CartKey, "one");
        var old = ReadContext(cluster, via);
        cluster.Put(via, CartKey, "two", old);
        cluster.Deliver();

        var late = cluster.Put(via, CartKey, "three", old, ConditionalOptions);
        var changed = Assert.IsType<ClientResponse.Changed>(cluster.Deliver().Responses[late]);
        var again = cluster.Put(via, CartKey, "three", changed.Context, ConditionalOptions);

        Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[again]);
        Assert.All(cluster.GetReplicas(CartKey), replica => Assert.Equal("three", Assert.Single(cluster.GetStoredVersions(replica, CartKey).Siblings).ValueAsText()));
    }

    [Fact]
    public void Only_one_of_two_conditional_puts_with_the_same_context_succeeds()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "base");
        var context = ReadContext(cluster, replicas[0]);

        var (first, second) = (cluster.Put(replicas[1], CartKey, "left", context, ConditionalOptions), cluster.Put(replicas[2], CartKey, "right", context, ConditionalOptions));
        cluster.Deliver();

        Assert.Single([cluster.Responses[first], cluster.Responses[second]], answer => answer is ClientResponse.Written);
        Assert.Single([cluster.Responses[first], cluster.Responses[second]], answer => answer is ClientResponse.Changed);
        Assert.All(replicas, replica => Assert.Equal(1, cluster.GetStoredVersions(replica, CartKey).LiveCount));
    }

    [Fact]
    public void A_conditional_put_keeps_an_unseen_write_as_a_sibling()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "base");
        var context = ReadContext(cluster, replicas[0]);

        var hidden = cluster.Put(replicas[1], CartKey, "hidden", context);
        cluster.Deliver((_, receiver) => receiver != replicas[0]);
        Assert.IsType<ClientResponse.Written>(cluster.Responses[hidden]);
        var guarded = cluster.Put(replicas[0], CartKey, "guarded", context, ConditionalOptions);
        cluster.Deliver();

        Assert.IsType<ClientResponse.Written>(cluster.Responses[guarded]);
        Assert.All(replicas, replica => Assert.Equal(["guarded", "hidden"], cluster.GetStoredVersions(replica, CartKey).Siblings.Select(sibling => sibling.ValueAsText()).Order()));
    }

    [Fact]
    public void Conditional_put_without_a_context_succeeds_only_for_a_new_key()
    {
        using var cluster = new TestCluster();
        var via = cluster.GetReplicas(CartKey)[1];
        var first = cluster.Put(via, CartKey, "one", options: ConditionalOptions);
        cluster.Deliver();
        var second = cluster.Put(via, CartKey, "two", options: ConditionalOptions);
        cluster.Deliver();

        Assert.IsType<ClientResponse.Written>(cluster.Responses[first]);
        Assert.IsType<ClientResponse.Changed>(cluster.Responses[second]);
    }

    private static CausalContext ReadContext(TestCluster cluster, NodeId via)
    {
        cluster.Deliver();
        var read = cluster.Get(via, CartKey);
        return Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[read]).Context;
    }
}
