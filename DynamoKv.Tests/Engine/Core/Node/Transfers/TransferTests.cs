// Tests the transfer of key ranges to their new replicas.
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Tests.Node.Transfers;

public sealed class TransferTests
{
    private static readonly NodeId E = TransferTestCluster.ToNodeId('E');

    [Fact]
    public void Joining_node_receives_exactly_the_keys_it_will_replicate()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(200);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.False(cluster.HasDataForNextRing(E));

        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(GetExpectedKeys(cluster, E), cluster.GetStoredKeys(E));
        Assert.All(cluster.GetEvents<TraceEvent.TransferStarted>(), traced => Assert.Equal("E is joining", traced.Reason));
        Assert.Equal(cluster.GetEvents<TraceEvent.TransferStarted>().Count(), cluster.GetEvents<TraceEvent.TransferCompleted>().Count());
        Assert.Equal(GetExpectedKeys(cluster, E).Length, cluster.GetEvents<TraceEvent.TransferCompleted>().Sum(traced => traced.KeysDone));
    }

    [Fact]
    public void Keys_of_a_leaving_node_are_transferred_to_their_new_replicas()
    {
        using var cluster = new TransferTestCluster("ABCDE").Populate(200);
        cluster.StartRingChange(ring => ring.Leave(TransferTestCluster.ToNodeId('C')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        AssertAllKeysTransferred(cluster, 200);
        Assert.All(cluster.GetEvents<TraceEvent.TransferOffered>(), traced => Assert.Equal("C is leaving", traced.Reason));
    }

    [Fact]
    public void Node_that_gains_no_ranges_is_ready_immediately()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(20);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.HasDataForNextRing(TransferTestCluster.ToNodeId('A')));
    }

    [Fact]
    public void Joining_node_copies_from_every_member_when_the_cluster_is_smaller_than_N()
    {
        using var cluster = new TransferTestCluster("AB").Populate(50);
        cluster.WriteToStore(TransferTestCluster.ToNodeId('A'), Key.Of("only-at-a"), TransferTestCluster.CreateVersions("a"));
        cluster.WriteToStore(TransferTestCluster.ToNodeId('B'), Key.Of("only-at-b"), TransferTestCluster.CreateVersions("b"));
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(52, cluster.GetStoredKeys(E).Length);
    }

    [Fact]
    public void No_messages_are_sent_after_the_transfers_complete()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        cluster.RunFor(10);
        var sent = cluster.SentMessages.Count;
        Assert.Equal(sent, cluster.RunFor(60).SentMessages.Count);
    }

    [Fact]
    public void Transfer_continues_after_the_source_restarts()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(300);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        var source = cluster.GetTransferSnapshot(E).Transfers[0].Source;
        Assert.True(cluster.RunUntil(() => cluster.GetTransferSnapshot(E).Transfers[0].KeysDone >= 20));
        cluster.Restart(source);
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(GetExpectedKeys(cluster, E), cluster.GetStoredKeys(E));
    }

    [Fact]
    public void Transfer_resumes_from_its_cursor_after_the_target_restarts()
    {
        using var cluster = new TransferTestCluster("ABCD", new TransferOptions { BatchKeys = 2 }).Populate(300);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(() => cluster.GetTransferSnapshot(E).Transfers.Sum(view => view.KeysDone) >= 20));
        var before = cluster.GetTransferSnapshot(E).Transfers;
        var activeSources = before.Where(view => view.KeysDone > 0 && view.State != TransferState.Done).Select(view => view.Source).ToArray();
        Assert.NotEmpty(activeSources);
        var sent = cluster.SentMessages.Count;
        cluster.Restart(E);

        Assert.Equal(before.Select(view => view.KeysDone), cluster.GetTransferSnapshot(E).Transfers.Select(view => view.KeysDone));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(GetExpectedKeys(cluster, E), cluster.GetStoredKeys(E));
        Assert.Superset(activeSources.ToHashSet(), cluster.GetEvents<TraceEvent.TransferResumed>(E).Select(traced => traced.Source).ToHashSet());
        Assert.All(
            cluster.SentMessages.Skip(sent).Where(sent => activeSources.Contains(sent.Receiver)).Select(sent => sent.Message).OfType<Message.TransferRequest>(),
            request => Assert.NotNull(request.After));
    }

    [Fact]
    public void Completed_transfers_stay_complete_after_the_target_restarts()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        cluster.Restart(E);
        Assert.True(cluster.HasDataForNextRing(E));
    }

    [Fact]
    public void Progress_from_an_earlier_ring_change_is_discarded()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));

        // Node E is down while it is removed and added again, so it may have missed writes.
        cluster.Kill('E');
        cluster.SetPlacement(cluster.Placement with { Epoch = cluster.Placement.Epoch + 2 });
        cluster.Restart(E);
        Assert.False(cluster.HasDataForNextRing(E));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));

        // In this case, node E is partitioned instead of down.
        cluster.SetPlacement(cluster.Placement with { Epoch = cluster.Placement.Epoch + 2 });
        Assert.False(cluster.HasDataForNextRing(E));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
    }

    [Fact]
    public void Extending_a_ring_change_does_not_restart_unaffected_transfers()
    {
        using var cluster = new TransferTestCluster("ABCD", new TransferOptions { BatchKeys = 2 }).Populate(200);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(() => cluster.GetTransferSnapshot(E).Transfers.Sum(view => view.KeysDone) >= 20));
        var before = cluster.GetTransferSnapshot(E).Transfers.Sum(view => view.KeysDone);
        cluster.SetPlacement(cluster.Placement with { Epoch = cluster.Placement.Epoch + 1 });
        Assert.Equal(before, cluster.GetTransferSnapshot(E).Transfers.Sum(view => view.KeysDone));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 1));

        cluster.SetPlacement(new Placement(cluster.Placement.Current, cluster.Placement.Next!.Join(TransferTestCluster.CreateMember('F')), cluster.Placement.Epoch + 1));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        AssertAllKeysTransferred(cluster, 200);
    }

    [Fact]
    public void Write_during_a_transfer_is_not_lost()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(200);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        var key = GetExpectedKeys(cluster, E)[^1];
        var written = TransferTestCluster.CreateVersions("newer", counter: 2);
        var isWritten = false;
        cluster.BeforeDelivery = (node, message) =>
        {
            if (node != E || message is not Message.TransferBatch || isWritten)
            {
                return;
            }

            isWritten = true;
            foreach (var replica in cluster.GetReplicas(key).Union(cluster.GetNextReplicas(key)))
            {
                cluster.WriteToStore(replica, key, written);
            }
        };
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Contains(written.Siblings[0], cluster.GetStoredVersions(E, key).Siblings);
    }

    [Fact]
    public void Transferred_versions_are_merged_with_the_existing_versions_on_the_target()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(50);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        var key = GetExpectedKeys(cluster, E)[0];
        cluster.WriteToStore(E, key, TransferTestCluster.CreateVersions("mine", node: "X"));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal([key.Text, "mine"], cluster.GetStoredVersions(E, key).Siblings.Select(sibling => sibling.ValueAsText()).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Source_scans_a_bounded_number_of_rows_per_step()
    {
        using var cluster = new TransferTestCluster("ABCD", new TransferOptions { BatchKeys = 2, ScanRows = 4 }).Populate(200);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(GetExpectedKeys(cluster, E), cluster.GetStoredKeys(E));
        var batches = cluster.SentMessages.Select(sent => sent.Message).OfType<Message.TransferBatch>().ToArray();
        Assert.All(batches, batch => Assert.InRange(batch.Rows.Length, 0, 2));
        Assert.Contains(batches, batch => batch.Rows.Length == 0 && !batch.IsLast);
    }

    [Fact]
    public void Source_and_target_both_report_the_transfer_reason_and_progress()
    {
        using var cluster = new TransferTestCluster("ABC").Populate(200);
        cluster.StartRingChange(ring => ring.Leave(TransferTestCluster.ToNodeId('C')).Join(TransferTestCluster.CreateMember('E')));
        Assert.All(cluster.GetTransferSnapshot(E).Transfers, view => Assert.Equal(TransferState.Offered, view.State));
        Assert.True(cluster.RunUntil(() => cluster.GetTransferSnapshot(E).Transfers.Any(view => view.KeysDone > 50)));
        var incoming = Assert.Single(cluster.GetTransferSnapshot(E).Transfers, view => view.Source == TransferTestCluster.ToNodeId('C'));
        var outgoing = Assert.Single(cluster.GetTransferSnapshot(TransferTestCluster.ToNodeId('C')).Transfers);
        Assert.Equal((outgoing.Source, outgoing.Target, outgoing.Ranges, outgoing.Reason), (incoming.Source, incoming.Target, incoming.Ranges, incoming.Reason));
        Assert.Equal((TransferState.Running, TransferState.Running), (outgoing.State, incoming.State));
        Assert.Equal("E is joining", incoming.Reason);
        Assert.Equal(200, incoming.KeysTotal);
        Assert.True(incoming.KeysPerSecond > 0 && incoming.BytesPerSecond > incoming.KeysPerSecond);

        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        cluster.RunFor(1);
        Assert.All(cluster.GetTransferSnapshot(E).Transfers, view => Assert.Equal(TransferState.Done, view.State));
        Assert.All(cluster.GetTransferSnapshot(TransferTestCluster.ToNodeId('C')).Transfers, view => Assert.Equal(TransferState.Done, view.State));
        Assert.Empty(cluster.CompleteRingChange().GetTransferSnapshot(E).Transfers);
    }

    private static Key[] GetExpectedKeys(TransferTestCluster cluster, NodeId node) =>
        [.. Enumerable.Range(0, 300).Select(TransferTestCluster.CreateKey)
            .Where(key => cluster.GetNextReplicas(key).Contains(node))
            .Where(key => !cluster.GetStoredVersions(cluster.GetReplicas(key)[0], key).IsEmpty)];

    private static void AssertAllKeysTransferred(TransferTestCluster cluster, int keys) =>
        Assert.All(Enumerable.Range(0, keys).Select(TransferTestCluster.CreateKey), key =>
            Assert.All(cluster.GetNextReplicas(key), node => Assert.Equal(TransferTestCluster.CreateVersions(key.Text), cluster.GetStoredVersions(node, key))));
}
