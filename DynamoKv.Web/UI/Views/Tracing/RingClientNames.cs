namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Names the client of each request.</summary>
/// <param name="Own">The requests that the viewer sent.</param>
/// <param name="Scripted">The name of the client that sent each scripted request.</param>
/// <param name="HasSingleUser">True if every other request without a name comes from the viewer too.</param>
internal sealed record RingClientNames(
    ImmutableHashSet<OperationId> Own, ImmutableDictionary<OperationId, string>? Scripted = null,
    bool HasSingleUser = false)
{
    public string GetName(TracedRequest traced) =>
        FindName(traced.Request.Operation, traced.Client) ?? RingText.ClientUnnamed;

    /// <param name="logged">The client's name in the event log, if any.</param>
    public string? FindName(OperationId operation, string? logged) =>
        Scripted?.GetValueOrDefault(operation) ?? logged
        ?? (Own.Contains(operation) || HasSingleUser ? RingText.ClientYou : null);
}
