// Tests that batched puts share replication messages and have the same results as single puts.
using CsCheck;
using DynamoKv.Engine.Node.Bulk;
using DynamoKv.Engine.Node.Routing;
using DynamoKv.Tests.Networking;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Node.Bulk;

public sealed class BulkPutTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");
    private static readonly NodeOptions SloppyQuorumOptions = new() { Handoff = new HandoffOptions() };
    private static readonly TimeSpan ForwardTimeout = SloppyQuorumOptions.RequestTimeout + SloppyQuorumOptions.ForwardGrace;

    [Fact]
    public void Batched_puts_send_one_message_per_replica_and_get_separate_responses()
    {
        using var cluster = new TestCluster(3);
        var puts = cluster.SubmitBatch(A, CreatePuts(20));

        Assert.Equal([B, C], cluster.InFlightMessages.Select(sent => sent.Receiver).Order());
        Assert.All(cluster.InFlightMessages, sent => Assert.Equal(20, Assert.IsType<Message.BulkPut>(sent.Message).Rows.Length));
        Assert.Empty(cluster.Responses);
        cluster.Deliver((_, receiver) => receiver != C);
        Assert.All(puts, (put, index) =>
        {
            var written = Assert.IsType<ClientResponse.Written>(cluster.Responses[put]);
            Assert.Equal(cluster.GetReplicas($"k{index}"), written.Replicas.Asked);
            Assert.Equal([C], written.Replicas.Silent);
            Assert.Equal($"v{index}", written.NewVersion!.ValueAsText());
            Assert.Equal(written.Versions, cluster.GetStoredVersions(B, $"k{index}"));
        });
        Assert.Equal(20, cluster.Snapshot(A).PendingOperations);
        Assert.Equal(0, cluster.Deliver().Snapshot(A).PendingOperations);
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Duplicate_forwarded_puts_are_not_applied_twice(bool isFirstBatched, bool isSecondBatched)
    {
        using var cluster = new TestCluster(5);
        var coordinator = cluster.GetReplicas("cart")[0];
        cluster.SubmitBatch(cluster.GetNonReplica("cart"), [CreatePut("cart", "milk"), CreatePut("cart", "eggs")]);
        var copies = cluster.InFlightMessages.ToList();
        (isFirstBatched ? cluster.DeliverForwardedAsBatch() : cluster).Deliver().Put(coordinator, "cart", "ham");

        cluster.InFlightMessages.AddRange(copies);
        (isSecondBatched ? cluster.DeliverForwardedAsBatch() : cluster).Deliver();

        Assert.Equal("ham", Assert.Single(cluster.GetStoredVersions(coordinator, "cart").Siblings).ValueAsText());
    }

    [Fact]
    public void One_timer_expires_all_deduplication_entries_for_a_batch()
    {
        using var cluster = new TestCluster(3);
        var scope = new DynamoNode(A, new NodeOptions(), new RingFactory(cluster.Ring), cluster.GetStore(A), new DeterministicRandom(1)).Scope;
        scope.BeginStep(Instant.Zero, new Outbox(isTracing: false));
        var forwarded = new ForwardedRequestDeduplicator(scope);
        List<OperationId> puts = [new(B, 1), new(B, 2), new(C, 1)];
        puts.ForEach(forwarded.AddBatched);
        forwarded.EndBatch();
        Assert.Equal(puts, puts.Where(forwarded.Contains));

        forwarded.Handle((NodeTimer.OperationTimeout)Assert.Single(scope.Outbox.Timers).Timer);

        Assert.DoesNotContain(puts, forwarded.Contains);
    }

    [Fact]
    public void Forwarded_batch_still_times_out_after_its_first_request_completes()
    {
        using var cluster = new TestCluster(5);
        var requests = CreatePuts(40).Where(put => !cluster.GetReplicas(put.Key.Text).Contains(A)).ToList();
        var puts = cluster.SubmitBatch(A, requests);
        var coordinators = requests.Skip(1).Select(put => cluster.GetReplicas(put.Key.Text)[0]).ToList();

        cluster.Deliver((message, _) => message is not Message.ForwardedResponse || message.About == puts[0]);
        cluster.AdvanceTime(ForwardTimeout);

        Assert.IsType<ClientResponse.Written>(cluster.Responses[puts[0]]);
        Assert.Equal(coordinators, puts[1..].Select(put => Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[put]).Coordinator));
        Assert.Equal(4, coordinators.Distinct().Count());
        Assert.Equal(0, cluster.Snapshot(A).PendingOperations);
    }

    [Fact]
    public void Forwarded_requests_share_a_timer_only_if_their_batch_and_timeout_match()
    {
        using var cluster = new TestCluster(5);
        var (via, usual, moment) = (cluster.GetNonReplica("cart"), CreatePut("cart", "milk"), TimeSpan.FromMilliseconds(100));
        var shortTimeoutPut = usual with { Options = new RequestOptions(Timeout: moment) };
        var early = cluster.SubmitBatch(via, [shortTimeoutPut, usual, shortTimeoutPut, usual]);
        var late = cluster.AdvanceTime(moment).SubmitBatch(via, [usual, usual]);

        cluster.DropMessages().AdvanceTime(ForwardTimeout + moment);

        var brief = moment + SloppyQuorumOptions.ForwardGrace;
        Assert.Equal(
            [brief, ForwardTimeout, brief, ForwardTimeout, ForwardTimeout, ForwardTimeout],
            early.Concat(late).Select(put => Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[put]).Waited));
    }

    [Fact]
    public void Falls_back_to_single_puts_when_a_replica_is_not_connected()
    {
        using var cluster = new TestCluster(3);
        cluster.DisconnectedNodes.Add(C);
        cluster.SubmitBatch(A, CreatePuts(5));

        Assert.Equal(10, cluster.InFlightMessages.Count(sent => sent.Message is Message.ReplicaPut));
        Assert.Equal(10, cluster.InFlightMessages.Count);
    }

    [Theory]
    [InlineData(1, BulkWriteBatcher.MaxPuts + 2, BulkWriteBatcher.MaxPuts)]
    [InlineData(BulkWriteBatcher.MaxBytes / 4, 6, 4)]
    public void Bulk_put_is_limited_by_row_count_and_size(int bytes, int puts, int expectedInFirstMessage)
    {
        using var cluster = new TestCluster(3);
        cluster.SubmitBatch(A, Enumerable.Range(0, puts).Select(index => CreatePut($"k{index}", new string('v', bytes))));

        var toB = cluster.InFlightMessages.Where(sent => sent.Receiver == B).Select(sent => (Message.BulkPut)sent.Message);
        Assert.Equal([expectedInFirstMessage, 2], toB.Select(bulk => bulk.Rows.Length));
    }

    [Fact]
    public void Disk_full_error_fails_only_the_affected_row()
    {
        using var cluster = new TestCluster(3, new NodeOptions { Quorum = new Quorum(3, 1, 3) });
        var rows = 0;
        cluster.IsDiskFull = node => node == B && ++rows == 2;
        var puts = cluster.SubmitBatch(A, CreatePuts(3));
        cluster.Deliver();

        Assert.IsType<ClientResponse.Written>(cluster.Responses[puts[0]]);
        Assert.Equal([B], Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[puts[1]]).Replicas.Failed);
        Assert.IsType<ClientResponse.Written>(cluster.Responses[puts[2]]);
    }

    [Fact]
    public void Duplicate_bulk_acknowledgement_counts_once()
    {
        using var cluster = new TestCluster(3, new NodeOptions { Quorum = new Quorum(3, 1, 3) });
        cluster.SubmitBatch(A, CreatePuts(3));
        cluster.DropMessages((_, receiver) => receiver == C).Deliver((message, _) => message is Message.BulkPut);
        cluster.InFlightMessages.Add(Assert.Single(cluster.InFlightMessages));

        Assert.Empty(cluster.Deliver().Responses);
    }

    [Fact]
    public void Batched_puts_count_toward_the_pending_operation_limit()
    {
        using var cluster = new TestCluster(3, new NodeOptions { MaxPendingOperations = 4 });
        var puts = cluster.SubmitBatch(A, CreatePuts(6));

        Assert.Equal(puts[4..], cluster.Responses.Keys);
        Assert.All(cluster.Responses.Values, answer => Assert.IsType<ClientResponse.Overloaded>(answer));
    }

    [Fact]
    public void Pending_operations_stay_bounded_when_a_replica_is_unresponsive()
    {
        using var cluster = new TestCluster(3, new NodeOptions { MaxPendingOperations = 10 });
        cluster.DeadNodes.Add(C);
        for (var round = 0; round < 10; round++)
        {
            cluster.SubmitBatch(A, CreatePuts(5));
            cluster.Deliver();
        }

        Assert.Equal(50, cluster.Responses.Values.OfType<ClientResponse.Written>().Count());
        Assert.InRange(cluster.Snapshot(A).PendingOperations, 1, 20);
    }

    [Slow]
    [Fact]
    public void Batched_and_single_puts_have_the_same_outcome_under_faults()
    {
        var faults = Gen.Select(Gen.Int[0, 5], Gen.Int[0, 5], Gen.Int[0, 5]);
        var requests = Gen.Select(Gen.Int[0, 11], Gen.Int[0, 9]).Array[2, 30];
        Gen.Select(Gen.Int[3, 5], Gen.Int[1, 3], Gen.Bool, faults, requests).ForAll(
            (nodes, write, isSloppy, chosenFaults, operations) =>
            {
                var options = (isSloppy ? SloppyQuorumOptions : new()) with { Quorum = new Quorum(3, 2, write), MaxSiblings = 2 };
                Assert.Equal(
                    RunAndDescribe(new TestCluster(nodes, options), chosenFaults, operations, isBatched: false),
                    RunAndDescribe(new TestCluster(nodes, options), chosenFaults, operations, isBatched: true));
            },
            iter: PropertyIterations.Expensive);
    }

    /// <summary>Runs the puts and returns the client responses and the final contents of every node.</summary>
    private static List<string> RunAndDescribe(
        TestCluster cluster, (int Dead, int AlsoDead, int Full) faults, (int Key, int Kind)[] operations, bool isBatched)
    {
        using var _ = cluster;
        cluster.DeadNodes.UnionWith(cluster.NodeIds.Skip(1).Where((_, at) => at == faults.Dead || at == faults.AlsoDead));
        cluster.IsDiskFull = node => cluster.NodeIds.IndexOf(node) == faults.Full;
        var requests = operations.Select((one, index) => CreatePut($"k{one.Key}", $"v{index}") with
        {
            // Puts with an empty context accumulate as siblings.
            Context = one.Kind < 4 ? new CausalContext(VectorClock.Empty, null) : null,
        });
        var puts = isBatched ? cluster.SubmitBatch(A, requests) : [.. requests.Select(put => cluster.Submit(A, put))];
        (isBatched ? cluster.DeliverForwardedAsBatch() : cluster).Deliver().AdvanceTime(TimeSpan.FromSeconds(2), deliverMessages: true);

        Assert.Equal(0, cluster.Snapshot(A).PendingOperations);
        var keys = operations.Select(one => Key.Of($"k{one.Key}"));
        return
        [
            .. puts.Select(put => cluster.Responses[put]).Select(response => $"{response.GetType().Name} {response.GetContext()}"),
            .. cluster.NodeIds.Select(cluster.GetStore).SelectMany(
                disk => keys.Select(key => $"{disk.Read(key).Versions} {ObjectGraphFormatter.Format(disk.HintsOf(key).ToArray())}")),
        ];
    }

    private static IEnumerable<ClientRequest> CreatePuts(int count) =>
        Enumerable.Range(0, count).Select(index => CreatePut($"k{index}", $"v{index}"));

    private static ClientRequest.Put CreatePut(string key, string value) =>
        new(default, Key.Of(key), RequestOptions.None, WriteContent.Text(value), null, OnlyIfAbsent: false);
}
