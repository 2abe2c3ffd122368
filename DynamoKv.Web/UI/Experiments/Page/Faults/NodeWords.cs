using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Names the nodes that a fault selects in words, instead of in the scenario language.</summary>
internal static class NodeWords
{
    /// <summary>Returns a phrase such as "A and B" or "a random node".</summary>
    public static string Describe(NodeSelector nodes) => Join(ListNames(nodes));

    public static bool IsPlural(NodeSelector nodes) => nodes switch
    {
        NodeSelector.Several { Parts: [var only] } => IsPlural(only),
        _ => nodes is NodeSelector.Several or NodeSelector.Random { Count: > 1 } or NodeSelector.Clients,
    };

    public static string[] ListNames(NodeSelector nodes) =>
        nodes is NodeSelector.Several several ? [.. several.Parts.SelectMany(ListNames)] : [GetName(nodes)];

    public static string Join(string[] names) => names.Length < 2 ? string.Concat(names)
        : TextTemplate.Format(FaultLaneText.ListAnd, string.Join(", ", names[..^1]), names[^1]);

    // Only nodes and racks have names of their own.
    private static string GetName(NodeSelector nodes) => nodes switch
    {
        NodeSelector.All => FaultLaneText.EveryNode,
        NodeSelector.AllExcept all =>
            TextTemplate.Format(FaultLaneText.EveryNodeExcept, Join([.. all.Others.SelectMany(ListNames)])),
        NodeSelector.Primary primary => TextTemplate.Format(FaultLaneText.ReplicaOfKey, 1, primary.Key),
        NodeSelector.Replica replica => TextTemplate.Format(FaultLaneText.ReplicaOfKey, replica.Index, replica.Key),
        NodeSelector.Fallback node => TextTemplate.Format(FaultLaneText.FallbackOfKey, node.Index, node.Key),
        NodeSelector.Coordinator node => TextTemplate.Format(FaultLaneText.CoordinatorOfStep, node.Step),
        NodeSelector.Random { Count: 1 } => FaultLaneText.RandomNode,
        NodeSelector.Random random => TextTemplate.Format(FaultLaneText.RandomNodes, random.Count),
        NodeSelector.OfEvent => FaultLaneText.TriggeringNode,
        NodeSelector.Clients { Names.IsEmpty: true } => FaultLaneText.AllClients,
        NodeSelector.Clients clients => TextTemplate.Format(FaultLaneText.NamedClients, Join([.. clients.Names])),
        _ => nodes.ToString(),
    };
}
