// Tests transfers under faults, rate limits and operator pauses.
using CsCheck;
using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Tests.Node.Transfers;

public sealed class TransferFaultTests
{
    private static readonly NodeId C = TransferTestCluster.ToNodeId('C');
    private static readonly NodeId E = TransferTestCluster.ToNodeId('E');

    [Slow]
    [Fact]
    public void Transfers_lose_no_data_despite_crashes_and_network_faults() =>
        Gen.Select(Gen.Int[0, 1_000_000], Gen.Int[0, 40], Gen.Bool).ForAll(
            (seed, lossPercent, isJoin) =>
            {
                var random = new DeterministicRandom((ulong)seed);
                using var cluster = new TransferTestCluster("ABCD", new TransferOptions { BatchKeys = 5, ScanRows = 10 }).Populate(60);
                cluster.DeliveryDelays = _ => ChooseDeliveryDelays(random, lossPercent);
                cluster.StartRingChange(ring => isJoin ? ring.Join(TransferTestCluster.CreateMember('E')) : ring.Leave(C));
                var nodes = cluster.Placement.Current.Members.Union(cluster.Placement.Next!.Members).Select(member => member.Id).ToArray();
                for (var crash = 0; crash < 4; crash++)
                {
                    cluster.RunFor(random.NextDouble());
                    cluster.Restart(nodes[random.NextInt32(nodes.Length)]);
                }

                Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 600));
                AssertAllKeysTransferred(cluster);
                cluster.CompleteRingChange();
                Assert.True(cluster.RunUntil(() => nodes.All(node => !HasOrphanedRows(cluster, node)), seconds: 600));
                AssertAllKeysTransferred(cluster);
            },
            iter: 100);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Other_replicas_replace_a_source_with_corrupt_rows(bool isJoin)
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        cluster.GetStore(C).CorruptRowCount = 1;
        cluster.StartRingChange(ring => isJoin ? ring.Join(TransferTestCluster.CreateMember('E')) : ring.Leave(C));

        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.NotEmpty(cluster.GetEvents<TraceEvent.TransferSourceReplaced>());
        Assert.All(
            Enumerable.Range(0, 100).Select(TransferTestCluster.CreateKey),
            key => Assert.All(cluster.GetNextReplicas(key), node => Assert.False(cluster.GetStoredVersions(node, key).IsEmpty)));
    }

    [Fact]
    public void Transfer_names_a_corrupt_source_that_cannot_be_replaced()
    {
        using var cluster = new TransferTestCluster("C").Populate(10);
        cluster.GetStore(C).CorruptRowCount = 1;
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E'))).RunFor(5);

        var transfer = Assert.Single(cluster.GetTransferSnapshot(E).Transfers);
        Assert.Equal(TransferState.Waiting, transfer.State);
        Assert.Contains("rebuild C", transfer.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Transfer_continues_after_its_source_has_recounted_its_rows()
    {
        using var cluster = new TransferTestCluster("C", new TransferOptions { BatchKeys = 10 }).Populate(100);
        cluster.GetStore(C).PendingRecounts = 3;
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));

        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal((0, 100), (cluster.GetStore(C).PendingRecounts, cluster.GetStoredKeys(E).Length));
    }

    [Fact]
    public void Duplicate_batches_are_counted_once()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        cluster.DeliveryDelays = _ => [TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(2), TimeSpan.FromMilliseconds(7)];
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(cluster.GetStoredKeys(E).Length, cluster.GetEvents<TraceEvent.TransferCompleted>().Sum(traced => traced.KeysDone));
    }

    [Fact]
    public void Transfer_restarts_after_the_target_loses_its_disk()
    {
        using var cluster = new TransferTestCluster("ABCD", new TransferOptions { BatchKeys = 5 }).Populate(200);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(() => cluster.GetTransferSnapshot(E).Transfers.All(view => view.KeysDone > 0)));
        Assert.False(cluster.HasDataForNextRing(E));
        cluster.Restart(E, wipeDisk: true); // The batches that node E requested earlier are still in flight.
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
        Assert.Equal(
            Enumerable.Range(0, 200).Select(TransferTestCluster.CreateKey).Where(key => cluster.GetNextReplicas(key).Contains(E)), cluster.GetStoredKeys(E));
    }

    [Fact]
    public void Key_is_still_stored_on_a_quorum_after_the_transfer() =>
        Gen.Select(Gen.Int[0, 1_000_000], Gen.Int[0, 3]).ForAll(
            (seed, kind) =>
            {
                var random = new DeterministicRandom((ulong)seed);
                using var cluster = new TransferTestCluster("ABCDE", new TransferOptions { BatchKeys = 7 });
                var keys = Enumerable.Range(0, 40).Select(TransferTestCluster.CreateKey).ToArray();
                foreach (var key in keys)
                {
                    PutOnTwoReplicas(cluster, key, random);
                }

                if (kind == 3)
                {
                    cluster.Kill('C');
                }

                cluster.DeliveryDelays = _ => ChooseDeliveryDelays(random, 10);
                cluster.StartRingChange(ring => kind switch
                {
                    0 => ring.Join(TransferTestCluster.CreateMember('F')),
                    1 => ring.Leave(C),
                    2 => ring.Leave(C).Leave(TransferTestCluster.ToNodeId('D')).Join(TransferTestCluster.CreateMember('F')),
                    _ => ring.Leave(C),
                });
                Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 600));
                AssertQuorumHoldsKeys(cluster, keys);
                cluster.CompleteRingChange().RunFor(30);
                AssertQuorumHoldsKeys(cluster, keys);
            },
            iter: 100);

    [Fact]
    public void Source_respects_the_transfer_rate_limit()
    {
        using var cluster = new TransferTestCluster("ABC", new TransferOptions { BatchKeys = 10, KeysPerSecond = 50 }).Populate(400);
        cluster.StartRingChange(ring => ring.Leave(C).Join(TransferTestCluster.CreateMember('E')));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 600));
        foreach (var node in cluster.Placement.Current.Members.Select(member => member.Id))
        {
            var batches = cluster.SentMessages.Where(sent => sent.Sender == node && sent.Message is Message.TransferBatch).ToArray();
            foreach (var first in batches)
            {
                var inASecond = batches.Where(sent => sent.At >= first.At && sent.At - first.At < TimeSpan.FromSeconds(1));
                Assert.InRange(inASecond.Sum(sent => ((Message.TransferBatch)sent.Message).Rows.Length), 0, 50 + 10);
            }
        }

        Assert.InRange(cluster.Now.SinceStart.TotalSeconds, 400 / 50 * 0.9, 400 / 50 * 2);
        Assert.InRange(cluster.GetTransferSnapshot(E).Transfers.Sum(view => view.KeysPerSecond), 20, 80);
    }

    [Fact]
    public void Source_waits_while_admission_control_blocks_background_work()
    {
        var options = new NodeOptions { Admission = new AdmissionOptions { MinSlicesPerSecond = 0.25, MaxSlicesPerSecond = 0.25 } };
        using var cluster = new TransferTestCluster("ABCD", options, ScanThrottle.Unbounded).Populate(100);
        Assert.All(cluster.Placement.Current.Members, member =>
            Assert.True(cluster.GetScope(member.Id).TryAdmitBackgroundWork(BackgroundWorkKind.Reaping))); // Uses the only slice.

        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E'))).RunFor(3);
        Assert.DoesNotContain(cluster.SentMessages, sent => sent.Message is Message.TransferBatch);
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
    }

    [Fact]
    public void Paused_source_stays_paused_after_a_restart()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        var members = cluster.Placement.Current.Members.Select(member => member.Id).ToArray();
        foreach (var node in members)
        {
            cluster.SendCommand(node, new NodeCommand.PauseTransfers(1));
        }

        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E'))).RunFor(3);
        cluster.Restart(members[0]);
        cluster.RunFor(3);
        Assert.DoesNotContain(cluster.SentMessages, sent => sent.Message is Message.TransferBatch);
        Assert.All(cluster.GetTransferSnapshot(E).Transfers, view => Assert.Equal(TransferState.Paused, view.State));
        foreach (var node in members)
        {
            cluster.SendCommand(node, new NodeCommand.ResumeTransfers(2));
        }

        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 10));
    }

    [Fact]
    public void Pause_also_holds_back_requests_that_are_already_queued()
    {
        using var cluster = new TransferTestCluster("ABC", new TransferOptions { BatchKeys = 10, KeysPerSecond = 5 }).Populate(100);
        cluster.StartRingChange(ring => ring.Leave(C).Join(TransferTestCluster.CreateMember('E'))).RunFor(2.5);
        cluster.SendCommand(C, new NodeCommand.PauseTransfers(1));
        var sent = cluster.SentMessages.Count;
        cluster.RunFor(10);
        Assert.DoesNotContain(cluster.SentMessages.Skip(sent), one => one.Message is Message.TransferBatch && one.Sender == C);
        Assert.Equal(TransferState.Paused, Assert.Single(cluster.GetTransferSnapshot(C).Transfers).State);
        cluster.SendCommand(C, new NodeCommand.ResumeTransfers(2));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete));
    }

    [Fact]
    public void Paused_target_requests_no_batches_until_resumed()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        cluster.SendCommand(E, new NodeCommand.PauseTransfers(1));
        cluster.RunFor(10);
        Assert.DoesNotContain(cluster.SentMessages, sent => sent.Message is Message.TransferRequest);
        cluster.SendCommand(E, new NodeCommand.ResumeTransfers(2));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 1));
    }

    [Fact]
    public void Ranges_of_a_dead_leaving_node_are_copied_from_the_other_replicas()
    {
        using var cluster = new TransferTestCluster("ABCDE").Populate(150);
        cluster.Kill('C');
        cluster.StartRingChange(ring => ring.Leave(C));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 60));
        AssertAllKeysTransferred(cluster);
        var traced = cluster.GetEvents<TraceEvent.TransferSourceReplaced>().ToArray();
        Assert.NotEmpty(traced);
        Assert.All(traced, replaced => Assert.Equal(C, replaced.Source));
        Assert.All(traced, replaced => Assert.DoesNotContain(C, replaced.Others));
        Assert.True(cluster.Now.SinceStart > new TransferOptions().RetryAfter * 3);
    }

    [Fact]
    public void Write_held_by_only_one_surviving_replica_is_transferred()
    {
        using var cluster = new TransferTestCluster("ABCDE").Populate(150);
        var moving = Enumerable.Range(0, 150).Select(TransferTestCluster.CreateKey).Where(key => cluster.GetReplicas(key).Contains(C)).ToArray();
        foreach (var key in moving)
        {
            cluster.WriteToStore(cluster.GetReplicas(key).Last(node => node != C), key, TransferTestCluster.CreateVersions("newest", counter: 2));
        }

        cluster.Kill('C');
        cluster.StartRingChange(ring => ring.Leave(C));
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 60));
        Assert.All(moving, key => Assert.All(cluster.GetNextReplicas(key).Except(cluster.GetReplicas(key)), gainer =>
            Assert.Contains("newest", cluster.GetStoredVersions(gainer, key).Siblings.Select(sibling => sibling.ValueAsText()))));
    }

    [Fact]
    public void Unresponsive_source_is_not_replaced_until_it_is_marked_down()
    {
        using var cluster = new TransferTestCluster("ABCDE").Populate(100);
        cluster.DeliveryDelays = message => message is Message.TransferBatch ? [] : [TimeSpan.FromMilliseconds(1)];
        cluster.StartRingChange(ring => ring.Leave(C)).RunFor(30);
        Assert.Empty(cluster.GetEvents<TraceEvent.TransferSourceReplaced>());
        cluster.DeliveryDelays = null;
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 10));
    }

    [Fact]
    public void Restarted_target_resumes_transfers_from_the_replacement_sources()
    {
        using var cluster = new TransferTestCluster("ABCDE", new TransferOptions { BatchKeys = 2 }).Populate(150);
        cluster.Kill('C');
        cluster.StartRingChange(ring => ring.Leave(C));
        Assert.True(cluster.RunUntil(() => cluster.GetEvents<TraceEvent.TransferBatchStored>().Count() > 10));
        var target = cluster.TraceEvents.Last(traced => traced.What is TraceEvent.TransferBatchStored).Node;
        cluster.Restart(target);
        Assert.Contains(cluster.GetTransferSnapshot(target).Transfers, view => view.InsteadOf == C && view.KeysDone > 0);
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 60));
        AssertAllKeysTransferred(cluster);
    }

    [Fact]
    public void Transfer_stalls_on_a_full_disk_and_resumes_when_space_is_available()
    {
        using var cluster = new TransferTestCluster("ABCD").Populate(100);
        cluster.SetDiskFull(E, isFull: true);
        cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E'))).RunFor(10);
        Assert.False(cluster.HasDataForNextRing(E));
        Assert.Contains(cluster.GetTransferSnapshot(E).Transfers, view => view is { State: TransferState.Waiting, Problem: "the disk on E is full" });
        cluster.SetDiskFull(E, isFull: false);
        Assert.True(cluster.RunUntil(cluster.AreAllTransfersComplete, seconds: 10));
    }

    [Fact]
    public void Resumed_transfers_are_not_paused_again_by_a_restart()
    {
        using var cluster = new TransferTestCluster("ABCD");
        cluster.SendCommand(C, new NodeCommand.PauseTransfers(1));
        cluster.SendCommand(C, new NodeCommand.ResumeTransfers(2));
        cluster.Restart(C);
        Assert.False(cluster.GetTransferSnapshot(C).IsPaused);
    }

    [Fact]
    public void Pause_command_is_rejected_when_it_cannot_be_persisted()
    {
        using var cluster = new TransferTestCluster("ABCD");
        cluster.SetDiskFull(C, isFull: true);
        cluster.SendCommand(C, new NodeCommand.PauseTransfers(7));
        Assert.Equal(7, Assert.IsType<CommandAnswer.Refused>(Assert.Single(cluster.CommandResponses)).Number);
        Assert.False(cluster.GetTransferSnapshot(C).IsPaused);
    }

    private static void PutOnTwoReplicas(TransferTestCluster cluster, Key key, DeterministicRandom random)
    {
        var absent = random.NextInt32(3);
        foreach (var node in cluster.GetReplicas(key).RemoveAt(absent))
        {
            cluster.WriteToStore(node, key, TransferTestCluster.CreateVersions(key.Text));
        }
    }

    private static void AssertQuorumHoldsKeys(TransferTestCluster cluster, Key[] keys) =>
        Assert.All(keys, key => Assert.InRange(cluster.GetNextReplicas(key).Count(node => !cluster.GetStoredVersions(node, key).IsEmpty), 2, 3));

    private static TimeSpan[] ChooseDeliveryDelays(DeterministicRandom random, int lossPercent)
    {
        var copies = random.NextInt32(100) < lossPercent ? 0 : random.NextInt32(10) == 0 ? 2 : 1;
        return [.. Enumerable.Range(0, copies).Select(_ => TimeSpan.FromMilliseconds(random.NextInt32(300)))];
    }

    private static bool HasOrphanedRows(TransferTestCluster cluster, NodeId node) =>
        cluster.GetStoredKeys(node).Any(key => !cluster.GetReplicas(key).Contains(node));

    private static void AssertAllKeysTransferred(TransferTestCluster cluster) =>
        Assert.All(Enumerable.Range(0, 60).Select(TransferTestCluster.CreateKey), key =>
            Assert.All(cluster.GetNextReplicas(key), node => Assert.Equal(TransferTestCluster.CreateVersions(key.Text), cluster.GetStoredVersions(node, key))));
}
