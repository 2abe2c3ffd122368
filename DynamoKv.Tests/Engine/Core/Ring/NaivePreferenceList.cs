namespace DynamoKv.Tests.Ring;

/// <summary>
/// The preference list of the Dynamo paper (section 4.3), written for clarity instead of speed. The first N nodes of a
/// key's list are its replicas, and the rest are its fallback nodes. <see cref="HashRingTests"/> checks that the
/// engine's optimized walk returns the same lists.
/// </summary>
internal static class NaivePreferenceList
{
    /// <summary>Lists the nodes in the order in which a clockwise walk from a position reaches their tokens.</summary>
    public static List<NodeId> WalkClockwise(IEnumerable<Token> tokens, uint start)
    {
        var ring = tokens.OrderBy(token => token.Position.Value).ThenBy(token => token.Node).ToList();
        var untilTheEnd = ring.Where(token => token.Position.Value >= start);
        var afterWrappingAround = ring.Where(token => token.Position.Value < start);

        var nodes = new List<NodeId>();
        foreach (var token in untilTheEnd.Concat(afterWrappingAround))
        {
            // A node owns several tokens, but a second copy on the same node would not survive its failure.
            if (!nodes.Contains(token.Node))
            {
                nodes.Add(token.Node);
            }
        }

        return nodes;
    }

    /// <summary>Moves the first node of each rack to the front, so that replicas are in different racks.</summary>
    public static List<NodeId> SpreadAcrossRacks(List<NodeId> nodes, Func<NodeId, string> rackOf)
    {
        var firstOfEachRack = nodes.DistinctBy(rackOf).ToList();
        return [.. firstOfEachRack, .. nodes.Except(firstOfEachRack)];
    }
}
