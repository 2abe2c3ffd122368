namespace DynamoKv.Tests.Node.Bulk;

/// <summary>Tests that forwarded writes share messages on their way to the replicas.</summary>
public sealed class BulkForwardingTests
{
    private static readonly NodeId A = new("A");

    [Fact]
    public void Each_request_of_a_batch_is_forwarded_to_its_coordinator()
    {
        using var cluster = new TestCluster(5);
        var keys = Enumerable.Range(0, 100).Select(number => $"k{number}")
            .Where(key => !cluster.GetReplicas(key).Contains(A)).ToList();

        var puts = cluster.SubmitBatch(A, keys.Select(key => Put(key)));

        Assert.Equal(
            puts,
            cluster.InFlightMessages.Select(sent => Assert.IsType<Message.ForwardedRequest>(sent.Message).Operation));
        cluster.Deliver();
        Assert.Equal(
            keys.Select(key => cluster.GetReplicas(key)[0]),
            puts.Select(put => Assert.IsType<ClientResponse.Written>(cluster.Responses[put]).Coordinator));
    }

    [Fact]
    public void Each_request_of_a_late_batch_from_the_last_release_expires_at_its_own_deadline()
    {
        using var cluster = new TestCluster(5);
        var (entry, coordinator) = (cluster.GetNonReplica("cart"), cluster.GetReplicas("cart")[0]);
        var moment = TimeSpan.FromMilliseconds(100);
        var patient = Put("cart", "milk") with { Operation = new(entry, 1) };
        var brief = Put("cart", "eggs") with { Operation = new(entry, 2), Options = new RequestOptions(Timeout: moment) };
        var batch = new Message.ForwardedBatch(patient.Operation, [patient, brief], cluster.Now);

        cluster.AdvanceTime(moment).Step(coordinator, NodeInput.MessageReceived(entry, batch));

        Assert.Equal("milk", Assert.Single(cluster.GetStoredVersions(coordinator, "cart").Siblings).ValueAsText());
    }

    [Fact]
    public void Puts_of_several_entry_nodes_share_a_message_even_to_a_replica_of_the_last_release()
    {
        using var cluster = new TestCluster(5);
        var replica = cluster.GetReplicas("cart")[2];
        cluster.OldNodes.Add(replica);

        var puts = ForwardAlternately(cluster);

        var bulks = cluster.InFlightMessages.Select(sent => Assert.IsType<Message.BulkPut>(sent.Message)).ToList();
        Assert.Equal([4, 4], bulks.Select(bulk => bulk.Rows.Length));
        cluster.Deliver();
        Assert.Equal(
            [1, 2, 3, 4], puts.Select(put => Assert.IsType<ClientResponse.Written>(cluster.Responses[put]).Dot.Counter));
        var stored = cluster.TraceEvents.Where(one => one.Node == replica).Select(one => one.What)
            .OfType<TraceEvent.VersionsStored>().Select(one => one.Operation!.Value);
        Assert.Contains(puts[^1], stored);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_refused_row_fails_only_its_own_put_although_operation_numbers_repeat(int fullReplica)
    {
        using var cluster = new TestCluster(5, new NodeOptions { Quorum = new Quorum(3, 1, 3) });
        var rows = 0;
        cluster.IsDiskFull = node => node == cluster.GetReplicas("cart")[fullReplica] && ++rows == 2;

        var puts = ForwardAlternately(cluster);

        // Another node would pass a misdirected response on, which would hide the mistake.
        cluster.Deliver((message, to) => message is not Message.ForwardedResponse || to == message.About?.Entry);

        Assert.Equal(
            ["Written", "QuorumMissed", "Written", "Written"], puts.Select(put => cluster.Responses[put].GetType().Name));
    }

    // Both entry nodes use the numbers 1 and 2.
    private static List<OperationId> ForwardAlternately(TestCluster cluster)
    {
        var entries = cluster.NodeIds.Except(cluster.GetReplicas("cart")).ToList();
        List<OperationId> puts = [new(entries[0], 1), new(entries[1], 1), new(entries[0], 2), new(entries[1], 2)];
        puts.ForEach(put => cluster.Step(put.Entry, NodeInput.RequestReceived(Put("cart") with { Operation = put })));
        cluster.DeliverForwardedAsBatch();
        return puts;
    }

    private static ClientRequest.Put Put(string key, string value = "v") =>
        new(default, Key.Of(key), RequestOptions.None, WriteContent.Text(value), null, OnlyIfAbsent: false);
}
