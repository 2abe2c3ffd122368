using System.Runtime.CompilerServices;
using DynamoKv.Client.Routing;

namespace DynamoKv.Engine.Simulation.Runtime.DotNetClients;

/// <summary>Converts a node's placement to what the .NET client would learn from that node over HTTP.</summary>
internal static class SimulatedRouting
{
    // A run can have a thousand clients, which share one copy of each table.
    private static readonly ConditionalWeakTable<RoutingTable, ReplicaMap> Maps = [];

    public static RoutingOffer? FindOffer(NodeId node, Placement placement) =>
        RoutingTable.FindOffered(node, placement.Current, placement.Quorum.N) is { } table
            ? new RoutingOffer(node.Value, table.Version)
            : null;

    public static ReplicaMap ToMap(Placement placement) => Maps.GetValue(
        placement.Current.GetRoutingTable(placement.Quorum.N),
        static table => new ReplicaMap(
            table.Version,
            [.. table.Ranges.Select(range => (range.End.Value, range.Replicas.Select(id => id.Value).ToArray()))]));
}
