using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Reads and changes a scenario's sites, which are racks with their own latency between them.</summary>
internal static class SiteLayout
{
    public const int MaxSites = 3;

    private static readonly string[] Names = ["east", "west", "north"];

    public static int Count(ScenarioFile file) =>
        file.Network.Links.Any(link => ConnectsSites(link, file)) ? file.Cluster.Racks.Length : 1;

    /// <summary>Returns the path of the added latency of each link between sites.</summary>
    public static IEnumerable<string> GetLatencyPaths(ScenarioFile file) => file.Network.Links.Index()
        .Where(link => ConnectsSites(link.Item, file))
        .Select(link => string.Create(CultureInfo.InvariantCulture, $"network.links.{link.Index + 1}.add"));

    /// <summary>Divides the nodes into sites. The caller sets the latency of the new links.</summary>
    public static ScenarioFile Divide(ScenarioFile file, int count)
    {
        var cluster = count == 1 ? file.Cluster with { Racks = [] }
            : count == file.Cluster.Racks.Length ? file.Cluster
            : Spread(file.Cluster, Names[..count]);
        ImmutableArray<string> sites = [.. cluster.Racks.Select(rack => rack.Name)];
        var links = sites.Select(site => new LinkPart([site], sites.Remove(site), null, null));
        var otherLinks = file.Network.Links.Where(link => !ConnectsSites(link, file));
        return file with
        {
            Cluster = cluster,
            Network = file.Network with { Links = [.. links, .. otherLinks] },
            Faults = [.. file.Faults.Select(fault => Retarget(fault, file.Cluster, cluster))],
        };
    }

    /// <summary>Gives each site an equal share of consecutive nodes.</summary>
    public static ClusterPart Spread(ClusterPart cluster, string[] sites) => cluster with
    {
        Racks =
        [
            .. cluster.Nodes.Index()
                .GroupBy(node => sites[node.Index * sites.Length / cluster.Nodes.Length], node => node.Item)
                .Select(site => (site.Key, site.ToImmutableArray())),
        ],
    };

    private static bool ConnectsSites(LinkPart link, ScenarioFile file) =>
        link.From.Union(link.To).ToList() is { Count: > 1 } ends
        && ends.TrueForAll(name => !file.Cluster.NodesOf(name).IsDefaultOrEmpty);

    // The loss of a site that no longer exists becomes the loss of another site, or of the same nodes.
    private static PlannedFault Retarget(PlannedFault fault, ClusterPart before, ClusterPart after)
    {
        if (fault.What is not PlannedAction.Crash { Node: NodeSelector.Rack lost } crash
            || after.Racks.Any(rack => rack.Name == lost.Name))
        {
            return fault;
        }

        var target = after.Racks is [.., var last]
            ? new NodeSelector.Rack(last.Name)
            : NodeSelector.Named(before.NodesOf(lost.Name));
        return fault with { What = crash with { Node = target } };
    }
}
