namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Builds the tags that show how many peers suspect a node, and which faults affect it.</summary>
internal static class NodeTag
{
    /// <summary>With more nodes than this, too few nodes have a card that could show a tag.</summary>
    private const int MaxNodes = 10;

    /// <summary>Returns the lines of a node's tag, or none if there is nothing to report.</summary>
    public static ImmutableArray<string> GetLines(NodeId node, ClusterSnapshot snapshot)
    {
        if (snapshot.Nodes.Count > MaxNodes)
        {
            return [];
        }

        var (suspecting, observers) = PeerViews.FindSuspicions(snapshot, node);
        return suspecting.Length == 0 ? [] : [TextTemplate.Format(RingText.TagSuspected, suspecting.Length, observers)];
    }

    /// <summary>Names a node's slowdowns and its clock error. The first word of each is its short form.</summary>
    public static ImmutableArray<string> GetFaults(NodeId node, ClusterSnapshot snapshot)
    {
        var effects = snapshot.Faults.Values.Select(fault => fault.Effect).Where(one => one?.Node == node).ToArray();
        List<string> faults = [];
        if (effects.OfType<NodeEffect.Slow>().ToArray() is [_, ..] slowdowns)
        {
            faults.Add(slowdowns.All(slow => slow.IsDisk) ? RingText.TagSlowDisk : RingText.TagSlow);
        }

        if (DescribeClock(node, snapshot) is { } clock)
        {
            faults.Add(clock);
        }

        return [.. faults];
    }

    /// <summary>Returns the clock tags of all nodes. Time alone can change them, so caches need them.</summary>
    public static string DescribeClocks(ClusterSnapshot snapshot) =>
        string.Concat(snapshot.Nodes.Keys.Select(node => DescribeClock(node, snapshot)));

    private static string? DescribeClock(NodeId node, ClusterSnapshot snapshot)
    {
        if (ClockError.Find(node, snapshot) is not { } error)
        {
            return null;
        }

        var offset = error.Offset == error.Injected ? error.Offset : Round(error.Offset);
        return TextTemplate.Format(
            RingText.TagClock,
            (offset < TimeSpan.Zero ? "" : "+") + DurationText.Exact(offset)
                + (error.DriftPpm == 0 ? "" : TextTemplate.Format(", {0} ppm", error.DriftPpm)));
    }

    private static TimeSpan Round(TimeSpan offset)
    {
        var unit = offset.Duration() switch
        {
            { TotalMilliseconds: < 100 } => TimeSpan.FromMilliseconds(1),
            { TotalMinutes: < 2 } => TimeSpan.FromMilliseconds(100),
            _ => TimeSpan.FromMinutes(1),
        };
        return unit * Math.Round(offset / unit);
    }
}
