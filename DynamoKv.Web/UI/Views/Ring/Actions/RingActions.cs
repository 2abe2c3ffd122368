using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views.Nodes;
using DynamoKv.Web.UI.Views.Ring.Painting;

namespace DynamoKv.Web.UI.Views.Ring.Actions;

/// <summary>Builds the actions that the user can start on the ring picture.</summary>
public static class RingActions
{
    private static readonly TimeSpan RequestDelay = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan ClockOffset = TimeSpan.FromSeconds(5);

    /// <summary>Returns the actions that would have an effect on a node in its current state.</summary>
    public static IEnumerable<NodeActionOption> ForNode(NodeView node, ClusterSnapshot snapshot) =>
        NodeToolbarActions.ForNode(node, snapshot).Where(option => option.DisabledReason is null);

    /// <summary>Returns the further faults that the Lab offers for a running node of a simulation.</summary>
    internal static NodeActionOption[] ForLabNode(NodeView node, ClusterSnapshot snapshot)
    {
        var (slow, clock) = (CreateName("slow"), CreateName("clock"));
        return
        [
            new(FaultText.CrashDisk, FaultText.CrashDiskHint, new CrashAction(node.Id, CrashLoss.Disk), null),
            new(NodeToolText.SlowNode, TextTemplate.Format(NodeToolText.SlowNodeHint, RequestDelay.TotalMilliseconds),
                new SlowNodeAction(slow, node.Id, Latency.Constant(RequestDelay)), null),
            new(NodeToolText.SkewClock, TextTemplate.Format(NodeToolText.SkewClockHint, ClockOffset.TotalSeconds),
                new ClockAction(clock, node.Id, ClockOffset), null),
        ];

        string CreateName(string kind) => FaultActionFactory.CreateUniqueName(snapshot, kind);
    }

    /// <summary>Returns the partition along a line, or null if all nodes are on the same side of the line.</summary>
    public static PartitionAction? SplitAlong(
        Point from, Point to, RingLayout scene, RingFrame frame, ClusterSnapshot snapshot)
    {
        var members = scene.Nodes.Zip(frame.Nodes).Where(node => !node.First.HasDeparted)
            .Select(node => (node.First.View.Id, Location: node.Second.Center)).ToArray();
        var side = members
            .Where(node => (to.X - from.X) * (node.Location.Y - from.Y) > (to.Y - from.Y) * (node.Location.X - from.X))
            .Select(node => node.Id).ToHashSet();
        return side.Count == 0 || side.Count == members.Length
            ? null
            : FaultActionFactory.CreatePartition(snapshot, side);
    }

    /// <summary>Returns the action that heals the latest partition or cut, or null if no link is blocked.</summary>
    public static HealAction? HealLatestPartition(ClusterSnapshot snapshot) =>
        snapshot.Faults.Values.Where(fault => !fault.Barriers.IsEmpty).OrderBy(fault => fault.Since)
            .LastOrDefault() is { } latest
            ? new HealAction(latest.Id)
            : null;
}
