namespace DynamoKv.Engine.Quorums;

/// <summary>A fallback node that stores a hint for a primary replica (Dynamo paper, section 4.6).</summary>
/// <param name="Holder">The fallback node.</param>
/// <param name="Intended">The primary replica that the hint is for.</param>
public readonly record struct FallbackReplica(NodeId Holder, NodeId Intended);
