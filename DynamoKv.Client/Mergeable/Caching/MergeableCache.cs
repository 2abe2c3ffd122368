using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Holds a client's actors, and evicts the least recently used ones that have no pending changes.</summary>
internal sealed class MergeableCache(long maxBytes, TimeProvider time)
{
    public const long DefaultMaxBytes = 64 << 20;

    private static readonly TimeSpan MinFlushDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxFlushDelay = TimeSpan.FromSeconds(5);
    private static readonly ConditionalWeakTable<IDynamoKvClient, MergeableCache> OtherClients = [];

    // A decorator's cache compares the numbers of its calls with those of the inner client's deletes.
    private static long _lastNumber;

    private readonly Dictionary<string, Dictionary<HandleKind, CachedKey>> _entries = [];
    private readonly LinkedList<CachedKey> _idle = [];
    private readonly LinkedList<CachedKey> _pending = [];
    private readonly RecentDeletes _deletes = new(time);
    private long _bytes;
    private long _pendingBytes;
    private bool _isFlushing;
    private bool _isFlushScheduled;

    /// <summary>Guards the cache and its entries. No request or application code runs while it is held.</summary>
    public Lock Gate { get; } = new();

    public TimeProvider Time => time;

    public int KeyCount => _entries.Count;

    /// <summary>True if pending changes, which cannot be evicted, have reached the limit.</summary>
    public bool IsFull => Volatile.Read(ref _pendingBytes) >= maxBytes;

    /// <summary>
    /// True once an actor that the application named has been evicted. New entries then get random actors, because
    /// continuing that actor from a stale read would lose changes, and a list of the evicted keys would be unbounded.
    /// </summary>
    public bool HasEvictedChosenActor { get; private set; }

    public static MergeableCache Of(IDynamoKvClient client) => (client as DynamoKvClient)?.Cache
        ?? OtherClients.GetValue(
            client, static _ => new(DefaultMaxBytes, ISimulationContext.Current?.Time ?? TimeProvider.System));

    public static long NextNumber() => Interlocked.Increment(ref _lastNumber);

    /// <summary>Returns an entry, and adds it if it is missing. Call <see cref="Update"/> before releasing the lock.</summary>
    public CachedKey GetOrAdd(string key, HandleKind kind, Func<CachedKey> create)
    {
        var kinds = CollectionsMarshal.GetValueRefOrAddDefault(_entries, key, out _) ??= [];
        return CollectionsMarshal.GetValueRefOrAddDefault(kinds, kind, out _) ??= create();
    }

    /// <summary>Counts an entry again after it has changed, and evicts entries that no longer fit.</summary>
    public void Update(CachedKey entry)
    {
        Unlink(entry);
        _bytes += entry.CountedBytes = entry.EstimatedBytes;
        if (entry.HasPendingChanges)
        {
            _pendingBytes += entry.CountedBytes;
            _pending.AddLast(entry.Node);
            if (!_isFlushScheduled)
            {
                _isFlushScheduled = true;
                _ = FlushWhilePendingAsync();
            }
        }
        else if (!entry.IsBusy)
        {
            _idle.AddLast(entry.Node);
        }

        while (_bytes > maxBytes && _idle.First?.Value is { } oldest)
        {
            Unlink(oldest);
            HasEvictedChosenActor |= oldest.Kind.Actor is not null;
            if (_entries[oldest.Key] is var kinds && kinds.Remove(oldest.Kind) && kinds.Count == 0)
            {
                _entries.Remove(oldest.Key);
            }
        }
    }

    /// <summary>Reports the result of a delete, with the number that it took when it started.</summary>
    public void RecordDelete(long number, KeyContext context, WriteResponse? response)
    {
        if (response?.Outcome is not (WriteOutcome.Applied or WriteOutcome.NotFound))
        {
            return;
        }

        lock (Gate)
        {
            var deleted = context.Token is null || response.Context is null ? response.Context : context;
            var delete = _deletes.Add(context.Key, number, deleted);
            foreach (var entry in _entries.GetValueOrDefault(context.Key)?.Values.ToArray() ?? [])
            {
                if (entry.CountedBytes > 0) // Updating one entry can evict another.
                {
                    entry.RecordDelete(delete);
                }
            }
        }
    }

    public ConfirmedDelete? FindDelete(string key)
    {
        lock (Gate)
        {
            return _deletes.Find(key);
        }
    }

    public CachedKey[] GetPending()
    {
        lock (Gate)
        {
            return [.. _pending];
        }
    }

    /// <summary>Writes the pending changes of every key. Returns the first unknown outcome, if there is one.</summary>
    public async Task<WriteResponse> FlushAsync(CancellationToken cancellationToken)
    {
        WriteResponse? unknown = null;
        foreach (var entry in GetPending())
        {
            var response = await TryFlushAsync(entry, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
            unknown ??= response.Outcome == WriteOutcome.Applied ? null : response;
        }

        return unknown ?? new WriteResponse(WriteOutcome.Applied);
    }

    /// <summary>
    /// Writes pending changes, one key at a time, until a write fails. A caller that has just reached the cluster uses
    /// this method to skip the backoff.
    /// </summary>
    public void StartBackgroundFlush()
    {
        if (TakeNextToFlush(isContinuing: false) is { } first)
        {
            _ = FlushUntilFailureAsync(first);
        }
    }

    /// <summary>Flushes one key, and reports an error as an unknown outcome.</summary>
    public static async Task<WriteResponse> TryFlushAsync(CachedKey entry, CancellationToken cancellationToken)
    {
        try
        {
            return await entry.FlushAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            var cause = new DynamoKvException(DynamoKvError.UnexpectedResponse, error.Message, error);
            return new WriteResponse(WriteOutcome.Unknown) { Cause = cause };
        }
    }

    // A change that an idle client held back could undo what other clients do much later.
    private async Task FlushWhilePendingAsync()
    {
        for (var delay = MinFlushDelay; ; delay = 2 * delay < MaxFlushDelay ? 2 * delay : MaxFlushDelay)
        {
            // The caller holds the lock, so this method must yield even if the delay is already over.
            await Task.Delay(delay, time)
                .ConfigureAwait(ConfigureAwaitOptions.ForceYielding | ISimulationContext.AwaitOptions);
            var failure = TakeNextToFlush(isContinuing: false) is { } first
                ? await FlushUntilFailureAsync(first).ConfigureAwait(ISimulationContext.IsActive)
                : null;
            lock (Gate)
            {
                if (_pending.Count == 0 || failure?.InnerException is ObjectDisposedException)
                {
                    _isFlushScheduled = false;
                    return;
                }
            }
        }
    }

    private async Task<DynamoKvException?> FlushUntilFailureAsync(CachedKey first)
    {
        for (var entry = first; entry is not null; entry = TakeNextToFlush(isContinuing: true))
        {
            var response = await TryFlushAsync(entry, CancellationToken.None)
                .ConfigureAwait(ISimulationContext.IsActive);
            if (response.Outcome != WriteOutcome.Applied)
            {
                Volatile.Write(ref _isFlushing, false);
                return response.Cause;
            }
        }

        return null;
    }

    private CachedKey? TakeNextToFlush(bool isContinuing)
    {
        lock (Gate)
        {
            if (_isFlushing && !isContinuing)
            {
                return null;
            }

            _isFlushing = _pending.Count > 0;
            return _pending.First?.Value;
        }
    }

    private void Unlink(CachedKey entry)
    {
        _bytes -= entry.CountedBytes;
        _pendingBytes -= entry.Node.List == _pending ? entry.CountedBytes : 0;
        entry.CountedBytes = 0;
        entry.Node.List?.Remove(entry.Node);
    }
}
