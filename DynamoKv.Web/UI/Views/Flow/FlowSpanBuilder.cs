namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Collects the intervals when a node was down, paused or untraced, or a fault was active.</summary>
internal sealed class FlowSpanBuilder
{
    private readonly List<FlowSpan> _spans = [];
    private readonly List<FlowFaultBand> _faultBands = [];
    private readonly HashSet<NodeId> _seenNodes = [];
    private readonly HashSet<NodeId> _untracedNodes = [];
    private readonly HashSet<NodeId> _unresponsiveNodes = [];

    public FlowSpanBuilder(ClusterSnapshot before)
    {
        foreach (var node in before.Nodes.Values)
        {
            if (GetSpanKind(node) is { } kind)
            {
                _spans.Add(new FlowSpan(node.Id, kind, 0, before.Now, 0, null));
            }

            AddNodeIf(_untracedNodes, node.Id, !node.IsTraced);
            AddNodeIf(_unresponsiveNodes, node.Id, node.IsSilent);
        }

        _faultBands.AddRange(before.Faults.Values.Select(fault => new FlowFaultBand(fault.Id, fault.Description, 0, fault.Since, 0, null) { IsLinkFault = fault.Link is not null }));
    }

    public IEnumerable<NodeId> SeenNodes => _seenNodes;

    public ImmutableArray<FlowSpan> Spans => [.. _spans];

    public ImmutableArray<FlowFaultBand> FaultBands => [.. _faultBands];

    public void AddEntry(LogEntry entry)
    {
        if (entry.Node is { } node)
        {
            _seenNodes.Add(node);
        }

        switch (entry.What)
        {
            case WorldEvent.NodeCrashed crashed:
                EndSpan(crashed.Node, entry);
                StartSpan(crashed.Node, FlowSpanKind.Down, entry);
                break;
            case WorldEvent.NodePaused paused:
                StartSpan(paused.Node, FlowSpanKind.Paused, entry);
                break;
            case WorldEvent.NodeResumed resumed:
                EndSpan(resumed.Node, entry);
                break;
            case WorldEvent.NodeRestarted restarted:
                _seenNodes.Add(restarted.Node);
                break;
            case TraceEvent.Started when entry.Node is { } started:
                EndSpan(started, entry);
                break;
            case WorldEvent.MemberFound found:
                _seenNodes.Add(found.Node);
                MarkMissing(_untracedNodes, found.Node, entry, null);
                break;
            case WorldEvent.RowsShown shown:
                ClearMissing(_untracedNodes, shown.Node, entry);
                break;
            case WorldEvent.TraceMissing { Events: null } lost:
                MarkMissing(_untracedNodes, lost.Node, entry, lost.Reason);
                break;
            case WorldEvent.TraceMissing missing:
                _spans.Add(new FlowSpan(missing.Node, FlowSpanKind.Missing, Math.Max(0, entry.Number - 1), entry.At, entry.Number, entry.At) { Reason = missing.Reason });
                break;
            case WorldEvent.MemberSilent silent:
                MarkMissing(_unresponsiveNodes, silent.Node, entry, null);
                break;
            case WorldEvent.MemberTold reported:
                ClearMissing(_unresponsiveNodes, reported.Node, entry);
                break;
            case WorldEvent.FaultInjected fault:
                _faultBands.Add(new FlowFaultBand(fault.Fault, fault.Description, entry.Number, entry.At, 0, null) { IsLinkFault = fault.Link is not null });
                break;
            case WorldEvent.FaultHealed healed:
                EndFaultBand(healed.Fault, entry);
                break;
            default:
                break;
        }
    }

    /// <summary>
    /// Returns the node's state for the diagram. An unresponsive real node may still be running, so it is marked as
    /// missing rather than down.
    /// </summary>
    private static FlowSpanKind? GetSpanKind(NodeView node) => node switch
    {
        { IsTraced: false } or { IsSilent: true } => FlowSpanKind.Missing,
        { Condition: NodeCondition.Down } => FlowSpanKind.Down,
        { Condition: NodeCondition.Paused } => FlowSpanKind.Paused,
        _ => null,
    };

    private static void AddNodeIf(HashSet<NodeId> nodes, NodeId node, bool condition)
    {
        if (condition)
        {
            nodes.Add(node);
        }
    }

    private void MarkMissing(HashSet<NodeId> nodes, NodeId node, LogEntry entry, string? reason)
    {
        nodes.Add(node);
        StartSpan(node, FlowSpanKind.Missing, entry, reason);
    }

    /// <summary>Ends a node's trace gap once the node responds and sends trace events again.</summary>
    private void ClearMissing(HashSet<NodeId> nodes, NodeId node, LogEntry entry)
    {
        if (nodes.Remove(node) && !_untracedNodes.Contains(node) && !_unresponsiveNodes.Contains(node))
        {
            EndSpan(node, entry);
        }
    }

    private void StartSpan(NodeId node, FlowSpanKind kind, LogEntry entry, string? reason = null)
    {
        if (!_spans.Exists(span => span.Node == node && span.Kind == kind && span.To is null))
        {
            _spans.Add(new FlowSpan(node, kind, entry.Number, entry.At, 0, null) { Reason = reason });
        }
    }

    private void EndSpan(NodeId node, LogEntry entry)
    {
        var index = _spans.FindLastIndex(span => span.Node == node && span.To is null);
        if (index >= 0)
        {
            _spans[index] = _spans[index] with { ToEvent = entry.Number, To = entry.At };
        }
    }

    private void EndFaultBand(string fault, LogEntry entry)
    {
        var index = _faultBands.FindLastIndex(band => band.Fault == fault && band.To is null);
        if (index >= 0)
        {
            _faultBands[index] = _faultBands[index] with { ToEvent = entry.Number, To = entry.At };
        }
    }
}
