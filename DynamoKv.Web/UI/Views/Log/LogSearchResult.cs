namespace DynamoKv.Web.UI.Views.Log;

/// <summary>The result of a log search.</summary>
/// <param name="Entries">The matching entries, newest first.</param>
/// <param name="IsTruncated">True if more entries match than are listed.</param>
/// <param name="IsComplete">True if the search covered the entire retained log.</param>
public sealed record LogSearchResult(IReadOnlyList<LogEntry> Entries, long ScannedCount, bool IsTruncated, bool IsComplete);
