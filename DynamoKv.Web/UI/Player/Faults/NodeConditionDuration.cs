namespace DynamoKv.Web.UI.Player.Faults;

/// <summary>Computes how long a node has been up, down or paused.</summary>
public static class NodeConditionDuration
{
    /// <summary>Formats the time that a node has spent in its current condition, or returns null if unknown.</summary>
    /// <param name="startTimes">The result of <see cref="GetFaultStartTimes"/>.</param>
    public static string? Format(NodeView node, Instant now, IReadOnlyDictionary<NodeId, Instant> startTimes)
    {
        Instant? since = node.Condition == NodeCondition.Up ? node.StartedAt : startTimes.TryGetValue(node.Id, out var known) ? known : null;
        return since is { } startedAt ? DurationText.Coarse(now - startedAt) : null;
    }

    /// <summary>
    /// Reads the event log to find when each stopped node crashed or paused, because snapshots do not record that time.
    /// Returns an empty map if the session is null.
    /// </summary>
    public static IReadOnlyDictionary<NodeId, Instant> GetFaultStartTimes(ClusterSnapshot snapshot, IReadOnlyRun? session)
    {
        var startTimes = new Dictionary<NodeId, Instant>();
        if (session is null || !snapshot.Nodes.Values.Any(node => node.Condition is NodeCondition.Down or NodeCondition.Paused))
        {
            return startTimes;
        }

        var windows = session.FaultWindows.Where(window => window.Line <= snapshot.EventNumber && (window.IsOpen || window.Until > snapshot.Now));
        foreach (var entry in windows.SelectMany(window => session.ReadLog(window.Line, 1)))
        {
            var (node, condition) = entry.What switch
            {
                WorldEvent.NodeCrashed crashed => ((NodeId?)crashed.Node, NodeCondition.Down),
                WorldEvent.NodePaused paused => (paused.Node, NodeCondition.Paused),
                _ => (null, default),
            };
            if (node is { } id && snapshot.Nodes.GetValueOrDefault(id)?.Condition == condition)
            {
                startTimes[id] = entry.At;
            }
        }

        return startTimes;
    }
}
