using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Network;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Warns where the rows' scenarios do not test what they appear to test. It needs no results.</summary>
internal static class SetupWarnings
{
    private const int MaxNamedNodes = 6;

    private const string Adapt = "Set 'adapt_to_sweep: true' to place the added nodes.";

    public static IEnumerable<string> Describe(IReadOnlyList<SweepCell> cells, CellNames names) =>
    [
        .. DescribeAddedNodes(cells, names),
        .. cells.SelectMany(cell => DescribeJoiningNodes(cell.File)).Distinct(),
        .. DescribeUnusedNodes(cells),
        .. DescribeFreeDifferences([.. cells.Select(cell => cell.File)]),
    ];

    // A partition or a rack may omit a node on purpose, so only the nodes that the sweep adds are reported.
    private static IEnumerable<string> DescribeAddedNodes(IReadOnlyList<SweepCell> cells, CellNames names)
    {
        var sizes = cells.Index().Where(one => one.Item.Values.Any(value => IsNodeCount(value.Path)))
            .DistinctBy(one => one.Item.File.Cluster.Nodes.Length).ToList();
        foreach (var (index, (_, file)) in sizes)
        {
            var added = file.Cluster.Nodes
                .Where(node => sizes.Count == 1 || sizes.Exists(other => !other.Item.File.Cluster.Nodes.Contains(node)))
                .ToList();
            var outside = added.FindAll(node => file.Faults.Any(fault => IsOnNeitherSide(node, fault, file.Cluster)));
            if (outside.Count > 0)
            {
                yield return $"With {names.GetPhrase(index)}, {Name(outside)} on neither side of the partition, "
                    + $"and can reach every node. {Adapt}";
            }

            var unplaced = added.FindAll(node => !file.Cluster.Racks.Any(rack => rack.Value.Contains(node)));
            if (unplaced.Count > 0 && !file.Cluster.Racks.IsEmpty)
            {
                yield return $"With {names.GetPhrase(index)}, {Name(unplaced)} in no rack. {Adapt}";
            }
        }
    }

    private static IEnumerable<string> DescribeJoiningNodes(ScenarioFile file) =>
        from fault in file.Faults
        let joining = (fault.What as PlannedAction.Do)?.Action as JoinAction
        where joining is not null && !file.Cluster.Nodes.Contains(joining.Node)
        where file.Faults.Any(other => IsOnNeitherSide(joining.Node, other, file.Cluster) && Outlasts(other, fault))
        select $"The joining node {joining.Node} is on neither side of the partition, and can reach every node.";

    // A sweep that compares both kinds of clients shows the difference itself.
    private static IEnumerable<string> DescribeUnusedNodes(IReadOnlyList<SweepCell> cells)
    {
        if (!cells.Any(cell => cell.File.Workload is { FollowsMembership: true })
            && cells.Any(cell => IgnoresNewNode(cell.File)))
        {
            var replace = cells.Any(cell => cell.File.Background is not null) ? ", in place of 'background'" : "";
            yield return "Clients know only the initial ring, so they contact a node that joins only when they retry "
                + $"or fail over. To simulate clients that use it, set 'workload.follow_membership: true'{replace}.";
        }
    }

    private static bool IgnoresNewNode(ScenarioFile file) =>
        (file is { Background: not null } or { Workload.Clients: > 0 }
            || file.Workload?.Script.Any(step => step.Via is null) == true)
        && file.ListActions().Any(action =>
            action is PlannedAction.Do { Action: JoinAction joining } && !file.Cluster.Nodes.Contains(joining.Node));

    private static IEnumerable<string> DescribeFreeDifferences(List<ScenarioFile> files)
    {
        if (Differ(file => file.Workload?.ValueBytes) && !files.Exists(file => BandwidthTable.IsNeeded(file.ToScenario())))
        {
            yield return "The rows differ in the size of values, but with unlimited bandwidth a large value takes no "
                + "more simulated time than a small one. Set 'network.bandwidth'.";
        }

        if (Differ(file => file.Cluster.Node.AntiEntropy?.Leaves))
        {
            yield return "The rows differ in the size of the Merkle trees, but hashing takes no simulated time.";
        }

        var isUnlimited = files.TrueForAll(file =>
            file.Cluster is { Service: null, Disk.CommitLatency.IsZero: true } && file.Workload is not null
            && !(file.Cluster.SlowNodesQueue && file.SlowsNode));
        if (isUnlimited && Differ(file => (file.Workload!.Pace as ClientPace.Open)?.PerSecond))
        {
            yield return "The rows differ in the request rate, but with unlimited capacity a node handles a request "
                + "in no simulated time. Set 'cluster.service.time' to the time per request.";
        }

        bool Differ(Func<ScenarioFile, double?> read) => files.Select(read).OfType<double>().Distinct().Count() > 1;
    }

    private static bool IsNodeCount(string path) =>
        $"{path}.".StartsWith("cluster.nodes.", StringComparison.OrdinalIgnoreCase);

    private static bool Outlasts(PlannedFault partition, PlannedFault join) =>
        partition is not { Start: FaultStart.At start, For: { } length }
        || join.EarliestStart is not { } joined
        || joined.SinceStart < start.Time.SinceStart + length;

    private static bool IsOnNeitherSide(NodeId node, PlannedFault fault, ClusterPart cluster) =>
        fault.What is PlannedAction.Partition partition
        && !partition.Groups.Any(group => MaySelect(group, node, cluster));

    // A selector that is resolved during the run may choose any node.
    private static bool MaySelect(NodeSelector selector, NodeId node, ClusterPart cluster) => selector switch
    {
        NodeSelector.One one => one.Node == node,
        NodeSelector.Rack rack => cluster.NodesOf(rack.Name).Contains(node),
        NodeSelector.Several several => several.Parts.Any(part => MaySelect(part, node, cluster)),
        _ => true,
    };

    private static string Name(List<NodeId> nodes) => nodes.Count switch
    {
        1 => $"{nodes[0]} is",
        <= MaxNamedNodes => $"{CaptionFormat.JoinWithAnd(nodes)} are",
        _ => string.Create(CultureInfo.InvariantCulture, $"{nodes.Count:N0} nodes are"),
    };
}
