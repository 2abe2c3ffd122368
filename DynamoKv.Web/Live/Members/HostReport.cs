namespace DynamoKv.Web.Live.Members;

/// <summary>What a member's process can report while its node cannot produce a status.</summary>
/// <param name="IsStopped">True if the node is not running, for example after a failed commit.</param>
/// <param name="IsDiskFull">True if the disk has no space for new values.</param>
internal sealed record HostReport(bool IsStopped, bool IsDiskFull);
