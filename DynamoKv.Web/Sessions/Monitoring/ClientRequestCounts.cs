namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The number of client requests that a server has completed since its process started.</summary>
/// <param name="Errors">The requests that failed or whose outcome is unknown to the client.</param>
public sealed record ClientRequestCounts(long Gets, long Puts, long Deletes, long Errors);
