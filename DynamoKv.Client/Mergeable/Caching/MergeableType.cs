namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Describes how a handle stores its state.</summary>
/// <param name="Empty">The state of a missing key.</param>
/// <param name="Parse">Parses a stored value. It also receives the remembered state, whose parts it may reuse.</param>
/// <param name="Options">The options that parsing depends on. Handles share a state only if these are equal.</param>
internal sealed record MergeableType<TState>(
    TState Empty, Func<BinaryData, TState, TState> Parse, object? Options = null);
