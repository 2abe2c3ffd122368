// Snapshots of the hints that a node stores for other nodes.
namespace DynamoKv.Engine.Node.Handoff;

/// <summary>A snapshot of the hints that a node stores.</summary>
/// <param name="Targets">The hints per target node, sorted by node ID.</param>
/// <param name="Overflowed">The number of hints dropped at the size limits since the node started.</param>
/// <param name="Expired">The number of hints that expired since the node started.</param>
public sealed record HandoffSnapshot(ImmutableArray<HintTargetView> Targets, long Overflowed, long Expired)
{
    public long Count => Targets.Sum(target => target.Count);
}

/// <summary>A summary of the hints stored for one target node.</summary>
/// <param name="Bytes">The total size of the keys and values.</param>
/// <param name="Oldest">The time at which the oldest hint was first stored.</param>
/// <param name="IsReachable">Whether the target appears reachable. If not, delivery waits.</param>
/// <param name="UnderWay">The number of hints sent but not yet acknowledged.</param>
public sealed record HintTargetView(
    NodeId Target, long Count, long Bytes, Instant Oldest, bool IsReachable, int UnderWay)
{
    /// <summary>The number of hints kept past their lifetime because too few replicas have confirmed them.</summary>
    public long Overdue { get; init; }

    /// <summary>The approximate space that the hints take on a real node's disk.</summary>
    public long DiskBytes { get; init; }
}
