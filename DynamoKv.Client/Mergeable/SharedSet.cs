namespace DynamoKv.Client.Mergeable;

/// <summary>A handle to an <see cref="ObservedRemoveSet"/> in a key. An add wins over a concurrent remove.</summary>
/// <remarks>
/// A handle is cheap and safe for concurrent use. Its client remembers the state, so create a handle where you need it.
/// A change that returns <see cref="WriteOutcome.Unknown"/> or is canceled stays pending. Do not repeat the change.
/// Call <see cref="FlushAsync"/> instead, or let the next change write it.
/// </remarks>
public sealed class SharedSet
{
    private readonly MergeableHandle<ObservedRemoveSet> _handle;

    /// <summary>Creates a handle. This sends no request.</summary>
    /// <param name="client">The client that reads and writes the key.</param>
    /// <param name="key">The key that stores the set.</param>
    /// <param name="actor">An ID that has never been used for this key. Omit it, except in tests.</param>
    public SharedSet(IDynamoKvClient client, string key, string? actor = null) =>
        _handle = new(client, key, actor, new(ObservedRemoveSet.Empty, ObservedRemoveSet.FromJson));

    /// <summary>
    /// How long the key lives after each change through this handle, or <see cref="Timeout.InfiniteTimeSpan"/> to
    /// remove its TTL. By default, a change keeps the key's expiration time.
    /// </summary>
    public TimeSpan? TimeToLive { get => _handle.TimeToLive; init => _handle.TimeToLive = value; }

    /// <summary>Adds an element, which can be any valid Unicode string.</summary>
    /// <exception cref="DynamoKvException">The change was discarded and never takes effect.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a set.</exception>
    public Task<WriteResponse> AddAsync(string element, CancellationToken cancellationToken = default)
    {
        ObservedRemoveSet.ValidateElement(element);
        return _handle.ChangeAsync((set, actor, _) => set.Add(actor, element), element.Length, cancellationToken);
    }

    /// <summary>Reads the set and removes an element. An add that the client has not observed survives.</summary>
    /// <remarks>Cancellation takes effect only after the read, which decides what is removed.</remarks>
    /// <exception cref="DynamoKvException">The change was discarded and never takes effect.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a set.</exception>
    public Task<WriteResponse> RemoveAsync(string element, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(element);
        return _handle.RemoveAsync(
            (set, actor, observed) => set.RemoveObserved([element], actor, observed), element.Length, cancellationToken);
    }

    /// <summary>Reads the set and removes every element. An add that the client has not observed survives.</summary>
    /// <remarks>Cancellation takes effect only after the read, which decides what is removed.</remarks>
    /// <exception cref="DynamoKvException">The change was discarded and never takes effect.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a set.</exception>
    public Task<WriteResponse> ClearAsync(CancellationToken cancellationToken = default) => _handle.RemoveAsync(
        (set, actor, observed) => set.RemoveObserved(set.Elements, actor, observed), length: 0, cancellationToken);

    /// <summary>Writes the pending changes, if there are any.</summary>
    /// <returns>Applied if no change is pending anymore. Otherwise Unknown, with the error as its cause.</returns>
    /// <exception cref="InvalidDataException">The key contains something other than a set.</exception>
    public Task<WriteResponse> FlushAsync(CancellationToken cancellationToken = default) =>
        _handle.FlushAsync(cancellationToken);

    /// <summary>Reads the elements, including the client's pending changes. A missing key is an empty set.</summary>
    /// <exception cref="DynamoKvException">The read failed.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a set.</exception>
    public async Task<IReadOnlySet<string>> GetAsync(CancellationToken cancellationToken = default) =>
        (await _handle.GetAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive)).Elements;
}
