// Tests request forwarding, coordinator selection and duplicate requests after a restart.

namespace DynamoKv.Tests.Node.Routing;

public sealed class RoutingTests
{
    private const string Cart = "cart:alice";

    [Fact]
    public void Non_replica_forwards_a_put_to_the_first_replica()
    {
        using var cluster = new TestCluster();
        var put = cluster.Put(cluster.GetNonReplica(Cart), Cart, "milk");
        Assert.Equal(cluster.GetReplicas(Cart)[0], cluster.Deliver().Responses[put].Coordinator);
    }

    [Fact]
    public void Non_replica_entry_node_can_coordinate_without_storing_a_copy()
    {
        using var cluster = new TestCluster(options: new NodeOptions { Coordinator = CoordinatorChoice.EntryNode });
        var nonReplica = cluster.GetNonReplica(Cart);
        var put = cluster.Put(nonReplica, Cart, "milk");
        cluster.Deliver();
        var get = cluster.Get(nonReplica, Cart);

        Assert.Equal(nonReplica, Assert.IsType<ClientResponse.Written>(cluster.Responses[put]).Coordinator);
        Assert.True(cluster.GetStoredVersions(nonReplica, Cart).IsEmpty);
        Assert.All(cluster.GetReplicas(Cart), replica => Assert.Equal(1, cluster.GetStoredVersions(replica, Cart).LiveCount));
        var read = Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]);
        Assert.Equal((nonReplica, 1), (read.Coordinator, read.Versions.LiveCount));
    }

    [Fact]
    public void Non_replica_coordinator_keeps_both_blind_puts_when_they_are_reordered()
    {
        using var cluster = new TestCluster(options: new NodeOptions { Coordinator = CoordinatorChoice.EntryNode });
        var nonReplica = cluster.GetNonReplica(Cart);
        var first = cluster.Put(nonReplica, Cart, "milk");
        var second = cluster.Put(nonReplica, Cart, "bread");
        cluster.Deliver((message, _) => message is Message.ReplicaPut put && put.Operation == second).Deliver();

        Assert.All([first, second], put => Assert.IsType<ClientResponse.Written>(cluster.Responses[put]));
        Assert.All(cluster.GetReplicas(Cart), replica => Assert.Equal(2, cluster.GetStoredVersions(replica, Cart).LiveCount));
    }

    [Fact]
    public void Sequential_writes_through_a_non_replica_coordinator_keep_one_clock_entry()
    {
        using var cluster = new TestCluster(options: new NodeOptions { Coordinator = CoordinatorChoice.EntryNode });
        var nonReplica = cluster.GetNonReplica(Cart);
        CausalContext? seen = null;
        for (var round = 0; round < 20; round++)
        {
            var put = cluster.Put(nonReplica, Cart, "milk", seen);
            seen = Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[put]).Context;
        }

        Assert.Equal(1, seen!.Clock.Count);
        Assert.All(cluster.GetReplicas(Cart), replica => Assert.Equal(1, cluster.GetStoredVersions(replica, Cart).LiveCount));
    }

    [Fact]
    public void Next_request_skips_a_coordinator_that_timed_out()
    {
        using var cluster = new TestCluster();
        var (via, replicas) = (cluster.GetNonReplica(Cart), cluster.GetReplicas(Cart));
        cluster.DeadNodes.Add(replicas[0]);
        var first = cluster.Put(via, Cart, "milk");
        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(1.25));
        Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[first]);

        var second = cluster.Put(via, Cart, "milk");
        Assert.Equal(replicas[1], Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[second]).Coordinator);
    }

    [Fact]
    public void Put_fails_immediately_when_all_replicas_are_suspected()
    {
        using var cluster = new TestCluster();
        var (via, replicas) = (cluster.GetNonReplica(Cart), cluster.GetReplicas(Cart));
        cluster.DeadNodes.UnionWith(replicas);
        foreach (var _ in replicas)
        {
            cluster.Put(via, Cart, "milk");
            cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(1.25), deliverMessages: true);
        }

        var last = cluster.Put(via, Cart, "milk");
        Assert.Equal(replicas, Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[last]).Replicas.Silent);
    }

    [Fact]
    public void Entry_node_ignores_a_response_that_arrives_after_the_timeout()
    {
        using var cluster = new TestCluster();
        var put = cluster.Put(cluster.GetNonReplica(Cart), Cart, "milk");
        cluster.Deliver((m, _) => m is not Message.ForwardedResponse).AdvanceTime(TimeSpan.FromSeconds(1.25));
        Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[put]);
        cluster.Deliver();
        Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[put]); // The value is stored despite the timeout.
        Assert.False(cluster.GetStoredVersions(cluster.GetReplicas(Cart)[0], Cart).IsEmpty);
    }

    [Fact]
    public void Restarted_node_issues_dots_with_a_new_incarnation()
    {
        using var cluster = new TestCluster();
        var node = cluster.GetReplicas(Cart)[0];
        cluster.Put(node, Cart, "one");
        cluster.Deliver().Restart(node);
        cluster.Put(node, Cart, "two");
        var held = Assert.Single(cluster.Deliver().GetStoredVersions(node, Cart).Siblings);
        Assert.Equal(2, held.Dot.Actor.Incarnation);
        Assert.Equal(1, held.Dot.Counter);
        Assert.Equal("two", held.ValueAsText());
    }

    [Fact]
    public void Ignores_an_acknowledgement_for_an_unknown_operation()
    {
        using var cluster = new TestCluster();
        var stale = new Message.ReplicaPutAcknowledged(new OperationId(new NodeId("A"), 999));
        cluster.Step(new NodeId("A"), NodeInput.MessageReceived(new NodeId("B"), stale));
        Assert.Empty(cluster.Responses);
        Assert.Empty(cluster.InFlightMessages);
    }

    [Fact]
    public void Expired_duplicate_put_does_not_overwrite_a_newer_value()
    {
        using var cluster = new TestCluster();
        var coordinator = cluster.GetReplicas(Cart)[0];
        cluster.Put(cluster.GetNonReplica(Cart), Cart, "first");
        var copy = Assert.Single(cluster.InFlightMessages);
        cluster.Deliver().Put(coordinator, Cart, "second");
        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(2));
        cluster.Step(coordinator, NodeInput.MessageReceived(copy.Sender, copy.Message));
        Assert.Equal("second", Assert.Single(cluster.Deliver().GetStoredVersions(coordinator, Cart).Siblings).ValueAsText());
    }

    [Fact]
    public void Duplicate_of_a_forwarded_put_is_ignored_after_the_coordinator_restarts()
    {
        using var cluster = new TestCluster();
        var coordinator = cluster.GetReplicas(Cart)[0];
        cluster.Put(cluster.GetNonReplica(Cart), Cart, "first");
        var copy = Assert.Single(cluster.InFlightMessages);
        cluster.Deliver().AdvanceTime(TimeSpan.FromMilliseconds(10)).Restart(coordinator);
        cluster.Put(coordinator, Cart, "second");
        cluster.Deliver().Step(coordinator, NodeInput.MessageReceived(copy.Sender, copy.Message));
        Assert.Equal("second", Assert.Single(cluster.Deliver().GetStoredVersions(coordinator, Cart).Siblings).ValueAsText());
    }

    [Fact]
    public void Rejects_a_context_with_dots_that_the_coordinator_never_issued()
    {
        using var cluster = new TestCluster();
        var coordinator = cluster.GetReplicas(Cart)[0];
        var future = VectorClock.Empty.Including(new Dot(new VersionActor(coordinator, 1), 50));
        var put = cluster.Put(coordinator, Cart, "milk", new CausalContext(future, null));
        Assert.Contains("another run", Assert.IsType<ClientResponse.Refused>(cluster.Responses[put]).Reason, StringComparison.Ordinal);
        Assert.True(cluster.GetStoredVersions(coordinator, Cart).IsEmpty);
    }
}
