namespace DynamoKv.Web.UI.Views.Ring.Clients;

/// <summary>Names the client of each request.</summary>
/// <param name="Own">The requests that the viewer sent.</param>
internal sealed record RingClientNames(ImmutableHashSet<OperationId> Own, StageOptions? Stage = null)
{
    public string GetName(TracedRequest traced) =>
        FindName(traced.Request.Operation, traced.Client) ?? RingText.ClientUnnamed;

    /// <param name="logged">The client's name in the event log, if any.</param>
    public string? FindName(OperationId operation, string? logged) =>
        Stage?.ClientNames.GetValueOrDefault(operation) ?? logged
        ?? (Own.Contains(operation) || Stage is { HasSingleUser: true } ? RingText.ClientYou : null);
}
