// Tests that batched puts still share their messages while a replica is unreachable.
namespace DynamoKv.Tests.Node.Bulk;

public sealed class BulkOutageTests
{
    private const int PutCount = 200;

    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), D = new("D"), E = new("E");
    private static readonly NodeOptions Sloppy = new() { Handoff = new HandoffOptions() };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Without_a_fallback_node_nothing_waits_for_the_dead_replica(bool isSloppy)
    {
        using var cluster = StartOutage(3, isSloppy ? Sloppy : new(), C);
        cluster.DisconnectedNodes.Add(C);

        var puts = cluster.SubmitBatch(A, CreatePuts(cluster));

        Assert.Equal([B, C], cluster.InFlightMessages.Select(sent => sent.Receiver).Order());
        cluster.Deliver();
        Assert.All(puts, put => Assert.Equal([C], GetWritten(cluster, put).Replicas.Silent));
        Assert.Equal(0, cluster.Snapshot(A).PendingOperations);
    }

    [Fact]
    public void A_wrongly_suspected_replica_still_gets_the_puts()
    {
        using var cluster = StartOutage(3, Sloppy, C);
        cluster.DeadNodes.Clear();

        cluster.SubmitBatch(A, CreatePuts(cluster));

        Assert.Equal(PutCount, cluster.Deliver().GetStore(C).Statistics.Keys);
    }

    [Theory]
    [InlineData(3, 3, 0)]
    [InlineData(5, 3, 3)]
    public void Puts_that_need_the_dead_replica_fail_at_once_and_store_nothing(int nodes, int write, int primaries)
    {
        var quorum = new Quorum(3, 2, write) { PrimariesWrite = primaries };
        using var cluster = StartOutage(nodes, Sloppy with { Quorum = quorum }, C);

        var puts = cluster.SubmitBatch(A, CreatePuts(cluster, C));

        Assert.All(puts, put => Assert.False(Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[put]).MayBeSeen));
        Assert.Equal(0, cluster.GetStore(A).Statistics.Keys);
    }

    [Theory]
    [InlineData(4, "C")]
    [InlineData(5, "C")]
    [InlineData(4, "BC")]
    [InlineData(5, "BC")]
    [InlineData(7, "BC")]
    public void Hints_share_messages_and_are_stored_where_single_puts_store_them(int nodes, string dead)
    {
        NodeId[] down = [.. dead.Select(name => new NodeId($"{name}"))];
        using TestCluster batched = StartOutage(nodes, Sloppy, down), single = StartOutage(nodes, Sloppy, down);
        var requests = CreatePuts(batched);

        var puts = batched.SubmitBatch(A, requests);
        var hinted = batched.InFlightMessages.Select(sent => sent.Message).OfType<Message.BulkPut>()
            .Where(bulk => bulk.IntendedFor is not null).Sum(bulk => bulk.Rows.Length);
        requests.ForEach(put => single.Submit(A, put));

        Assert.Equal(DescribeDisks(single.Deliver()), DescribeDisks(batched.Deliver()));
        Assert.InRange(hinted, CountHints(batched) * 0.9, CountHints(batched));
        Assert.InRange(CountHints(batched), PutCount / 4, 2 * PutCount);
        Assert.All(puts, put => Assert.Equal(
            GetWritten(single, put).Replicas.Asked, GetWritten(batched, put).Replicas.Asked));
    }

    [Fact]
    public void A_hint_counts_toward_the_quorum_and_is_named_in_the_response()
    {
        using var cluster = StartOutage(4, Sloppy with { Quorum = new Quorum(3, 1, 3) }, C);

        var puts = cluster.SubmitBatch(A, CreatePuts(cluster, B, C));
        cluster.Deliver();

        Assert.All(puts, put => Assert.Equal([new FallbackReplica(D, C)], GetWritten(cluster, put).Replicas.Hinted));
    }

    [Fact]
    public void A_slow_replica_and_its_hint_count_once()
    {
        using var cluster = StartOutage(5, Sloppy with { Quorum = new Quorum(3, 1, 3) }, C);
        var puts = cluster.SubmitBatch(A, CreatePuts(cluster, B, C).FindAll(
            put => cluster.Ring.PreferenceListOf(put.Key, 4)[3] == D));
        Assert.Equal(
            [(B, null), (D, C)],
            cluster.InFlightMessages.Select(sent => (sent.Receiver, ((Message.BulkPut)sent.Message).IntendedFor)));

        // E replaces B, which then responds too. Nothing has reached D, which stands in for C.
        cluster.AdvanceTime(Sloppy.Handoff!.FallbackAfter).Deliver((_, receiver) => receiver != D);
        Assert.Equal([(B, puts.Length)], cluster.GetStore(E).HintTargets.Select(hints => (hints.Target, (int)hints.Count)));
        Assert.Empty(cluster.Responses);

        cluster.Deliver();
        Assert.All(puts, put => GetWritten(cluster, put));
    }

    [Fact]
    public void A_refused_hint_fails_only_its_own_put()
    {
        var options = new NodeOptions { Handoff = new HandoffOptions { MaxHints = 5 }, Quorum = new Quorum(3, 1, 3) };
        using var cluster = StartOutage(4, options, C);

        var puts = cluster.SubmitBatch(A, CreatePuts(cluster, B, C));
        cluster.Deliver();

        Assert.All(puts[..5], put => GetWritten(cluster, put));
        Assert.All(puts[5..], put => Assert.IsType<ClientResponse.QuorumMissed>(cluster.Responses[put]));
    }

    [Fact]
    public void A_disconnected_fallback_node_gets_single_puts()
    {
        using var cluster = StartOutage(4, Sloppy, C);
        cluster.DisconnectedNodes.Add(D);

        cluster.SubmitBatch(A, CreatePuts(cluster, B, C));

        Assert.All(cluster.InFlightMessages, sent => Assert.IsType<Message.ReplicaPut>(sent.Message));
        Assert.Equal(PutCount, CountHints(cluster.Deliver()));
    }

    // Node A suspects the dead nodes.
    private static TestCluster StartOutage(int nodes, NodeOptions options, params NodeId[] dead)
    {
        var cluster = new TestCluster(nodes, options, ProtocolFeatures.SafeHints);
        cluster.DeadNodes.UnionWith(dead);
        Array.ForEach(dead, node => cluster.Suspect(A, node));
        return cluster;
    }

    // The keys have A and the given nodes among their replicas.
    private static List<ClientRequest> CreatePuts(TestCluster cluster, params NodeId[] replicas) =>
    [
        .. Enumerable.Range(0, int.MaxValue).Select(index => $"k{index}")
            .Where(key => replicas.Append(A).All(cluster.GetReplicas(key).Contains)).Take(PutCount)
            .Select(key => new ClientRequest.Put(
                default, Key.Of(key), RequestOptions.None, WriteContent.Text(key), null, OnlyIfAbsent: false)),
    ];

    private static ClientResponse.Written GetWritten(TestCluster cluster, OperationId put) =>
        Assert.IsType<ClientResponse.Written>(cluster.Responses[put]);

    private static long CountHints(TestCluster cluster) =>
        cluster.NodeIds.Sum(node => cluster.Snapshot(node).Handoff.Count);

    private static List<string> DescribeDisks(TestCluster cluster) =>
    [
        .. cluster.NodeIds.Select(cluster.GetStore).SelectMany(disk => disk.HintTargets
            .SelectMany(hints => disk.HintsFor(hints.Target, int.MaxValue))
            .Select(hint => $"{disk.Node} for {hint.Target}: {hint.Key} {hint.Versions}")
            .Concat(disk.Scan(null, int.MaxValue).Select(row => $"{disk.Node}: {row.Key} {row.Value}"))),
    ];
}
