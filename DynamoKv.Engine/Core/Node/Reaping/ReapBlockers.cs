namespace DynamoKv.Engine.Node.Reaping;

/// <summary>The members that block tombstone reaping because they did not respond to a proposal.</summary>
/// <param name="Nodes">The unresponsive members, sorted.</param>
/// <param name="Since">The time of the first timed-out proposal since all members last responded.</param>
public sealed record ReapBlockers(ImmutableArray<NodeId> Nodes, Instant Since);
