namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Builds the tags that show how many peers mark a node as down, and which faults affect it.</summary>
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

        var peers = snapshot.Nodes.Values.Where(peer => peer.Id != node && peer.Condition == NodeCondition.Up).ToList();
        var suspecting = peers.Count(peer => peer.AvoidedPeers.Contains(node));
        return suspecting == 0 ? [] : [TextTemplate.Format(RingText.TagSuspected, suspecting, peers.Count)];
    }

    /// <summary>Names a node's slowdowns and its total clock skew. The first word of each is its short form.</summary>
    public static ImmutableArray<string> GetFaults(NodeId node, ClusterSnapshot snapshot)
    {
        var effects = snapshot.Faults.Values.Select(fault => fault.Effect).Where(one => one?.Node == node).ToArray();
        List<string> faults = [];
        if (effects.OfType<NodeEffect.Slow>().ToArray() is [_, ..] slowdowns)
        {
            faults.Add(slowdowns.All(slow => slow.IsDisk) ? RingText.TagSlowDisk : RingText.TagSlow);
        }

        var skews = effects.OfType<NodeEffect.ClockSkew>().ToArray();
        var (offset, drift) = (new TimeSpan(skews.Sum(skew => skew.Offset.Ticks)), skews.Sum(skew => skew.DriftPpm));
        if (offset != TimeSpan.Zero || drift != 0)
        {
            faults.Add(TextTemplate.Format(
                RingText.TagClock,
                (offset < TimeSpan.Zero ? "" : "+") + DurationText.Exact(offset)
                    + (drift == 0 ? "" : TextTemplate.Format(", {0} ppm", drift))));
        }

        return [.. faults];
    }
}
