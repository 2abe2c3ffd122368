namespace DynamoKv.Engine.Protocol;

/// <summary>The latest time that a simulated node has read. Until it restarts, its clock never shows less.</summary>
internal sealed record ClockReading(NodeId Node, Instant Time);
