using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>A request to the fault API of one node.</summary>
/// <param name="Id">The fault's ID on the node. The API does not accept all the names that a scenario can use.</param>
/// <param name="Fault">The fault to inject, or null to heal the fault with this ID.</param>
internal sealed record FaultApiCall(NodeId Node, string Id, FaultAction? Fault)
{
    /// <summary>
    /// Returns calls that inject and heal faults without any effect. A node compiles the code of its fault API on first
    /// use, which would make the first real fault late.
    /// </summary>
    public static ImmutableArray<FaultApiCall> CreateWarmUp(NodeId node)
    {
        const string Id = "warm-up";
        var absent = new NodeId("absent-node-for-fault-api-warm-up");
        var delay = Latency.Uniform(TimeSpan.Zero, TimeSpan.FromMilliseconds(1));
        return
        [
            new(node, Id, new PartitionAction(Id, [[node], [absent]])),
            new(node, Id, null),
            new(node, Id, new LinkAction(Id, node, absent, delay, Loss: 0, Duplicate: 0)),
            new(node, Id, null),
        ];
    }
}
