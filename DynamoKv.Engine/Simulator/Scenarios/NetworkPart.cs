// The network section of a scenario file and its per-link latency overrides.
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios;

/// <summary>The network section of a scenario file. Links can refer to nodes or racks.</summary>
public sealed record NetworkPart
{
    /// <summary>All network settings except the per-link overrides.</summary>
    public NetworkOptions Options { get; init; } = new();

    public ImmutableArray<LinkPart> Links { get; init; } = [];

    /// <inheritdoc cref="ClusterPart.StatedFields"/>
    internal ImmutableArray<string> StatedFields { get; init; } = [];

    /// <summary>Converts the section to engine options, expanding racks into pairs of nodes.</summary>
    public NetworkOptions ToOptions(ClusterPart cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return Options with { Links = [.. Links.SelectMany(link => link.ExpandToNodePairs(cluster))] };
    }
}

/// <summary>A latency override for the links between two sets of nodes or racks.</summary>
/// <param name="Latency">Replaces the default latency, if set.</param>
/// <param name="Added">Adds to the latency, if set.</param>
public sealed record LinkPart(ImmutableArray<string> From, ImmutableArray<string> To, Latency? Latency, Latency? Added)
{
    internal IEnumerable<LinkLatency> ExpandToNodePairs(ClusterPart cluster) =>
        from sender in From.SelectMany(name => ResolveNodes(cluster, name))
        from receiver in To.SelectMany(name => ResolveNodes(cluster, name))
        where sender != receiver
        select new LinkLatency(sender, receiver, Latency, Added);

    private static ImmutableArray<NodeId> ResolveNodes(ClusterPart cluster, string name) =>
        cluster.NodesOf(name) is { Length: > 0 } rack ? rack : [new NodeId(name)];
}
