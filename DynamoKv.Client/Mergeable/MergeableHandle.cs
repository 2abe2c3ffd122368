namespace DynamoKv.Client.Mergeable;

/// <summary>Keeps one actor's copy of a mergeable state, and synchronizes it with a key.</summary>
/// <remarks>
/// A change is applied to the copy once, and each attempt writes the whole state, so retries are idempotent. The copy
/// includes every change that may have been stored, so a stale read never makes the actor reuse a number.
/// </remarks>
internal sealed class MergeableHandle<TState>
    where TState : class, IMergeableState<TState>
{
    private static readonly UpdateOptions Idempotent = new() { IsIdempotent = true };

    private readonly IDynamoKvClient _client;
    private readonly string _key;
    private readonly Func<BinaryData, TState> _parse;
    private readonly SerialTaskChain _calls = new();

    // Changes that were canceled before their read. They wait for the next read, because a remove needs to observe.
    private readonly Queue<Func<TState, TState>> _deferred = new();
    private TState _state;
    private bool _hasUnconfirmedChanges;

    public MergeableHandle(IDynamoKvClient client, string key, TState empty, Func<BinaryData, TState> parse)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentException.ThrowIfNullOrEmpty(key);
        (_client, _key, _state, _parse) = (client, key, empty, parse);
    }

    public Task<TState> GetAsync(CancellationToken cancellationToken) =>
        _calls.RunAsync(() => ReadAsync(cancellationToken), whenSkipped: null, cancellationToken);

    public Task<WriteResponse> ChangeAsync(Func<TState, TState> change, CancellationToken cancellationToken) =>
        _calls.RunAsync(
            () => WriteAsync(change, cancellationToken), () => _deferred.Enqueue(change), cancellationToken);

    public Task<WriteResponse> FlushAsync(CancellationToken cancellationToken) =>
        _calls.RunAsync(() => WritePendingAsync(cancellationToken), whenSkipped: null, cancellationToken);

    private async Task<TState> ReadAsync(CancellationToken cancellationToken)
    {
        var read = await _client.GetAsync(_key, options: null, cancellationToken);
        Observe(read.Resolve(MergeSiblings));
        return _state;
    }

    private async Task<WriteResponse> WritePendingAsync(CancellationToken cancellationToken)
    {
        if (!_hasUnconfirmedChanges && _deferred.Count == 0)
        {
            return new WriteResponse(WriteOutcome.Applied);
        }

        try
        {
            return await WriteAsync(change: null, cancellationToken);
        }
        catch (DynamoKvException error)
        {
            // This write failed, but an earlier one may have stored the pending changes.
            return new WriteResponse(WriteOutcome.Unknown) { Cause = error };
        }
    }

    private async Task<WriteResponse> WriteAsync(Func<TState, TState>? change, CancellationToken cancellationToken)
    {
        TState? proposed = null;
        try
        {
            var response = await _client.UpdateAsync(_key, Propose, MergeSiblings, Idempotent, cancellationToken);
            _hasUnconfirmedChanges = response.Outcome != WriteOutcome.Applied;
            _state = proposed is null ? _state : _state.Merge(proposed);
            return response;
        }
        catch (OperationCanceledException) when (proposed is null && change is not null)
        {
            _deferred.Enqueue(change);
            throw;
        }
        catch (Exception error) when (proposed is not null && error is not DynamoKvException)
        {
            // Only DynamoKvException guarantees that no attempt stored the proposed state.
            _hasUnconfirmedChanges = true;
            _state = _state.Merge(proposed);
            if (error is not InvalidDataException)
            {
                throw;
            }

            var cause = new DynamoKvException(DynamoKvError.UnexpectedResponse, error.Message, error);
            return new WriteResponse(WriteOutcome.Unknown) { Cause = cause };
        }

        BinaryData Propose(BinaryData? stored)
        {
            Observe(stored);
            proposed = proposed?.Merge(_state) ?? change?.Invoke(_state) ?? _state;
            return proposed.ToJson();
        }
    }

    private void Observe(BinaryData? stored)
    {
        _state = stored is null ? _state : _state.Merge(Parse(stored));
        while (_deferred.TryDequeue(out var change))
        {
            _state = change(_state);
            _hasUnconfirmedChanges = true;
        }
    }

    private BinaryData MergeSiblings(IReadOnlyList<BinaryData> siblings) =>
        siblings.Select(Parse).Aggregate((left, right) => left.Merge(right)).ToJson();

    private TState Parse(BinaryData stored)
    {
        try
        {
            return _parse(stored);
        }
        catch (InvalidDataException error)
        {
            throw new InvalidDataException(
                $"Cannot use the key '{_key}'. {error.Message} Use another key, or delete this one.", error);
        }
    }
}
