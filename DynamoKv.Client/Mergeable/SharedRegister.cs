using System.Text.Json;

namespace DynamoKv.Client.Mergeable;

/// <summary>A handle to a <see cref="LastWriteWinsRegister{T}"/> in a key. The latest write wins.</summary>
/// <remarks>
/// A handle is cheap and safe for concurrent use. Its client remembers the state, so create a handle where you need it.
/// A change that returns <see cref="WriteOutcome.Unknown"/> or is canceled stays pending. Do not repeat the change.
/// Call <see cref="FlushAsync"/> instead, or let the next change write it.
/// </remarks>
/// <typeparam name="T">The type of the value, which is stored as JSON.</typeparam>
public sealed class SharedRegister<T>
{
    private readonly LastWriteWinsRegister<T> _empty;
    private readonly MergeableHandle<LastWriteWinsRegister<T>> _handle;
    private readonly TimeProvider _timeProvider;

    /// <summary>Creates a handle. This sends no request.</summary>
    /// <param name="client">The client that reads and writes the key.</param>
    /// <param name="key">The key that stores the register.</param>
    /// <param name="actor">An ID that has never been used for this key. Omit it, except in tests.</param>
    /// <param name="timeProvider">The clock for timestamps. Default: the system clock.</param>
    /// <param name="serializerOptions">The options for the value's JSON. Default: the client's options.</param>
    public SharedRegister(
        IDynamoKvClient client,
        string key,
        string? actor = null,
        TimeProvider? timeProvider = null,
        JsonSerializerOptions? serializerOptions = null)
    {
        ArgumentNullException.ThrowIfNull(client);
        serializerOptions ??= client.SerializerOptions;
        _empty = new(serializerOptions);
        _handle = new(client, key, actor, new(
            _empty, (json, _) => LastWriteWinsRegister<T>.FromJson(json, serializerOptions), serializerOptions));
        _timeProvider = timeProvider ?? ISimulationContext.Current?.Time ?? TimeProvider.System;
    }

    /// <summary>
    /// How long the key lives after each change through this handle, or <see cref="Timeout.InfiniteTimeSpan"/> to
    /// remove its TTL. By default, a change keeps the key's expiration time.
    /// </summary>
    public TimeSpan? TimeToLive { get => _handle.TimeToLive; init => _handle.TimeToLive = value; }

    /// <summary>Writes a value that supersedes every value that the client has observed.</summary>
    /// <exception cref="DynamoKvException">The change was discarded and never takes effect.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a register.</exception>
    /// <exception cref="JsonException">Part of the value would be lost. Nothing was written.</exception>
    public Task<WriteResponse> SetAsync(T value, CancellationToken cancellationToken = default)
    {
        // Serialize now, because the caller may change the object while the write is waiting or pending.
        var written = _empty.Set("unassigned", value, _timeProvider.GetUtcNow());
        return _handle.ChangeAsync(written.ApplyTo, written.ToJson().Length, cancellationToken);
    }

    /// <summary>Writes the pending changes, if there are any.</summary>
    /// <returns>Applied if no change is pending anymore. Otherwise Unknown, with the error as its cause.</returns>
    /// <exception cref="InvalidDataException">The key contains something other than a register.</exception>
    public Task<WriteResponse> FlushAsync(CancellationToken cancellationToken = default) =>
        _handle.FlushAsync(cancellationToken);

    /// <summary>Reads the value, including pending changes. A missing key has the type's default value.</summary>
    /// <exception cref="DynamoKvException">The read failed.</exception>
    /// <exception cref="InvalidDataException">The key contains something other than a register.</exception>
    public async Task<T?> GetAsync(CancellationToken cancellationToken = default) =>
        (await _handle.GetAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive)).Value;
}
