namespace DynamoKv.Client.Mergeable;

/// <summary>A handle to a <see cref="PnCounter"/> in a key. Each change counts once, even if it is retried.</summary>
/// <remarks>
/// A handle is cheap and safe for concurrent use. Its client remembers the state, so create a handle where you need it.
/// A change that returns <see cref="WriteOutcome.Unknown"/> or is canceled stays pending. Do not repeat the change.
/// Call <see cref="FlushAsync"/> instead, or let the next change write it.
/// </remarks>
public sealed class SharedCounter
{
    private readonly MergeableHandle<PnCounter> _handle;

    /// <summary>Creates a handle. This sends no request.</summary>
    /// <param name="client">The client that reads and writes the key.</param>
    /// <param name="key">The key that stores the counter.</param>
    /// <param name="actor">An ID that has never been used for this key. Omit it, except in tests.</param>
    public SharedCounter(IDynamoKvClient client, string key, string? actor = null) =>
        _handle = new(client, key, actor, new(PnCounter.Empty, (json, _) => PnCounter.FromJson(json)));

    /// <summary>
    /// How long the key lives after each change through this handle, or <see cref="Timeout.InfiniteTimeSpan"/> to
    /// remove its TTL. By default, a change keeps the key's expiration time.
    /// </summary>
    public TimeSpan? TimeToLive { get => _handle.TimeToLive; init => _handle.TimeToLive = value; }

    /// <summary>Adds an amount, which may be negative.</summary>
    /// <exception cref="DynamoKvException">The change was discarded and never takes effect.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a counter.</exception>
    /// <exception cref="OverflowException">The value or the client's total would not fit in 64 bits.</exception>
    public Task<WriteResponse> AddAsync(long delta, CancellationToken cancellationToken = default) =>
        _handle.ChangeAsync((counter, actor, _) => counter.Add(actor, delta), length: 0, cancellationToken);

    /// <summary>Writes the pending changes, if there are any.</summary>
    /// <returns>Applied if no change is pending anymore. Otherwise Unknown, with the error as its cause.</returns>
    /// <exception cref="InvalidDataException">The key contains something other than a counter.</exception>
    public Task<WriteResponse> FlushAsync(CancellationToken cancellationToken = default) =>
        _handle.FlushAsync(cancellationToken);

    /// <summary>Reads the value, including the client's pending changes. A missing key has the value 0.</summary>
    /// <exception cref="DynamoKvException">The read failed.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a counter.</exception>
    /// <exception cref="OverflowException">Concurrent changes moved the value out of the 64-bit range.</exception>
    public async Task<long> GetAsync(CancellationToken cancellationToken = default) =>
        (await _handle.GetAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive)).Value;
}
