namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>The nodes among which the clients of a real run choose.</summary>
internal interface IEntryNodes
{
    /// <summary>The founders in scenario order, followed by the nodes that have joined so far.</summary>
    IReadOnlyList<NodeId> Started { get; }

    /// <summary>Returns false if the node is down. As in the simulator, clients do not avoid a paused node.</summary>
    bool IsRunning(NodeId node, Instant now);
}
