// Updates the node states in a snapshot from log entries.

namespace DynamoKv.Engine.Projections;

internal static class NodeViewReducer
{
    public static ImmutableSortedDictionary<NodeId, NodeView> Apply(
        ImmutableSortedDictionary<NodeId, NodeView> nodes, LogEntry entry)
    {
        if (entry.What is WorldEvent.OfLive live)
        {
            return LiveEventReducer.Apply(nodes, live, entry.At);
        }

        if (GetAffectedNode(entry) is not { } id)
        {
            return nodes;
        }

        var before = nodes.TryGetValue(id, out var known) ? known : NodeView.Unheard(id) with { Place = NodeDisplayOrder.GetNextIndex(nodes) };
        var after = entry.What is WorldEvent lifecycleEvent ? ApplyLifecycleEvent(before, lifecycleEvent) : ApplyTraceEvent(before, entry);
        return ReferenceEquals(before, after) ? nodes : nodes.SetItem(id, after);
    }

    /// <summary>Returns the target of a simulator event, or the source of any other entry.</summary>
    private static NodeId? GetAffectedNode(LogEntry entry) => entry.What switch
    {
        WorldEvent.NodeCrashed crashed => crashed.Node,
        WorldEvent.NodeRestarted restarted => restarted.Node,
        WorldEvent.NodePaused paused => paused.Node,
        WorldEvent.NodeResumed resumed => resumed.Node,
        WorldEvent.FaultInjected injected => injected.Clock?.Node,
        WorldEvent.FaultHealed healed => healed.Clock?.Node,
        WorldEvent => null,
        _ => entry.Node,
    };

    private static NodeView ApplyLifecycleEvent(NodeView node, WorldEvent traceEvent) => traceEvent switch
    {
        WorldEvent.NodeCrashed crashed => ApplyCrash(node, crashed.Loss),
        WorldEvent.NodePaused => node with { Condition = NodeCondition.Paused },
        WorldEvent.NodeResumed => node with { Condition = NodeCondition.Up },
        WorldEvent.FaultInjected { Clock: { } clock } => node with { ClockFloor = clock.Time },
        WorldEvent.FaultHealed { Clock: { } clock } => node with { ClockFloor = clock.Time },
        _ => node,
    };

    private static NodeView ApplyCrash(NodeView node, CrashLoss loss) => node with
    {
        Condition = NodeCondition.Down,
        StartedAt = null,
        Suspects = ImmutableSortedSet<NodeId>.Empty,
        MarkedDown = [],
        LoggedPeers = loss == CrashLoss.Disk ? node.LoggedPeers.Clear() : ForgetStatuses(node),
        Rows = loss == CrashLoss.Disk ? ImmutableSortedDictionary<Key, SiblingSet>.Empty : node.Rows,
        Hints = loss == CrashLoss.Disk ? HintReducer.Empty : node.Hints,
        Buffered = ImmutableSortedDictionary<Key, SiblingSet>.Empty,
    };

    private static NodeView ApplyTraceEvent(NodeView node, LogEntry entry) => entry.What switch
    {
        TraceEvent.Started started => node with
        {
            Condition = NodeCondition.Up,
            Incarnation = started.Incarnation,
            StartedAt = entry.At,
            ClockFloor = node.ClockFloor is null ? null : Instant.Zero,
        },
        TraceEvent.VersionsStored { IsBuffered: true } stored =>
            node with { Buffered = node.Buffered.SetItem(stored.Key, stored.Versions) },
        TraceEvent.VersionsStored stored => node with
        {
            Rows = node.Rows.SetItem(stored.Key, stored.Versions),
            Buffered = node.Buffered.Remove(stored.Key),
        },
        TraceEvent.RowsFlushed flushed => ApplyFlush(node, flushed.Keys),
        TraceEvent.RowRemoved removed => node with
        {
            Rows = node.Rows.Remove(removed.Key),
            Buffered = node.Buffered.Remove(removed.Key),
        },
        TraceEvent.OfHandoff traceEvent => node with { Hints = HintReducer.Apply(node.Hints, traceEvent, entry.At) },
        TraceEvent.RowDamaged damaged => node with { Rows = node.Rows.Remove(damaged.Key) },
        TraceEvent.PeerSuspected suspected => node with { Suspects = node.Suspects.Add(suspected.Peer) },
        TraceEvent.PeerHeardAgain recovered => node with { Suspects = node.Suspects.Remove(recovered.Peer) },
        TraceEvent.PeerStatusChanged changed => ApplyPeerStatus(node, changed),
        TraceEvent.MemberChanged changed =>
            ApplyAssessment(node, node.GetAssessment(changed.Member) with { Phase = changed.Phase }),
        _ => node,
    };

    private static NodeView ApplyPeerStatus(NodeView node, TraceEvent.PeerStatusChanged changed)
    {
        var (peer, status, _, silence) = changed;
        var markedDown = status == PeerStatus.Down ? node.MarkedDown.Add(peer) : node.MarkedDown.Remove(peer);
        var assessment = node.GetAssessment(peer) with { Status = status, Silence = silence };
        return ApplyAssessment(node with { MarkedDown = markedDown }, assessment);
    }

    private static NodeView ApplyAssessment(NodeView node, PeerAssessment assessment) =>
        node with { LoggedPeers = node.LoggedPeers.SetItem(assessment.Peer, assessment) };

    // The membership is on disk, but the failure detector's state is only in memory.
    private static ImmutableDictionary<NodeId, PeerAssessment> ForgetStatuses(NodeView node) => node.LoggedPeers.Values
        .ToImmutableDictionary(known => known.Peer, known => known with { Status = PeerStatus.Unknown });

    private static NodeView ApplyFlush(NodeView node, ImmutableArray<Key> keys) => node with
    {
        Rows = node.Rows.SetItems(keys.Where(node.Buffered.ContainsKey).Select(key => KeyValuePair.Create(key, node.Buffered[key]))),
        Buffered = node.Buffered.RemoveRange(keys),
    };
}
