namespace DynamoKv.Web.Sessions.Archive;

/// <summary>The result of saving a run to the archive.</summary>
/// <param name="ArchiveId">The archive ID, or null if the run has not been saved yet.</param>
/// <param name="Error">A user-facing message if the last save failed; otherwise, null.</param>
public sealed record ArchiveStatus(long? ArchiveId, string? Error);
