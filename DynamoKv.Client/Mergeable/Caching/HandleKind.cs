namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Handles for one key share a cache entry only if their kinds are equal.</summary>
/// <param name="State">The type of the state.</param>
/// <param name="Options">The options that parsing depends on.</param>
/// <param name="Actor">The actor ID that the application chose, if any.</param>
internal sealed record HandleKind(Type State, object? Options, string? Actor);
