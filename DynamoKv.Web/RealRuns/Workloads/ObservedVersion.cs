namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>One sibling in the response to a read.</summary>
/// <param name="Value">The value, which is empty for a tombstone.</param>
internal readonly record struct ObservedVersion(Dot Dot, ReadOnlyMemory<byte> Value, bool IsTombstone);
