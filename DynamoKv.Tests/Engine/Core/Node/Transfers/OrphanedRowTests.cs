// Tests that a node hands off and removes the rows that it no longer replicates.

namespace DynamoKv.Tests.Node.Transfers;

public sealed class OrphanedRowTests
{
    private static readonly NodeId C = TransferTestCluster.ToNodeId('C');

    [Fact]
    public void Former_replicas_hand_off_and_remove_their_rows_after_a_ring_change()
    {
        using var cluster = CreateClusterAfterJoin(200);
        cluster.CompleteRingChange();
        Assert.Contains(GetMembers(cluster), node => GetOrphanedKeys(cluster, node).Length > 0);
        Assert.True(cluster.RunUntil(() => GetMembers(cluster).All(node => GetOrphanedKeys(cluster, node).Length == 0), seconds: 60));
        Assert.All(Enumerable.Range(0, 200).Select(TransferTestCluster.CreateKey), key =>
            Assert.All(cluster.GetReplicas(key), node => Assert.False(cluster.GetStoredVersions(node, key).IsEmpty)));
        Assert.All(cluster.GetEvents<TraceEvent.RowRemoved>(), traced => Assert.Equal(RemoveReason.HandedOver, traced.Reason));
        Assert.Equal(cluster.GetEvents<TraceEvent.RowRemoved>().Count(), cluster.GetEvents<TraceEvent.StraysHandedOver>().Sum(traced => traced.Keys));
    }

    [Fact]
    public void Removed_node_eventually_holds_no_rows()
    {
        using var cluster = new TransferTestCluster("ABCDE").Populate(100);
        cluster.StartRingChange(ring => ring.Leave(C));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        cluster.CompleteRingChange();
        Assert.True(cluster.RunUntil(() => cluster.GetStoredKeys(C).IsEmpty, seconds: 60));
    }

    [Fact]
    public void No_rows_are_handed_off_while_a_ring_change_is_in_progress()
    {
        using var cluster = CreateClusterAfterJoin(100);
        cluster.RunFor(120);
        Assert.DoesNotContain(cluster.SentMessages, sent => sent.Message is Message.StrayCheck);
        Assert.Empty(cluster.GetEvents<TraceEvent.RowRemoved>());
    }

    [Fact]
    public void Orphaned_row_is_sent_to_its_replicas_before_it_is_removed()
    {
        using var cluster = new TransferTestCluster("ABCDE");
        var key = TransferTestCluster.CreateKey(1);
        var stray = GetMembers(cluster).First(node => !cluster.GetReplicas(key).Contains(node));
        cluster.WriteToStore(stray, key, TransferTestCluster.CreateVersions("newer", counter: 2));
        cluster.WriteToStore(cluster.GetReplicas(key)[0], key, TransferTestCluster.CreateVersions("other", node: "X"));

        Assert.True(cluster.RunUntil(() => cluster.GetStoredVersions(stray, key).IsEmpty, seconds: 10));
        Assert.All(cluster.GetReplicas(key), node =>
            Assert.Contains("newer", cluster.GetStoredVersions(node, key).Siblings.Select(sibling => sibling.ValueAsText())));
        Assert.Equal(2, cluster.GetStoredVersions(cluster.GetReplicas(key)[0], key).Count);
    }

    [Fact]
    public void Orphaned_row_is_kept_until_all_replicas_have_it()
    {
        using var cluster = new TransferTestCluster("ABCDE");
        var key = TransferTestCluster.CreateKey(1);
        var stray = GetMembers(cluster).First(node => !cluster.GetReplicas(key).Contains(node));
        cluster.WriteToStore(stray, key, TransferTestCluster.CreateVersions("value"));
        var missing = cluster.GetReplicas(key)[2];
        cluster.Kill(missing.Value[0]);
        cluster.RunFor(60);
        Assert.False(cluster.GetStoredVersions(stray, key).IsEmpty);
        Assert.Equal(1, cluster.GetTransferSnapshot(stray).StraysLeft);

        cluster.Restart(missing);
        Assert.True(cluster.RunUntil(() => cluster.GetStoredVersions(stray, key).IsEmpty, seconds: 10));
        Assert.Equal(0, cluster.GetTransferSnapshot(stray).StraysLeft);
    }

    [Fact]
    public void Orphaned_row_updated_during_handoff_is_handed_off_again()
    {
        using var cluster = new TransferTestCluster("ABCDE");
        var key = TransferTestCluster.CreateKey(1);
        var stray = GetMembers(cluster).First(node => !cluster.GetReplicas(key).Contains(node));
        cluster.WriteToStore(stray, key, TransferTestCluster.CreateVersions("value"));
        var written = 0;
        cluster.BeforeDelivery = (node, message) =>
        {
            if (node == stray && message is Message.StrayRowsMerged && written++ == 0)
            {
                cluster.WriteToStore(stray, key, TransferTestCluster.CreateVersions("late", counter: 2));
            }
        };
        Assert.True(cluster.RunUntil(() => cluster.GetStoredVersions(stray, key).IsEmpty, seconds: 10));
        Assert.All(cluster.GetReplicas(key), node =>
            Assert.Contains("late", cluster.GetStoredVersions(node, key).Siblings.Select(sibling => sibling.ValueAsText())));
    }

    [Fact]
    public void Node_that_was_never_a_member_keeps_its_rows()
    {
        using var cluster = new TransferTestCluster("ABC");
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('D')).Join(TransferTestCluster.CreateMember('E')));
        cluster.RunFor(5).CompleteRingChange();
        var nonMember = TransferTestCluster.ToNodeId('Z');
        cluster.StartNonMember(nonMember);
        cluster.WriteToStore(nonMember, TransferTestCluster.CreateKey(1), TransferTestCluster.CreateVersions("mine"));
        cluster.RunFor(120);
        Assert.False(cluster.GetStoredVersions(nonMember, TransferTestCluster.CreateKey(1)).IsEmpty);
    }

    [Fact]
    public void Orphan_handoff_respects_the_batch_size_and_rate_limit()
    {
        using var cluster = new TransferTestCluster("ABCDE", new TransferOptions { BatchKeys = 10, KeysPerSecond = 10 });
        var stray = GetMembers(cluster)[0];
        var keys = Enumerable.Range(0, 200).Select(TransferTestCluster.CreateKey).Where(key => !cluster.GetReplicas(key).Contains(stray)).Take(40).ToArray();
        foreach (var key in keys)
        {
            cluster.WriteToStore(stray, key, TransferTestCluster.CreateVersions("value"));
        }

        Assert.True(cluster.RunUntil(() => cluster.GetStoredKeys(stray).IsEmpty, seconds: 60));
        Assert.InRange(cluster.Now.SinceStart.TotalSeconds, 3, 20);
        Assert.All(cluster.SentMessages.Select(sent => sent.Message).OfType<Message.StrayCheck>(), check => Assert.InRange(check.Keys.Length, 1, 10));
    }

    [Fact]
    public void Orphaned_row_older_than_the_grace_period_is_not_resurrected()
    {
        using var cluster = new TransferTestCluster("ABCDE", reaping: new ReapingOptions { Grace = TimeSpan.FromSeconds(90) });
        cluster.SetPlacement(cluster.Placement with { RejoinedMembers = [.. GetMembers(cluster)] });
        var (young, old, known) = (TransferTestCluster.CreateKey(1), TransferTestCluster.CreateKey(2), TransferTestCluster.CreateKey(3));
        foreach (var node in cluster.GetReplicas(known))
        {
            cluster.WriteToStore(
                node, known,
                SiblingSet.Of([.. TransferTestCluster.CreateVersions("old").Siblings,
                    .. TransferTestCluster.CreateVersions("more", node: "X").Siblings]));
        }

        cluster.RunFor(91);
        PutOnNonReplica(cluster, old, TransferTestCluster.CreateVersions("old"));
        PutOnNonReplica(cluster, known, TransferTestCluster.CreateVersions("old"));
        PutOnNonReplica(cluster, young, TransferTestCluster.CreateVersions("young", at: cluster.Now));
        cluster.RunFor(120);

        Assert.All(cluster.GetReplicas(young), node => Assert.False(cluster.GetStoredVersions(node, young).IsEmpty));
        Assert.All(cluster.GetReplicas(old), node => Assert.True(cluster.GetStoredVersions(node, old).IsEmpty));
        Assert.Equal([old], GetMembers(cluster).SelectMany(node => GetOrphanedKeys(cluster, node)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Old_orphaned_row_is_accepted_only_from_a_current_member(bool isMember)
    {
        using var cluster = new TransferTestCluster("ABCDE", reaping: new ReapingOptions { Grace = TimeSpan.FromSeconds(90) });
        var key = TransferTestCluster.CreateKey(1);
        var holder = GetMembers(cluster).First(node => !cluster.GetReplicas(key).Contains(node));
        cluster.RunFor(91).WriteToStore(holder, key, TransferTestCluster.CreateVersions("old"));
        var members = cluster.Placement.Current.Members.Where(member => isMember || member.Id != holder);

        cluster.SetPlacement(new Placement(HashRing.Build(members, new RingOptions()), Next: null, Epoch: 2)).RunFor(120);

        Assert.Contains(cluster.SentMessages, sent => sent.Message is Message.StrayRows);
        Assert.All(cluster.GetReplicas(key), node => Assert.Equal(isMember, cluster.GetStoredVersions(node, key).HasLiveValue));
    }

    private static void PutOnNonReplica(TransferTestCluster cluster, Key key, SiblingSet versions) =>
        cluster.WriteToStore(GetMembers(cluster).First(node => !cluster.GetReplicas(key).Contains(node)), key, versions);

    private static TransferTestCluster CreateClusterAfterJoin(int keys)
    {
        var cluster = new TransferTestCluster("ABCD").Populate(keys);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        return cluster;
    }

    private static NodeId[] GetMembers(TransferTestCluster cluster) => [.. cluster.Placement.Current.Members.Select(member => member.Id)];

    private static Key[] GetOrphanedKeys(TransferTestCluster cluster, NodeId node) =>
        [.. cluster.GetStoredKeys(node).Where(key => !cluster.GetReplicas(key).Contains(node))];
}
