using DynamoKv.Client.Mergeable.Caching;

namespace DynamoKv.Client.Mergeable;

/// <summary>Passes a handle's calls to the client's queue for the key.</summary>
internal sealed class MergeableHandle<TState>
    where TState : class, IMergeableState<TState>
{
    private readonly IDynamoKvClient _client;
    private readonly MergeableCache _cache;
    private readonly string _key;
    private readonly HandleKind _kind;
    private readonly Func<CachedKey> _restoreOrCreate;

    // A handle that outlives its cache entry restores the entry, and so keeps its actor.
    private KeyCallQueue<TState>? _queue;

    public MergeableHandle(IDynamoKvClient client, string key, string? actor, MergeableType<TState> type)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentException.ThrowIfNullOrEmpty(key);
        (_client, _cache, _key) = (client, MergeableCache.Of(client), key);
        _kind = new(typeof(TState), type.Options, actor is null ? null : ActorIds.Validate(actor));
        _restoreOrCreate = () => _queue ?? new KeyCallQueue<TState>(_cache, key, _kind, new(
            client, key, type, new(type.Empty, _cache.HasEvictedChosenActor ? null : actor, _cache.Time)));
    }

    public TimeSpan? TimeToLive
    {
        get;
        set => field = value is not { Ticks: <= 0 } || value == Timeout.InfiniteTimeSpan
            ? value
            : throw new ArgumentOutOfRangeException(
                nameof(value), value, "TimeToLive must be positive, or Timeout.InfiniteTimeSpan to remove the TTL.");
    }

    public async Task<TState> GetAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var call = new HandleCall<TState> { IsRead = true };
        await RunAsync(call, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);

        // The caller may delete the key next. A flush that was still running would survive that delete as a sibling.
        var flush = _queue is { HasPendingChanges: true } queue
            ? await MergeableCache.TryFlushAsync(queue, cancellationToken).ConfigureAwait(ISimulationContext.IsActive)
            : null;
        if (flush is null or { Outcome: WriteOutcome.Applied })
        {
            _cache.StartBackgroundFlush();
        }

        return call.State!;
    }

    public Task<WriteResponse> ChangeAsync(
        StateChange<TState> change, int length, CancellationToken cancellationToken) =>
        Report(WriteAsync(change, length, observation: null, cancellationToken));

    /// <summary>Makes a change that affects only what it has read. It ignores cancellation until its read.</summary>
    public Task<WriteResponse> RemoveAsync(
        StateChange<TState> change, int length, CancellationToken cancellationToken) =>
        Report(WriteAsync(change, length, HandleCall<TState>.CreateSignal(), cancellationToken));

    public async Task<WriteResponse> FlushAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var call = new HandleCall<TState>();
        await RunAsync(call, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
        return call.Response!;
    }

    private Task<WriteResponse> Report(Task<WriteResponse> change) =>
        ISimulationContext.Report(_client, "change", _key, change);

    private async Task<WriteResponse> WriteAsync(
        StateChange<TState> change, int length, TaskCompletionSource? observation, CancellationToken cancellationToken)
    {
        if (_cache.IsFull)
        {
            _cache.StartBackgroundFlush();
            throw new DynamoKvException(
                DynamoKvError.TooManyPendingChanges,
                "The change was refused, because unconfirmed changes have filled the client's cache. "
                + "Check the cluster and try again, or increase MaxCacheBytes.");
        }

        var call = new HandleCall<TState>
        {
            Change = change,
            Length = length,
            TimeToLive = TimeToLive,
            Observation = observation,
        };
        await RunAsync(call, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
        return call.Response!;
    }

    private Task RunAsync(HandleCall<TState> call, CancellationToken cancellationToken)
    {
        KeyCallQueue<TState> queue;
        bool starts;
        lock (_cache.Gate)
        {
            _queue = queue = (KeyCallQueue<TState>)_cache.GetOrAdd(_key, _kind, _restoreOrCreate);
            starts = queue.Add(call, call.Observation is null && cancellationToken.IsCancellationRequested);
        }

        return queue.WaitAsync(call, starts, cancellationToken);
    }
}
