namespace DynamoKv.Engine.Protocol;

/// <summary>What a replica that is auditing or rebuilding tells another member's audit (docs/adr/0068).</summary>
/// <param name="Versions">The replica's versions, or null if they match the digest in the request.</param>
/// <param name="DiskHorizon">
/// The reap horizon that the replica found on its disk, which shows how recent the disk is. Null if the versions match,
/// or if the disk was already incomplete or did not replicate the key.
/// </param>
internal sealed record AuditEvidence(SiblingSet? Versions, ReapHorizon? DiskHorizon);
