namespace DynamoKv.Client.Routing;

/// <summary>What a node says about itself in a response, if its cluster has more than N members.</summary>
/// <param name="Node">The name of the node that the address reached.</param>
/// <param name="Version">The version of that node's routing table.</param>
internal readonly record struct RoutingOffer(string Node, string Version);
