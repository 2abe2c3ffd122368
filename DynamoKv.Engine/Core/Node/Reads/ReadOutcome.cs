using DynamoKv.Engine.Node.Coordination;

namespace DynamoKv.Engine.Node.Reads;

/// <summary>The result of a read that reached its quorum.</summary>
internal readonly record struct ReadOutcome(
    CoordinatedOperation Operation, Participation Replicas, SiblingSet Merged, CausalContext Context,
    ImmutableArray<NodeId> Repaired);
