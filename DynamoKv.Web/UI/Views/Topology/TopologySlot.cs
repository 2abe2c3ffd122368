namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A node's layout slot in the topology view, identical on both sides of the partition line.</summary>
/// <param name="Rack">The rack index, or 0 if there are no racks.</param>
/// <param name="Index">The node's index within its rack, or within the cluster if there are no racks.</param>
public readonly record struct TopologySlot(int Rack, int Index, int GroupSize);
