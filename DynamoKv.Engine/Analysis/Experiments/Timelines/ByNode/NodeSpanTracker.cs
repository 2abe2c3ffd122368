namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>Reads from a log when each node was down, had not joined yet, or was the target of a fault.</summary>
/// <param name="founders">The nodes that run from the start.</param>
internal sealed class NodeSpanTracker(IEnumerable<NodeId> founders)
{
    /// <summary>Spans closer than this fraction of a run are stored as one, which bounds their number.</summary>
    private const double MinGap = 0.005;

    private readonly HashSet<NodeId> _started = [.. founders];
    private readonly Dictionary<NodeId, List<NodeSpan>> _spans = [];
    private readonly Dictionary<(string Kind, string Name), List<(NodeId Node, int Index)>> _open = [];

    public void Take(LogEntry entry)
    {
        var at = entry.At.Microseconds;
        switch (entry.What)
        {
            case WorldEvent.FaultInjected fault:
                Open(("fault", fault.Fault), NodeSpanKind.Fault, at, ListTargets(fault));
                break;
            case WorldEvent.FaultHealed healed:
                Close(("fault", healed.Fault), at);
                break;
            case WorldEvent.NodePaused paused:
                Open(("pause", paused.Node.Value), NodeSpanKind.Fault, at, [paused.Node]);
                break;
            case WorldEvent.NodeResumed resumed:
                Close(("pause", resumed.Node.Value), at);
                break;
            case WorldEvent.NodeCrashed crashed:
                Close(("pause", crashed.Node.Value), at);
                Open(("crash", crashed.Node.Value), NodeSpanKind.Down, at, [crashed.Node]);
                break;
            case WorldEvent.NodeRestarted restarted:
                Close(("crash", restarted.Node.Value), at);
                if (_started.Add(restarted.Node))
                {
                    Add(restarted.Node, new NodeSpan(NodeSpanKind.Absent, 0, at));
                }

                break;
            case WorldEvent.BitFlipped flipped:
                Add(flipped.Node, new NodeSpan(NodeSpanKind.Fault, at, at));
                break;
        }
    }

    /// <summary>Returns the times in which a node was not running. They do not overlap.</summary>
    public List<NodeSpan> ListOutages(NodeId node) =>
        _spans.GetValueOrDefault(node)?.FindAll(span => span.Kind != NodeSpanKind.Fault) ?? [];

    /// <summary>Returns the spans to draw up to a time, or null if there are none.</summary>
    public List<NodeSpan>? ListMerged(NodeId node, long length)
    {
        var spans = _spans.GetValueOrDefault(node) ?? [];
        List<NodeSpan> merged = [];
        foreach (var span in spans.Where(one => one.From < length).OrderBy(one => (one.Kind, one.From)))
        {
            var until = Math.Min(span.Until, length);
            if (merged is [.., var last] && last.Kind == span.Kind && span.From - last.Until <= MinGap * length)
            {
                merged[^1] = last with { Until = Math.Max(last.Until, until) };
            }
            else
            {
                merged.Add(span with { Until = until });
            }
        }

        return merged.Count > 0 ? merged : null;
    }

    // A partition or a cut belongs to its smaller side, or to both sides if they have the same size.
    private static IEnumerable<NodeId> ListTargets(WorldEvent.FaultInjected fault)
    {
        NodeId?[] named = [fault.Effect?.Node, fault.Link?.Sender, fault.Link?.Receiver];
        var senders = fault.Barriers.Where(cut => cut.Senders.Length <= cut.Receivers.Length)
            .SelectMany(cut => cut.Senders);
        var receivers = fault.Barriers.Where(cut => cut.Receivers.Length <= cut.Senders.Length)
            .SelectMany(cut => cut.Receivers);
        return named.OfType<NodeId>().Concat(fault.OtherTargets).Concat(senders).Union(receivers);
    }

    private void Open((string, string) name, NodeSpanKind kind, long at, IEnumerable<NodeId> nodes)
    {
        Close(name, at);
        _open[name] = [.. nodes.Select(node => (node, Add(node, new NodeSpan(kind, at, long.MaxValue))))];
    }

    private void Close((string, string) name, long at)
    {
        if (_open.Remove(name, out var targets))
        {
            foreach (var (node, index) in targets)
            {
                _spans[node][index] = _spans[node][index] with { Until = at };
            }
        }
    }

    private int Add(NodeId node, NodeSpan span)
    {
        _spans.TryAdd(node, []);
        _spans[node].Add(span);
        return _spans[node].Count - 1;
    }
}
