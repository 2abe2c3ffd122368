using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Changes the number of nodes, and adapts the racks and faults that depend on them.</summary>
internal static class ClusterResizer
{
    public static ScenarioFile Resize(ScenarioFile file, int count)
    {
        var old = file.Cluster.Nodes;
        ImmutableArray<NodeId> nodes = [.. old.Take(count), .. GetUnusedNames(old, count).Take(Math.Max(0, count - old.Length))];
        var added = nodes.Except(old).ToList();
        var racks = file.Cluster.Racks.Select(rack => (rack.Name, Nodes: rack.Value.Intersect(nodes).ToList())).ToList();
        foreach (var node in racks.Count == 0 ? [] : added)
        {
            racks.MinBy(rack => rack.Nodes.Count).Nodes.Add(node);
        }

        var newcomers = new Queue<NodeId>(GetUnusedNames([.. nodes, .. GetJoiningNodes(file)], count + file.Faults.Length));
        var cluster = file.Cluster with
        {
            Nodes = nodes,
            Racks = [.. racks.Where(rack => rack.Nodes.Count > 0).Select(rack => (rack.Name, rack.Nodes.ToImmutableArray()))],
        };

        // Removing the last nodes would otherwise empty the last site.
        if (count < old.Length && SiteLayout.Count(file) > 1)
        {
            cluster = SiteLayout.Spread(cluster, [.. racks.Select(rack => rack.Name)]);
        }

        var resized = file with { Cluster = cluster };
        var faults = file.Faults.Select(fault => RollingFaults.Refit(fault, file, resized));
        return resized with { Faults = [.. faults.Select(fault => fault with { What = Adapt(fault.What) })] };

        PlannedAction Adapt(PlannedAction action) => action switch
        {
            PlannedAction.Partition partition => AdaptPartition(partition, old, nodes),
            PlannedAction.Do { Action: JoinAction join } when nodes.Contains(join.Node) =>
                new PlannedAction.Do(join with { Node = newcomers.Dequeue() }),
            _ => action,
        };
    }

    /// <summary>Returns the name for one more node that joins.</summary>
    public static NodeId GetNextName(ScenarioFile file) =>
        GetUnusedNames([.. file.Cluster.Nodes, .. GetJoiningNodes(file)], 1).First();

    private static IEnumerable<NodeId> GetJoiningNodes(ScenarioFile file) => file.Faults
        .Select(fault => (fault.What as PlannedAction.Do)?.Action).OfType<JoinAction>().Select(join => join.Node);

    private static IEnumerable<NodeId> GetUnusedNames(ImmutableArray<NodeId> taken, int count) =>
        ClusterPart.Named(26).Concat(ClusterPart.Named(taken.Length + count + 27)).Except(taken);

    // A node in no group could reach both sides, so new nodes join the groups in turn.
    private static PlannedAction.Partition AdaptPartition(
        PlannedAction.Partition partition, ImmutableArray<NodeId> old, ImmutableArray<NodeId> nodes)
    {
        var groups = partition.Groups.Select(group => ((group as NodeSelector.Several)?.Parts ?? [group])
            .Where(part => part is not NodeSelector.One one || nodes.Contains(one.Node) || !old.Contains(one.Node)).ToList()).ToList();
        if (groups.Any(group => group.Any(part => part is not NodeSelector.One)))
        {
            return partition;
        }

        foreach (var (index, node) in nodes.Except(old).Index())
        {
            groups[index % groups.Count].Add(new NodeSelector.One(node));
        }

        if (groups.Count == 2 && groups.Find(group => group.Count == 0) is { } empty && groups.MaxBy(group => group.Count) is [_, .., var last] other)
        {
            other.Remove(last);
            empty.Add(last);
        }

        return new([.. groups.Where(group => group.Count > 0).Select(group => new NodeSelector.Several([.. group]))]);
    }
}
