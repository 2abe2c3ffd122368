using DynamoKv.Engine.Simulation;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>
/// The entry nodes of a cluster of processes. The cluster reports neither a paused nor a crashed node as up, so the
/// fault timeline distinguishes the two.
/// </summary>
internal sealed class ClusterEntryNodes(IScenarioCluster cluster, IEnumerable<FaultStep> steps) : IEntryNodes
{
    private readonly ILookup<NodeId, FaultStep> _processSteps = steps
        .Where(step => step.Action is CrashAction or RestartAction or PauseAction or ResumeAction)
        .ToLookup(step => step.Process!.Value);

    public IReadOnlyList<NodeId> Started => cluster.Nodes;

    public bool IsRunning(NodeId node, Instant now) => cluster.IsUp(node)
        || _processSteps[node].LastOrDefault(step => step.At <= now)?.Action is PauseAction or ResumeAction;
}
