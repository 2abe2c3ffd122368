using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>The evaluated result of a real run, in the forms that simulated runs have too.</summary>
/// <param name="Record">Has figures and metrics, but no sweep cell and no schedule. The caller adds those.</param>
/// <param name="Nodes">The founders in file order, followed by the nodes that started later.</param>
/// <param name="Log">The merged event log. Event n is at index n - 1.</param>
internal sealed record RealRunResult(
    RunOutcome Outcome, RunRecord Record, ImmutableArray<NodeId> Nodes, IReadOnlyList<LogEntry> Log);
