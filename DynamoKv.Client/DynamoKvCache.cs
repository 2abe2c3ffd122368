using DynamoKv.Client.Caching;
using Microsoft.Extensions.Caching.Distributed;

namespace DynamoKv.Client;

/// <summary>A distributed cache in which a refresh never undoes a set or a removal. It is thread-safe.</summary>
/// <remarks>
/// The cache uses strict quorums, and requires R + W > N. A set or removal that throws
/// <see cref="DynamoKvException"/> may still take effect. A key that holds another program's value causes an
/// <see cref="InvalidDataException"/>. The synchronous methods block their thread.
/// </remarks>
public sealed class DynamoKvCache : IDistributedCache
{
    private readonly IDynamoKvClient _client;
    private readonly TimeProvider _time;
    private readonly CacheKeys _keys;
    private readonly long _maxWriteDelay;

    /// <param name="client">The client, which the caller disposes.</param>
    /// <param name="timeProvider">The clock for expiry. Default: the system's clock, or the simulated one.</param>
    /// <param name="options">The options, or null for the defaults.</param>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    public DynamoKvCache(IDynamoKvClient client, TimeProvider? timeProvider = null, DynamoKvCacheOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(client);
        options ??= new DynamoKvCacheOptions();
        if (options.MaxWriteDelay < TimeSpan.FromSeconds(1) || options.MaxWriteDelay > TimeSpan.FromDays(30))
        {
            throw new ArgumentException("MaxWriteDelay must be from 1 second to 30 days.", nameof(options));
        }

        _client = client;
        _time = timeProvider ?? ISimulationContext.Current?.Time ?? TimeProvider.System;
        _keys = new CacheKeys(options.KeyPrefix);
        _maxWriteDelay = CacheTime.FromDuration(options.MaxWriteDelay);
    }

    /// <inheritdoc/>
    public byte[]? Get(string key) => Block(() => GetAsync(key)).GetAwaiter().GetResult();

    /// <inheritdoc/>
    public void Set(string key, byte[] value, DistributedCacheEntryOptions options) =>
        Block(() => SetAsync(key, value, options)).GetAwaiter().GetResult();

    /// <inheritdoc/>
    public void Refresh(string key) => Block(() => RefreshAsync(key)).GetAwaiter().GetResult();

    /// <inheritdoc/>
    public void Remove(string key) => Block(() => RemoveAsync(key)).GetAwaiter().GetResult();

    /// <inheritdoc/>
    public Task<byte[]?> GetAsync(string key, CancellationToken token = default) => Start(key, token).GetAsync();

    /// <inheritdoc/>
    public Task SetAsync(
        string key, byte[] value, DistributedCacheEntryOptions options, CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        ArgumentNullException.ThrowIfNull(options);
        return Start(key, token).ReplaceAsync([.. value], CacheLifetime.Start(options, CacheTime.Now(_time)));
    }

    /// <summary>
    /// Replaces a value only if the key has one. Unlike <see cref="SetAsync"/>, this never undoes a removal that
    /// returns, whether the removal starts before, during or after this call.
    /// </summary>
    /// <param name="key">The key.</param>
    /// <param name="value">The new value.</param>
    /// <param name="options">The new lifetime, which must have an absolute or a sliding expiration.</param>
    /// <param name="token">Cancels the call, which may still take effect.</param>
    /// <returns>True if there was a value to replace. A concurrent removal still wins.</returns>
    /// <exception cref="ArgumentException">The lifetime has no expiration.</exception>
    /// <exception cref="InvalidOperationException">The stored value has no expiration.</exception>
    public Task<bool> SetIfExistsAsync(
        string key, byte[] value, DistributedCacheEntryOptions options, CancellationToken token = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        ArgumentNullException.ThrowIfNull(options);
        var now = CacheTime.Now(_time);
        var lifetime = CacheLifetime.Start(options, now);
        return lifetime.IsPermanent(now)
            ? throw new ArgumentException(
                "SetIfExistsAsync needs a lifetime that ends, because a permanent value would outlast a concurrent "
                + "removal. Specify an absolute or a sliding expiration of at most eight years.",
                nameof(options))
            : Start(key, token).ReplaceExistingAsync([.. value], lifetime);
    }

    /// <inheritdoc/>
    public Task RefreshAsync(string key, CancellationToken token = default) => Start(key, token).RefreshAsync();

    /// <inheritdoc/>
    public Task RemoveAsync(string key, CancellationToken token = default) =>
        Start(key, token).ReplaceAsync(value: null, lifetime: default);

    // Simulated time cannot advance while the test's thread is blocked.
    private static T Block<T>(Func<T> start) => ISimulationContext.IsActive
        ? throw new InvalidOperationException(
            "The synchronous methods of DynamoKvCache block, so they cannot run under Simulate. Await the "
            + "asynchronous method instead. For a session, await LoadAsync before you use it.")
        : start();

    private CacheCall Start(string key, CancellationToken cancellationToken) =>
        new(_client, _keys.GetStoredKey(key), _time, _maxWriteDelay, cancellationToken);
}
