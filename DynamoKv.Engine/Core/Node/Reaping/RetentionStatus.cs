namespace DynamoKv.Engine.Node.Reaping;

/// <summary>How long a node keeps clients' deletes, and which deletes its cluster has forgotten.</summary>
/// <param name="ReapedUntil">The time of the newest delete that is known to be reaped, or null if there is none.</param>
/// <param name="IsShortOfSpace">True if a nearly full disk has shortened the retention.</param>
internal sealed record RetentionStatus(Instant? ReapedUntil, TimeSpan Configured, TimeSpan Current, bool IsShortOfSpace);
