namespace DynamoKv.Tests.Node;

/// <summary>Tests a coordinator that replaces the ring of its founders list with the cluster's ring.</summary>
public sealed class OverruledRingTests
{
    [Fact]
    public void A_read_that_started_on_the_overruled_ring_fails_instead_of_reporting_a_missing_key()
    {
        using var cluster = new TestCluster();
        var coordinator = cluster.GetReplicas("cart")[0];
        cluster.SetPlacement(coordinator, new Placement(cluster.Ring, Next: null, Epoch: 12));
        var read = cluster.Get(coordinator, "cart");

        cluster.SetPlacement(coordinator, new Placement(cluster.Ring, Next: null, Epoch: 6));
        cluster.Deliver();

        Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[read]);
    }
}
