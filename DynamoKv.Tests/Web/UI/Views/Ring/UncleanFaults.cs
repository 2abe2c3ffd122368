namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Creates the faults of partitions that do not split the network cleanly.</summary>
internal static class UncleanFaults
{
    /// <summary>The first half of the nodes cannot send to the second half.</summary>
    public static FaultAction[] OneWay(ImmutableArray<NodeId> nodes) =>
    [
        .. nodes.Take(nodes.Length / 2).Select((node, index) =>
            new CutAction($"cut-{index}", node, [.. nodes.Skip(nodes.Length / 2)])),
    ];

    /// <summary>The first and the last two fifths cannot reach each other, but both reach the rest.</summary>
    public static FaultAction[] Overlapping(ImmutableArray<NodeId> nodes)
    {
        var count = nodes.Length * 2 / 5;
        return [new PartitionAction("split", [[.. nodes.Take(count)], [.. nodes.TakeLast(count)]])];
    }

    /// <summary>No node can send to the next one, so each node is a side.</summary>
    public static FaultAction[] Chain(ImmutableArray<NodeId> nodes) =>
        [.. nodes.Skip(1).Select((node, index) => new CutAction($"cut-{index}", nodes[index], [node]))];
}
