// Tests how log events update the state of each node in a snapshot.
using DynamoKv.Engine.Projections;
using static DynamoKv.Tests.Projections.EventLogBuilder;

namespace DynamoKv.Tests.Projections;

public sealed class NodeProjectionTests
{
    [Fact]
    public void Node_condition_is_unknown_before_the_first_event() =>
        Assert.All(new EventLogBuilder().Snapshot.Nodes.Values, node => Assert.Equal(NodeCondition.Unknown, node.Condition));

    [Fact]
    public void Start_event_marks_the_node_up_and_sets_its_incarnation()
    {
        var node = new EventLogBuilder().Append(C, new TraceEvent.Started(3, 0)).Snapshot.Nodes[C];
        Assert.Equal((NodeCondition.Up, 3L), (node.Condition, node.Incarnation));
    }

    [Fact]
    public void Crash_without_disk_loss_clears_suspicions_but_keeps_rows()
    {
        var node = new EventLogBuilder()
            .Append(C, new TraceEvent.VersionsStored(FirstOperationId, Cart, MilkVersions, StoreReason.Replicated))
            .Append(C, new TraceEvent.PeerSuspected(B))
            .Append(null, new WorldEvent.NodeCrashed(C, CrashLoss.Memory, "test")).Snapshot.Nodes[C];
        Assert.Equal(NodeCondition.Down, node.Condition);
        Assert.Equal(MilkVersions, node.Rows[Cart]);
        Assert.Empty(node.Suspects);
    }

    [Fact]
    public void Buffered_write_survives_a_crash_only_if_it_was_flushed()
    {
        var story = new EventLogBuilder().Append(C, new TraceEvent.VersionsStored(FirstOperationId, Cart, MilkVersions, StoreReason.Replicated, IsBuffered: true));
        Assert.Empty(story.Snapshot.Nodes[C].Rows);
        Assert.Equal(MilkVersions, story.Snapshot.Nodes[C].Buffered[Cart]);
        var flushed = story.Append(C, new TraceEvent.RowsFlushed([Cart], 0, FlushReason.Time)).Snapshot.Nodes[C];
        Assert.Equal(MilkVersions, flushed.Rows[Cart]);
        Assert.Empty(flushed.Buffered);

        story.Append(C, new TraceEvent.VersionsStored(FirstOperationId, Cart, CreateVersions("tea", 2), StoreReason.Replicated, IsBuffered: true));
        var crashed = story.Append(null, new WorldEvent.NodeCrashed(C, CrashLoss.Memory, "test")).Snapshot.Nodes[C];
        Assert.Equal("C crashes. Its disk is intact. 1 row buffered in memory is lost.", story.LastCaptionText);
        Assert.Equal(MilkVersions, crashed.Rows[Cart]);
        Assert.Empty(crashed.Buffered);
    }

    [Fact]
    public void Crash_with_disk_loss_clears_the_rows() => Assert.Empty(new EventLogBuilder()
        .Append(C, new TraceEvent.VersionsStored(FirstOperationId, Cart, MilkVersions, StoreReason.Replicated))
        .Append(null, new WorldEvent.NodeCrashed(C, CrashLoss.Disk, "test")).Snapshot.Nodes[C].Rows);

    [Fact]
    public void Paused_node_is_up_after_it_resumes()
    {
        var story = new EventLogBuilder().Append(C, new TraceEvent.Started(1, 0)).Append(null, new WorldEvent.NodePaused(C));
        Assert.Equal(NodeCondition.Paused, story.Snapshot.Nodes[C].Condition);
        Assert.Equal(NodeCondition.Up, story.Append(null, new WorldEvent.NodeResumed(C)).Snapshot.Nodes[C].Condition);
    }

    [Fact]
    public void Peer_is_no_longer_suspected_after_it_responds()
    {
        var story = new EventLogBuilder().Append(A, new TraceEvent.PeerSuspected(B));
        Assert.Equal([B], story.Snapshot.Nodes[A].Suspects);
        Assert.Empty(story.Append(A, new TraceEvent.PeerHeardAgain(B)).Snapshot.Nodes[A].Suspects);
    }

    [Fact]
    public void Damaged_row_is_removed_from_the_snapshot() => Assert.Empty(new EventLogBuilder()
        .Append(C, new TraceEvent.VersionsStored(FirstOperationId, Cart, MilkVersions, StoreReason.Replicated))
        .Append(C, new TraceEvent.RowDamaged(Cart)).Snapshot.Nodes[C].Rows);
}
