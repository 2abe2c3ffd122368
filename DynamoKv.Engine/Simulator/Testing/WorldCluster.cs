namespace DynamoKv.Engine.Testing;

/// <summary>The simulated cluster at the end of a run.</summary>
/// <param name="Nodes">Every node that was started.</param>
/// <param name="UnstartedFaults">The names of the planned faults that never started.</param>
internal sealed record WorldCluster(ImmutableArray<NodeId> Nodes, ImmutableArray<string> UnstartedFaults);
