namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Computes the fraction of keys for which each side of a partition has a read or write quorum.</summary>
internal static class PartitionAvailability
{
    private const int MaxSides = 3;

    /// <summary>Describes each side's availability. Null if the network is whole or has too many sides.</summary>
    public static string? Describe(ImmutableArray<ImmutableArray<NodeId>> sides, ClusterSnapshot snapshot, HashRing ring, NodeOptions options)
    {
        if (sides.Length is < 2 or > MaxSides)
        {
            return null;
        }

        var shares = sides.Select(side =>
        {
            var up = side.Where(node => snapshot.Nodes[node].Condition == NodeCondition.Up).ToHashSet();
            return (Side: side, Reads: GetAvailableKeyFraction(options.Quorum.R, up, ring, options), Writes: GetAvailableKeyFraction(options.Quorum.W, up, ring, options));
        }).ToArray();
        return shares.All(share => share is { Reads: 1, Writes: 1 })
            ? TopologyText.AllSidesAvailable
            : string.Join(' ', shares.Select(share => TextTemplate.Format(
                TopologyText.SideAvailability, TextTemplate.FormatList(share.Side), 100 * share.Reads, 100 * share.Writes)));
    }

    /// <summary>Counts the nodes of a side that can take part in a quorum for a key with the given replicas.</summary>
    public static int CountAvailable(
        ImmutableArray<NodeId> side, ClusterSnapshot snapshot, ImmutableArray<NodeId> replicas, NodeOptions options) =>
        side.Count(node => snapshot.Nodes[node].Condition == NodeCondition.Up
            && (options.Handoff is { IsSloppy: true } || replicas.Contains(node)));

    /// <summary>A sloppy quorum counts any available node; a strict quorum counts only replicas.</summary>
    private static double GetAvailableKeyFraction(int needed, HashSet<NodeId> up, HashRing ring, NodeOptions options)
    {
        if (options.Handoff is { IsSloppy: true })
        {
            return up.Count >= needed ? 1 : 0;
        }

        var ranges = ring.Partitions();
        return ranges.Where(range => ring.PreferenceList(range.End, options.Quorum.N).Count(up.Contains) >= needed).Sum(range => (double)range.Length)
            / ranges.Sum(range => (double)range.Length);
    }
}
