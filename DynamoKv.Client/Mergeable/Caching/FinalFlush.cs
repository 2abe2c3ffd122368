using System.Runtime.CompilerServices;
using DynamoKv.Client.Retries;

namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Writes the pending changes of a client and of its decorators before the client is disposed.</summary>
internal sealed class FinalFlush(MergeableCache own)
{
    private const int MaxConcurrentKeys = 16;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);

    // A cache with pending changes stays alive, because its background flush refers to it.
    private readonly ConditionalWeakTable<MergeableCache, object?> _decorators = [];

    /// <summary>True once a flush has ended, whatever its result.</summary>
    public bool HasRun { get; private set; }

    /// <summary>Includes the cache of a handle that writes through the client.</summary>
    public void Include(MergeableCache? cache)
    {
        if (cache is not null && cache != own)
        {
            _decorators.TryAdd(cache, null);
        }
    }

    public CachedKey[] GetPending() => [.. own.GetPending(), .. _decorators.SelectMany(pair => pair.Key.GetPending())];

    /// <summary>
    /// Flushes until nothing is pending, only permanent errors remain, or the token is canceled. Returns the last
    /// error, if there was one.
    /// </summary>
    public async Task<DynamoKvException?> RunAsync(CancellationToken cancellationToken)
    {
        DynamoKvException? lastError = null;
        try
        {
            while (true)
            {
                var mayRecover = false;
                foreach (var entries in GetPending().Chunk(MaxConcurrentKeys))
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    var flushes = entries.Select(entry => MergeableCache.TryFlushAsync(entry, cancellationToken));
                    foreach (var response in await Task.WhenAll(flushes).ConfigureAwait(ISimulationContext.IsActive))
                    {
                        lastError = response.Cause ?? lastError;
                        mayRecover |= response.Cause is { } cause && IsTransient(cause);
                    }
                }

                if (!mayRecover)
                {
                    return lastError;
                }

                await Task.Delay(RetryDelay, own.Time, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
            }
        }
        catch (Exception) when (cancellationToken.IsCancellationRequested)
        {
            return lastError;
        }
        finally
        {
            HasRun = true;
        }
    }

    // These inner exceptions mean that the key holds another type, or that the client can no longer be used.
    private static bool IsTransient(DynamoKvException error) => RetryableErrors.IsTransient(error)
        && error.InnerException is not (InvalidDataException or ObjectDisposedException);
}
