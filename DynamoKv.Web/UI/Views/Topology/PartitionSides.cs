namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Assigns each group of connected nodes to one side of the partition line in the topology view.</summary>
internal static class PartitionSides
{
    /// <summary>
    /// Returns the nodes on the far side of the line, or an empty set if the network is not partitioned.
    /// </summary>
    /// <param name="previousFarSide">The previous result, used to avoid moving nodes unnecessarily.</param>
    public static ImmutableHashSet<NodeId> GetFarSideNodes(ImmutableArray<ImmutableArray<NodeId>> groups, ImmutableHashSet<NodeId> previousFarSide)
    {
        if (groups.Length < 2)
        {
            return [];
        }

        var farGroups = groups.Where(group => 2 * group.Count(previousFarSide.Contains) > group.Length).ToArray();
        if (farGroups.Length == 0 || farGroups.Length == groups.Length)
        {
            var largest = groups.MaxBy(group => group.Length);
            farGroups = [.. groups.Where(group => group != largest)];
        }

        return [.. farGroups.SelectMany(group => group)];
    }
}
