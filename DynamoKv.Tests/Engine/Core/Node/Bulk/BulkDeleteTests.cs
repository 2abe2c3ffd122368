// Tests that batched deletes and puts-if-absent share messages, and have the same results as single ones.
using CsCheck;
using DynamoKv.Tests.Networking;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Node.Bulk;

public sealed class BulkDeleteTests
{
    private const ProtocolFeatures Features = ProtocolFeatures.BulkPuts | ProtocolFeatures.BulkDeletes;

    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");
    private static readonly string[] Keys = ["a", "b", "c"];

    [Fact]
    public void Deletes_and_creates_send_one_write_message_per_replica()
    {
        using var cluster = StartWithKeys();
        var requests = cluster.SubmitBatch(A, [Delete("a"), Create("new"), Delete("none"), Create("b"), Delete("c")]);

        cluster.DeliverReadsAsBatch();

        Assert.Equal([B, C], cluster.InFlightMessages.Select(sent => sent.Receiver).Order());
        Assert.All(cluster.InFlightMessages, sent => Assert.Equal(
            ["a", "new", "c"], Assert.IsType<Message.BulkPut>(sent.Message).Rows.Select(row => row.Key.Text)));
        cluster.Deliver();
        Assert.Equal(
            ["Deleted", "Written", "NothingToDelete", "AlreadyExists", "Deleted"],
            requests.Select(id => cluster.Responses[id].GetType().Name));
        Assert.False(cluster.GetStoredVersions(C, "a").HasLiveValue);
        Assert.Equal(0, cluster.Snapshot(A).PendingOperations);
    }

    [Fact]
    public void A_write_during_the_reads_is_neither_deleted_nor_replaced()
    {
        using var cluster = StartWithKeys();
        var requests = cluster.SubmitBatch(A, [Delete("a"), Create("new"), Delete("b")]);
        cluster.Deliver((message, _) => message is Message.ReplicaGet);
        cluster.Put(A, "a", "later");
        cluster.Put(A, "new", "later");

        cluster.DeliverReadsAsBatch().Deliver();

        Assert.IsType<ClientResponse.AlreadyExists>(cluster.Responses[requests[1]]);
        Assert.All(["a", "new"], key => Assert.Equal(
            "later", Assert.Single(cluster.GetStoredVersions(B, key).Siblings, one => !one.IsTombstone).ValueAsText()));
    }

    [Fact]
    public void Deletes_that_started_at_different_times_keep_their_own_timeouts()
    {
        using var cluster = StartWithKeys();
        var timeout = new NodeOptions().RequestTimeout;
        var early = cluster.SubmitBatch(A, [Delete("a"), Delete("b")]);
        var late = cluster.AdvanceTime(timeout / 2).SubmitBatch(A, [Delete("c"), Create("new")]);

        cluster.DeliverReadsAsBatch().DropMessages().AdvanceTime(timeout * 2);

        Assert.All(early.Concat(late), id =>
            Assert.Equal(timeout, Assert.IsType<ClientResponse.TimedOut>(cluster.Responses[id]).Waited));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_put_for_a_new_key_does_not_replace_a_tombstone(bool isDeletedDuringRead)
    {
        using var cluster = new TestCluster(3, features: Features);
        var put = Create("cart") with { OnlyIfNew = true };
        OperationId? started = isDeletedDuringRead ? cluster.Submit(A, put) : null;
        cluster.Deliver((message, _) => message is Message.ReplicaGet);

        // The tombstone reaches either only the coordinator or only the other replicas.
        cluster.Delete(isDeletedDuringRead ? A : B, "cart", new CausalContext(VectorClock.Empty, null));
        cluster.DropMessages((message, to) => message is Message.ReplicaPut && (isDeletedDuringRead || to == A));
        var id = started ?? cluster.Deliver().Submit(A, put);

        Assert.IsType<ClientResponse.AlreadyExists>(cluster.Deliver().Responses[id]);
    }

    [Fact]
    public void A_put_for_a_new_key_is_never_forwarded()
    {
        using var cluster = new TestCluster(5, features: Features);

        var id = cluster.Submit(cluster.GetNonReplica("cart"), Create("cart") with { OnlyIfNew = true });

        Assert.IsType<ClientResponse.Refused>(cluster.Responses[id]);
        Assert.Empty(cluster.InFlightMessages);
    }

    [Slow]
    [Fact]
    public void Batched_and_single_writes_have_the_same_outcome_under_faults()
    {
        var faults = Gen.Select(Gen.Int[0, 5], Gen.Int[0, 5], Gen.Int[0, 5]);
        var requests = Gen.Select(Gen.Int[0, 11], Gen.Int[0, 2]).Array[2, 30];
        Gen.Select(Gen.Int[3, 5], Gen.Int[1, 3], Gen.Bool, faults, requests).ForAll(
            (nodes, write, isSloppy, chosenFaults, operations) =>
            {
                var options = new NodeOptions { Handoff = isSloppy ? new() : null, Quorum = new Quorum(3, 2, write) };
                Assert.Equal(
                    RunAndDescribe(new TestCluster(nodes, options, Features), chosenFaults, operations, false),
                    RunAndDescribe(new TestCluster(nodes, options, Features), chosenFaults, operations, true));
            },
            iter: PropertyIterations.Expensive);
    }

    /// <summary>Runs the writes and returns the client responses and the final contents of every node.</summary>
    private static List<string> RunAndDescribe(
        TestCluster cluster, (int Dead, int AlsoDead, int Full) faults, (int Key, int Kind)[] operations,
        bool isBatched)
    {
        using var _ = cluster;
        var saved = Enumerable.Range(0, 8).Select(number => cluster.Put(A, $"k{number}", "old")).ToList();
        cluster.Deliver();
        cluster.DeadNodes.UnionWith(
            cluster.NodeIds.Skip(1).Where((_, at) => at == faults.Dead || at == faults.AlsoDead));
        cluster.IsDiskFull = node => cluster.NodeIds.IndexOf(node) == faults.Full;
        var requests = operations.Select(ClientRequest (one) => one.Kind switch
        {
            0 => Create($"k{one.Key}"),
            1 when one.Key < saved.Count =>
                Delete($"k{one.Key}") with { Context = cluster.Responses[saved[one.Key]].GetContext() },
            _ => Delete($"k{one.Key}"),
        });
        var ids = isBatched ? cluster.SubmitBatch(A, requests) : [.. requests.Select(one => cluster.Submit(A, one))];
        if (isBatched)
        {
            cluster.DeliverForwardedAsBatch().DeliverReadsAsBatch();
        }
        else
        {
            // Both runs must finish their reads before any write arrives.
            cluster.Deliver((message, _) => message is Message.ForwardedRequest)
                .Deliver((message, _) => message is Message.ReplicaGet)
                .Deliver((message, _) => message is Message.ReplicaGetAnswered);
        }

        cluster.Deliver().AdvanceTime(TimeSpan.FromSeconds(2), deliverMessages: true);
        Assert.Equal(0, cluster.Snapshot(A).PendingOperations);
        var keys = operations.Select(one => Key.Of($"k{one.Key}"));
        return
        [
            .. ids.Select(id => $"{cluster.Responses[id].GetType().Name} {cluster.Responses[id].GetContext()}"),
            .. cluster.NodeIds.Select(cluster.GetStore).SelectMany(disk => keys.Select(
                key => $"{disk.Read(key).Versions} {ObjectGraphFormatter.Format(disk.HintsOf(key).ToArray())}")),
        ];
    }

    private static TestCluster StartWithKeys()
    {
        var cluster = new TestCluster(3, features: Features);
        Array.ForEach(Keys, key => cluster.Put(A, key, "old"));
        return cluster.Deliver();
    }

    private static ClientRequest.Delete Delete(string key) => new(default, Key.Of(key), RequestOptions.None, null);

    private static ClientRequest.Put Create(string key) =>
        new(default, Key.Of(key), RequestOptions.None, WriteContent.Text("created"), null, OnlyIfAbsent: true);
}
