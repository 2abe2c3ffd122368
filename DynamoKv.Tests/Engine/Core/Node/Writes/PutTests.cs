// Tests quorum writes, contexts, conditional puts and overload limits.

namespace DynamoKv.Tests.Node.Writes;

public sealed class PutTests
{
    private const string CartKey = "cart:alice";

    [Fact]
    public void Put_reaches_all_replicas_and_responds_after_W_acknowledgements()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        var put = cluster.Put(replicas[0], CartKey, "milk");

        Assert.DoesNotContain(put, cluster.Responses.Keys);
        cluster.Deliver((m, receiver) => m is Message.ReplicaPut && receiver == replicas[1]);
        cluster.Deliver((m, _) => m is Message.ReplicaPutAcknowledged);
        var written = Assert.IsType<ClientResponse.Written>(cluster.Responses[put]);
        Assert.Equal([replicas[0], replicas[1]], written.Replicas.Succeeded);
        Assert.Equal([replicas[2]], written.Replicas.Silent);

        cluster.Deliver();
        Assert.All(replicas, replica => Assert.Equal("milk", Assert.Single(cluster.GetStoredVersions(replica, CartKey).Siblings).ValueAsText()));
        Assert.All(cluster.NodeIds.Except(replicas), node => Assert.True(cluster.GetStoredVersions(node, CartKey).IsEmpty));
    }

    [Fact]
    public void Put_succeeds_when_one_of_three_replicas_is_down()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.DeadNodes.Add(replicas[2]);
        var put = cluster.Put(replicas[0], CartKey, "milk");
        cluster.Deliver();
        Assert.IsType<ClientResponse.Written>(cluster.Responses[put]);
    }

    [Fact]
    public void Put_without_acknowledgements_times_out_with_an_unknown_outcome()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        var put = cluster.Put(replicas[0], CartKey, "milk");
        cluster.DropMessages().AdvanceTime(TimeSpan.FromSeconds(1));

        var timedOut = Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[put]);
        Assert.Equal(TimeSpan.FromSeconds(1), timedOut.Waited);
        Assert.Equal([replicas[1], replicas[2]], timedOut.Replicas.Silent);
        // The timed-out write may still become visible.
        Assert.Equal("milk", cluster.GetStoredVersions(replicas[0], CartKey).Siblings[0].ValueAsText());
    }

    [Fact]
    public void Put_fails_without_writing_when_too_few_replicas_are_reachable()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.DeadNodes.UnionWith([replicas[1], replicas[2]]);
        cluster.Put(replicas[0], CartKey, "milk");
        cluster.DropMessages().AdvanceTime(TimeSpan.FromSeconds(1));

        var second = cluster.Put(replicas[0], CartKey, "bread");
        var missed = Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[second]);
        Assert.False(missed.MayBeSeen);
        Assert.Equal([replicas[1], replicas[2]], missed.Replicas.Silent);
        Assert.Equal("milk", cluster.GetStoredVersions(replicas[0], CartKey).Siblings[0].ValueAsText());
    }

    [Fact]
    public void Suspected_replica_is_used_again_after_it_responds_to_a_probe()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.DeadNodes.UnionWith([replicas[1], replicas[2]]);
        cluster.Put(replicas[0], CartKey, "milk");
        cluster.DropMessages().AdvanceTime(TimeSpan.FromSeconds(1));
        Assert.Equal([.. new[] { replicas[1], replicas[2] }.Order()], cluster.Snapshot(replicas[0]).Suspects);

        cluster.DeadNodes.Clear();
        cluster.AdvanceTime(TimeSpan.FromSeconds(2), deliverMessages: true);
        Assert.Empty(cluster.Snapshot(replicas[0]).Suspects);
        var put = cluster.Put(replicas[0], CartKey, "bread");
        Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[put]);
    }

    [Fact]
    public void Replica_remains_suspected_while_it_is_unresponsive()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.DeadNodes.Add(replicas[2]);
        cluster.Put(replicas[0], CartKey, "milk");
        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(30), deliverMessages: true);
        Assert.Equal([replicas[2]], cluster.Snapshot(replicas[0]).Suspects);
    }

    [Fact]
    public void Duplicate_acknowledgement_counts_once()
    {
        using var cluster = new TestCluster(options: new NodeOptions { Quorum = new Quorum(3, 2, 3) });
        var replicas = cluster.GetReplicas(CartKey);
        var put = cluster.Put(replicas[0], CartKey, "milk");
        cluster.DropMessages();
        var acknowledgement = NodeInput.MessageReceived(replicas[1], new Message.ReplicaPutAcknowledged(put));
        cluster.Step(replicas[0], acknowledgement);
        cluster.Step(replicas[0], acknowledgement);
        Assert.DoesNotContain(put, cluster.Responses.Keys);
    }

    [Fact]
    public void Put_with_a_context_supersedes_exactly_the_versions_that_were_read()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "milk");
        var get = cluster.Deliver().Get(replicas[1], CartKey);
        var read = Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]);
        cluster.Put(replicas[2], CartKey, "milk, bread", read.Context);
        cluster.Put(replicas[1], CartKey, "milk, eggs", read.Context);
        cluster.Deliver();

        Assert.All(replicas, replica =>
            Assert.Equal(["milk, bread", "milk, eggs"], cluster.GetStoredVersions(replica, CartKey).Siblings.Select(s => s.ValueAsText()).Order()));
    }

    [Fact]
    public void Blind_put_supersedes_an_earlier_put_through_the_same_coordinator()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "one");
        cluster.Put(replicas[0], CartKey, "two");
        cluster.Deliver();
        Assert.All(replicas, replica => Assert.Equal("two", Assert.Single(cluster.GetStoredVersions(replica, CartKey).Siblings).ValueAsText()));
    }

    [Fact]
    public void Concurrent_blind_puts_through_different_coordinators_create_siblings()
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);
        cluster.Put(replicas[0], CartKey, "one");
        cluster.Put(replicas[1], CartKey, "two");
        cluster.Deliver();
        Assert.All(replicas, replica => Assert.Equal(2, cluster.GetStoredVersions(replica, CartKey).LiveCount));
    }

    [Fact]
    public void Put_if_absent_fails_on_a_live_value_and_succeeds_on_a_tombstone()
    {
        using var cluster = new TestCluster();
        var via = cluster.GetNonReplica(CartKey);
        var first = cluster.Put(via, CartKey, "milk", onlyIfAbsent: true);
        Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[first]);
        var second = cluster.Put(via, CartKey, "bread", onlyIfAbsent: true);
        Assert.IsType<ClientResponse.AlreadyExists>(cluster.Deliver().Responses[second]);
        cluster.Delete(via, CartKey);
        var third = cluster.Deliver().Put(via, CartKey, "bread", onlyIfAbsent: true);
        Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[third]);
        Assert.Equal("bread", Assert.Single(cluster.GetStoredVersions(cluster.GetReplicas(CartKey)[0], CartKey).Siblings).ValueAsText());
    }

    [Fact]
    public void Only_one_of_two_concurrent_put_if_absent_requests_succeeds_on_the_same_coordinator()
    {
        using var cluster = new TestCluster();
        var coordinator = cluster.GetReplicas(CartKey)[0];
        var (first, second) = (cluster.Put(coordinator, CartKey, "milk", onlyIfAbsent: true), cluster.Put(coordinator, CartKey, "bread", onlyIfAbsent: true));

        cluster.Deliver();

        Assert.IsType<ClientResponse.Written>(cluster.Responses[first]);
        Assert.IsType<ClientResponse.AlreadyExists>(cluster.Responses[second]);
        Assert.Equal("milk", Assert.Single(cluster.GetStoredVersions(coordinator, CartKey).Siblings).ValueAsText());
    }

    [Fact]
    [Limit("Siblings per key")]
    public void Put_is_rejected_at_the_sibling_limit_until_the_siblings_are_resolved()
    {
        using var cluster = new TestCluster(options: new NodeOptions { MaxSiblings = 2 });
        var replicas = cluster.GetReplicas(CartKey);
        var emptyContext = new CausalContext(VectorClock.Empty, null);
        cluster.Put(replicas[0], CartKey, "one", emptyContext);
        cluster.Put(replicas[0], CartKey, "two", emptyContext);
        var third = cluster.Deliver().Put(replicas[0], CartKey, "three", emptyContext);

        var refused = Assert.IsType<ClientResponse.TooManySiblings>(cluster.Responses[third]);
        Assert.Equal(2, refused.Count);
        var merged = cluster.Put(replicas[0], CartKey, "one, two, three", refused.Context);
        Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[merged]);
        Assert.Equal("one, two, three", Assert.Single(cluster.GetStoredVersions(replicas[1], CartKey).Siblings).ValueAsText());
    }

    [Fact]
    public void Context_returned_by_a_put_excludes_siblings_the_client_has_not_read()
    {
        using var cluster = new TestCluster();
        var coordinator = cluster.GetReplicas(CartKey)[0];
        var emptyContext = new CausalContext(VectorClock.Empty, null);
        cluster.Put(coordinator, CartKey, "unseen", emptyContext);
        var mine = cluster.Deliver().Put(coordinator, CartKey, "mine", emptyContext);
        var written = Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[mine]);
        cluster.Put(coordinator, CartKey, "mine again", written.Context);
        Assert.Contains("unseen", cluster.Deliver().GetStoredVersions(coordinator, CartKey).Siblings.Select(s => s.ValueAsText()));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void Rejects_a_write_quorum_outside_1_to_N(int w)
    {
        using var cluster = new TestCluster();
        var put = cluster.Put(cluster.NodeIds[0], CartKey, "milk", options: new RequestOptions(Write: w));
        var refused = Assert.IsType<ClientResponse.Refused>(cluster.Responses[put]);
        Assert.EndsWith($"'w' must be between 1 and 3, but it is {w}.", refused.Reason, StringComparison.Ordinal);
        Assert.Empty(cluster.InFlightMessages);
    }

    [Fact]
    public void Rejects_a_timeout_above_the_maximum()
    {
        using var cluster = new TestCluster();
        var put = cluster.Put(cluster.NodeIds[0], CartKey, "milk", options: new RequestOptions(Timeout: TimeSpan.FromHours(1)));
        Assert.Contains("60000 ms", Assert.IsType<ClientResponse.Refused>(cluster.Responses[put]).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_can_override_the_write_quorum()
    {
        using var cluster = new TestCluster();
        var put = cluster.Put(cluster.GetReplicas(CartKey)[0], CartKey, "milk", options: new RequestOptions(Write: 1));
        Assert.Equal(1, Assert.IsType<ClientResponse.Written>(cluster.Responses[put]).Replicas.Required);
    }

    [Fact]
    public void Stalled_replica_does_not_exhaust_the_pending_operation_limit()
    {
        using var cluster = new TestCluster(options: new NodeOptions { MaxPendingOperations = 2 });
        var replicas = cluster.GetReplicas(CartKey);
        for (var number = 0; number < 20; number++)
        {
            var put = cluster.Put(replicas[0], CartKey, $"{number}");
            var get = cluster.Get(replicas[0], CartKey);
            cluster.Deliver((_, receiver) => receiver != replicas[2]);
            Assert.IsType<ClientResponse.Written>(cluster.Responses[put]);
            Assert.IsType<ClientResponse.Read>(cluster.Responses[get]);
        }

        // Older completed operations were evicted.
        Assert.InRange(cluster.Snapshot(replicas[0]).PendingOperations, 2, 4);
        cluster.Deliver(); // The replica resumes and responds to operations that were already evicted.
        cluster.AdvanceTime(TimeSpan.FromSeconds(10), deliverMessages: true);
        Assert.Equal(0, cluster.Snapshot(replicas[0]).PendingOperations);
        Assert.All(replicas, replica => Assert.Equal(cluster.GetStoredVersions(replicas[0], CartKey), cluster.GetStoredVersions(replica, CartKey)));
        Assert.IsType<ClientResponse.Written>(cluster.Responses[cluster.Put(replicas[0], CartKey, "last", options: new RequestOptions(Write: 1))]);
    }

    [Fact]
    public void Rejects_requests_beyond_the_pending_operation_limit()
    {
        using var cluster = new TestCluster(options: new NodeOptions { MaxPendingOperations = 1 });
        var coordinator = cluster.GetReplicas(CartKey)[0];
        cluster.Put(coordinator, CartKey, "one");
        var second = cluster.Put(coordinator, CartKey, "two");
        Assert.Equal(1, Assert.IsType<ClientResponse.Overloaded>(cluster.Responses[second]).Limit);
    }
}
