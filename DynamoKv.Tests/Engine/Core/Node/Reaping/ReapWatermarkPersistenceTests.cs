// Tests the watermark that records the time of the newest reaped tombstone.
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Node.Reaping;

public sealed class ReapWatermarkPersistenceTests
{
    private static readonly Instant DeletedAt = new(5_000_000);

    [Fact]
    public void Reaping_a_tombstone_persists_its_deletion_time_as_the_watermark()
    {
        using var disks = new MemoryStoreFactory();
        using var store = disks.Open(NodeA);
        var ring = HashRing.Build([new RingMember(NodeA, 8)], new RingOptions());
        var reaping = new ReapingOptions();
        var options = new NodeOptions { Quorum = new(1, 1, 1), Reaping = reaping };
        var node = new DynamoNode(NodeA, options, new RingFactory(ring), store, new DeterministicRandom(1));
        var outbox = new Outbox(isTracing: false);
        node.Step(NodeInput.Started, Instant.Zero, outbox);
        var put = new ClientRequest.Put(
            new OperationId(NodeA, 1), ToKey("cart"), RequestOptions.None, WriteContent.Text("milk"), null, OnlyIfAbsent: false);
        node.Step(NodeInput.RequestReceived(put), Instant.Zero, outbox);
        var delete = new ClientRequest.Delete(new OperationId(NodeA, 2), ToKey("cart"), RequestOptions.None, null);
        node.Step(NodeInput.RequestReceived(delete), DeletedAt, outbox);
        Assert.Null(ReapWatermark.Read(store));

        var later = DeletedAt + reaping.Grace;
        node.Step(NodeInput.CommandReceived(new NodeCommand.ReapNow(1)), later, outbox);
        var secondPhaseTimer = outbox.Timers.Select(timer => timer.Timer).OfType<NodeTimer.ReapAgainDue>().Single();
        node.Step(NodeInput.TimerFired(secondPhaseTimer), later + reaping.Settle, outbox);

        Assert.Equal(RowState.Missing, store.Read(ToKey("cart")).State);
        Assert.Equal(DeletedAt, ReapWatermark.Read(store));
    }
}
