// Updates the node states in a snapshot from events observed in a live cluster.

namespace DynamoKv.Engine.Projections;

internal static class LiveEventReducer
{
    public static ImmutableSortedDictionary<NodeId, NodeView> Apply(
        ImmutableSortedDictionary<NodeId, NodeView> nodes, WorldEvent.OfLive liveEvent, Instant now)
    {
        var after = ApplyEvent(nodes, liveEvent, now);
        return after.Count > nodes.Count ? NodeDisplayOrder.AssignByName(after.Values) : after;
    }

    private static ImmutableSortedDictionary<NodeId, NodeView> ApplyEvent(
        ImmutableSortedDictionary<NodeId, NodeView> nodes, WorldEvent.OfLive liveEvent, Instant now)
    {
        var before = nodes.GetValueOrDefault(liveEvent.Node) ?? NodeView.Unheard(liveEvent.Node) with { IsTraced = false, HasMissingRows = true };
        return liveEvent switch
        {
            WorldEvent.MemberFound => nodes.SetItem(liveEvent.Node, before),
            WorldEvent.MemberGone => nodes.Remove(liveEvent.Node),
            WorldEvent.MemberTold report => nodes.SetItem(liveEvent.Node, ApplyStatusReport(before, report, now)),
            WorldEvent.MemberSilent silent => nodes.SetItem(liveEvent.Node, before with
            {
                Condition = silent.CountsAsDown ? NodeCondition.Down : NodeCondition.Silent,
            }),
            WorldEvent.RowsShown shown => nodes.SetItem(liveEvent.Node, before with { Rows = ToRowDictionary(shown), IsTraced = true, HasMissingRows = shown.HasMore }),
            WorldEvent.KeyShown shown => nodes.SetItem(liveEvent.Node, before with { Rows = before.Rows.SetItem(shown.Key, shown.Versions) }),
            WorldEvent.TraceMissing { Events: null } => nodes.SetItem(liveEvent.Node, before with { IsTraced = false }),
            WorldEvent.TraceMissing => nodes.SetItem(liveEvent.Node, before with { HasMissingRows = true }),
            _ => nodes,
        };
    }

    private static NodeView ApplyStatusReport(NodeView node, WorldEvent.MemberTold report, Instant now) => node with
    {
        Condition = NodeCondition.Up,
        Incarnation = report.Incarnation,
        StartedAt = report.Since,
        Suspects = [.. report.Suspects],
        Told = new NodeStatusReport(now, report.Keys, report.Kept)
        {
            Tombstones = report.Tombstones,
            Peers = report.Peers.ToImmutableDictionary(assessment => assessment.Peer),
        },
    };

    private static ImmutableSortedDictionary<Key, SiblingSet> ToRowDictionary(WorldEvent.RowsShown shown) =>
        shown.Rows.ToImmutableSortedDictionary(row => row.Key, row => row.Versions);
}
