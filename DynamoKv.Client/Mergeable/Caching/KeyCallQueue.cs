namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Runs the calls of all handles for one key in order. Calls that wait together share their requests.</summary>
/// <remarks>A canceled change stays in the queue, ahead of later calls, until a write includes it.</remarks>
internal sealed class KeyCallQueue<TState>(
    MergeableCache cache, string key, HandleKind kind, KeySynchronizer<TState> store)
    : CachedKey(key, kind)
    where TState : class, IMergeableState<TState>
{
    private const int EntryBytes = 1_536;
    private const int CallBytes = 512;
    private const int BytesPerJsonByte = 8;

    private List<HandleCall<TState>> _calls = [];
    private HashSet<HandleCall<TState>>? _awaited; // The calls in progress that have not been canceled.
    private Action? _cancelRequests;
    private ConfirmedDelete? _delete;
    private long _canceledBytes;
    private bool _isRunning;

    public override long EstimatedBytes =>
        EntryBytes + (sizeof(char) * Key.Length) + ((long)BytesPerJsonByte * store.Length) + _canceledBytes;

    public override bool IsBusy => _isRunning;

    public override bool HasPendingChanges => _canceledBytes > 0 || store.Memory.IsUnconfirmed;

    /// <summary>Queues a call while the caller holds the lock. Returns true if the caller must start the queue.</summary>
    public bool Add(HandleCall<TState> call, bool isCanceled)
    {
        call.Number = MergeableCache.NextNumber();
        _calls.Add(call);
        if (isCanceled)
        {
            MarkCanceled(call);
        }

        var starts = !_isRunning && !isCanceled;
        _isRunning |= starts;
        cache.Update(this);
        return starts;
    }

    public async Task WaitAsync(HandleCall<TState> call, bool starts, CancellationToken cancellationToken)
    {
        if (starts)
        {
            _ = RunAsync();
        }

        // A removal cannot be canceled before its read. Without a read it would miss the adds of other clients, and
        // with a read after the cancellation it would remove later adds.
        await (call.Observation?.Task ?? Task.CompletedTask).ConfigureAwait(ISimulationContext.IsActive);
        using var registration = cancellationToken.UnsafeRegister((_, token) => Cancel(call, token), null);
        await call.Completion.Task.ConfigureAwait(ISimulationContext.IsActive);
    }

    public override async Task<WriteResponse> FlushAsync(CancellationToken cancellationToken)
    {
        var call = new HandleCall<TState>();
        bool starts;
        lock (cache.Gate)
        {
            if (!HasPendingChanges && !IsBusy)
            {
                return new WriteResponse(WriteOutcome.Applied);
            }

            starts = Add(call, isCanceled: false);
        }

        await WaitAsync(call, starts, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
        return call.Response!;
    }

    public override void RecordDelete(ConfirmedDelete delete)
    {
        _delete = delete;
        if (!_isRunning)
        {
            RemoveObsoleteCalls();
            cache.Update(this);
        }
    }

    private static long Measure(HandleCall<TState> call) =>
        call is { IsCanceled: true, Change: not null } ? CallBytes + (sizeof(char) * (long)call.Length) : 0;

    private async Task RunAsync()
    {
        for (var hasMore = true; hasMore;)
        {
            using var cancellation = new CancellationTokenSource();
            var (calls, pending) = StartGroup(cancellation);
            await (calls switch
            {
                [] => Task.CompletedTask,
                [{ IsRead: true }, ..] => store.ReadAsync(calls, pending, cancellation.Token),
                _ => store.WriteAsync(calls, cancellation.Token),
            }).ConfigureAwait(ISimulationContext.IsActive);
            hasMore = FinishGroup(calls);
            foreach (var call in calls)
            {
                _ = call.Error is { } error
                    ? call.Completion.TrySetException(error)
                    : call.Completion.TrySetResult();
                call.Observation?.TrySetResult();
            }

            if (calls.Exists(call => call is { Change: not null, Response.Outcome: WriteOutcome.Applied }))
            {
                cache.StartBackgroundFlush();
            }
        }
    }

    // A read never overtakes a change. A change may overtake a waiting read, which has not returned anything yet.
    private (List<HandleCall<TState>> Calls, List<HandleCall<TState>> Pending) StartGroup(CancellationTokenSource source)
    {
        lock (cache.Gate)
        {
            RemoveObsoleteCalls();
            List<HandleCall<TState>> beforeWrite = [.. _calls.TakeWhile(call => call.IsRead || call.IsCanceled)];
            var calls = beforeWrite.FindAll(call => call.IsRead);
            if (calls.Count == 0 && beforeWrite.Count < _calls.Count)
            {
                calls = _calls.FindAll(call => !call.IsRead);
            }

            _awaited = [.. calls.Where(call => !call.IsCanceled)];
            _cancelRequests = source.Cancel;
            return (calls, beforeWrite.FindAll(call => !call.IsRead));
        }
    }

    // Returns true if callers are still waiting. Leaves only the calls that need their result in the list.
    private bool FinishGroup(List<HandleCall<TState>> calls)
    {
        lock (cache.Gate)
        {
            foreach (var call in calls)
            {
                if (call.Error is OperationCanceledException)
                {
                    MarkCanceled(call);
                }

                call.IsFinished = !call.IsCanceled || call.Response is not null || call.IsInvalid;
            }

            calls.RemoveAll(call => !_awaited!.Contains(call));
            (_awaited, _cancelRequests) = (null, null);
            RemoveObsoleteCalls();
            _isRunning = _calls.Exists(call => !call.IsCanceled);
            cache.Update(this);
            return _isRunning;
        }
    }

    private void RemoveObsoleteCalls()
    {
        store.RecordDelete(_delete);
        _calls = _calls.FindAll(call =>
            call is not ({ IsFinished: true } or { IsCanceled: true, Change: null }) && !store.IsDiscarded(call));
        (_delete, _canceledBytes) = (null, _calls.Sum(Measure));
    }

    private void MarkCanceled(HandleCall<TState> call)
    {
        if (!call.IsCanceled)
        {
            call.ObservedAtCancellation = store.Memory.State;
            _canceledBytes += Measure(call);
        }
    }

    private void Cancel(HandleCall<TState> call, CancellationToken token)
    {
        Action? cancelRequests = null;
        lock (cache.Gate)
        {
            if (call is { IsFinished: true, IsCanceled: false })
            {
                return;
            }

            if (!call.IsCanceled)
            {
                MarkCanceled(call);
                cache.Update(this);
                cancelRequests = _awaited?.Remove(call) == true && _awaited.Count == 0 ? _cancelRequests : null;
            }
        }

        try
        {
            cancelRequests?.Invoke();
        }
        catch (ObjectDisposedException)
        {
            // The requests have just finished.
        }

        call.Completion.TrySetCanceled(token);
    }
}
