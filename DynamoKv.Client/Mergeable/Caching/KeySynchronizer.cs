namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Sends the requests for a group of calls, and gives each call its result. Runs one group at a time.</summary>
/// <remarks>A change is applied once, and each attempt writes the whole state, so retries are idempotent.</remarks>
internal sealed class KeySynchronizer<TState>(
    IDynamoKvClient client, string key, MergeableType<TState> type, ActorMemory<TState> memory)
    where TState : class, IMergeableState<TState>
{
    // The server's limit, which is not configurable.
    private const int MaxValueBytes = 1 << 20;

    private TimeSpan? _unconfirmedTimeToLive;
    private long _lastWritten; // The number of the last change that may have been stored.
    private long _lastDelete;

    public ActorMemory<TState> Memory => memory;

    /// <summary>The size of the remembered state as JSON.</summary>
    public int Length { get; private set; }

    /// <summary>Forgets the state, unless a change that started after the delete may have stored it again.</summary>
    public void RecordDelete(ConfirmedDelete? delete)
    {
        if (delete is not null && delete.Number > _lastDelete)
        {
            _lastDelete = delete.Number;
            if (_lastWritten < delete.Number)
            {
                memory.RecordDelete(delete);
            }
        }
    }

    /// <summary>Returns true if the call was canceled, and a later delete has discarded it.</summary>
    public bool IsDiscarded(HandleCall<TState> call) => call.IsCanceled && call.Number < _lastDelete;

    public async Task ReadAsync(
        List<HandleCall<TState>> reads, List<HandleCall<TState>> pending, CancellationToken cancellationToken)
    {
        try
        {
            var read = await client.GetAsync(key, options: null, cancellationToken)
                .ConfigureAwait(ISimulationContext.IsActive);
            RecordDelete(read.LastDelete);
            Observe(read.Resolve(MergeSiblings), read.Context);
            Length = memory.State.ToJson().Length;
            var state = Apply(pending);
            reads.ForEach(call => call.State = state);
        }
        catch (Exception error)
        {
            reads.ForEach(call => call.Error = error);
        }
    }

    /// <summary>Writes changes together. A change that may have been stored gets a response.</summary>
    public async Task WriteAsync(List<HandleCall<TState>> calls, CancellationToken cancellationToken)
    {
        var changes = calls.FindAll(call => call.Change is not null);
        calls.ForEach(call => call.Error = null);
        var (response, error) = changes.Count == 0 && !memory.IsUnconfirmed
            ? (new WriteResponse(WriteOutcome.Applied), null)
            : await TryWriteAsync(changes, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
        var flushes = calls.FindAll(call => call.Change is null);
        if (error is DynamoKvException { Error: DynamoKvError.InvalidRequest } && changes.Count > 1)
        {
            // One oversized change must not fail the others.
            await WriteAsync(changes[..(changes.Count / 2)], cancellationToken)
                .ConfigureAwait(ISimulationContext.IsActive);
            var blocking = changes[..(changes.Count / 2)].Find(call => call.Response is null && !call.IsInvalid);
            var rest = changes[(changes.Count / 2)..];
            rest.ForEach(call => call.Error = blocking?.Error);
            await (blocking is null ? WriteAsync(rest, cancellationToken) : Task.CompletedTask)
                .ConfigureAwait(ISimulationContext.IsActive);
        }
        else
        {
            changes.ForEach(call => (call.Response, call.Error) = (response, call.Error ?? error));
        }

        // If this write failed, an earlier one may still have stored the pending changes.
        error ??= changes.Find(call => call is { IsCanceled: true, Error: not null })?.Error;
        flushes.ForEach(call =>
            (call.Response, call.Error) = error is DynamoKvException cause ? (Unknown(cause), null) : (response, error));
    }

    private static WriteResponse Unknown(DynamoKvException? cause) => new(WriteOutcome.Unknown) { Cause = cause };

    private async Task<(WriteResponse?, Exception?)> TryWriteAsync(
        List<HandleCall<TState>> changes, CancellationToken cancellationToken)
    {
        // A change without a TTL keeps that of the changes before it, even if they are not stored yet.
        var timeToLive = changes.FindLast(change => change.TimeToLive is not null)?.TimeToLive
            ?? (memory.IsUnconfirmed ? _unconfirmedTimeToLive : null);
        var write = new Write(changes, changes.LastOrDefault()?.Number ?? _lastWritten, timeToLive);
        var options = new UpdateOptions
        {
            IsIdempotent = true,
            Write = timeToLive > TimeSpan.Zero ? new WriteOptions { TimeToLive = timeToLive } : null,
            KeepTimeToLive = timeToLive is null,
            OnRead = read => write.Read = read,
            HandleCache = MergeableCache.Of(client),
        };
        try
        {
            var response = await client
                .UpdateAsync(key, stored => Propose(write, stored), MergeSiblings, options, cancellationToken)
                .ConfigureAwait(ISimulationContext.IsActive);
            KeepProposal(write);
            if (response.Outcome == WriteOutcome.Applied)
            {
                memory.RecordConfirmed(response);
            }

            return (response, null);
        }
        catch (Exception error) when (write.IsAbandoned)
        {
            var cause = new DynamoKvException(DynamoKvError.UnexpectedResponse, error.Message, error);
            return (changes.TrueForAll(IsDiscarded) ? new WriteResponse(WriteOutcome.Applied) : Unknown(cause), null);
        }
        catch (Exception error) when (write.Proposed is null || error is DynamoKvException)
        {
            return (null, error); // No attempt stored the proposed state.
        }
        catch (Exception error)
        {
            KeepProposal(write);
            return (
                Unknown(new DynamoKvException(DynamoKvError.UnexpectedResponse, error.Message, error)),
                error is InvalidDataException ? null : error);
        }
    }

    private BinaryData Propose(Write write, BinaryData? stored)
    {
        if (write.Read?.LastDelete is { } delete && delete.Number > _lastDelete)
        {
            HandleDelete(write, delete);
        }

        Observe(stored, write.Read?.Context, write.Proposed);
        RequireUniqueActor();
        Length = Math.Max(Length, stored?.Length ?? 0);
        var state = write.Proposed?.Merge(memory.State) ?? Apply(write.Changes);
        var json = state.ToJson();
        if (write.Proposed is null)
        {
            RequireValidSize(state, json);
        }

        (write.Proposed, Length) = (state, Math.Max(json.Length, stored?.Length ?? 0));
        write.Changes.ForEach(call => call.Observation?.TrySetResult());
        return json;
    }

    // A first attempt continues from the empty state. A retry would write the deleted state again, so it stops.
    private void HandleDelete(Write write, ConfirmedDelete delete)
    {
        if (write.Proposed is null)
        {
            RecordDelete(delete);
            write.IsAbandoned = !memory.IsUnconfirmed && write.Changes.TrueForAll(IsDiscarded);
        }
        else if (write.LastChange < delete.Number)
        {
            KeepProposal(write);
            RecordDelete(delete);
            write.IsAbandoned = true;
        }

        if (write.IsAbandoned)
        {
            throw new OperationCanceledException($"The write stopped, because the client deleted the key '{key}'.");
        }
    }

    private void KeepProposal(Write write)
    {
        memory.RecordUnconfirmed(write.Proposed ?? memory.State);
        (_unconfirmedTimeToLive, _lastWritten) = (write.TimeToLive, write.LastChange);
    }

    private TState Apply(List<HandleCall<TState>> changes) => changes
        .Where(change => !IsDiscarded(change))
        .Aggregate(memory.State, (state, change) => change.ApplyTo(state, memory.Actor));

    private void Observe(BinaryData? stored, KeyContext? context, TState? sent = null) =>
        memory.Observe(stored is null ? null : Parse(stored), ObservedVersions.Decode(context), sent);

    private void RequireUniqueActor()
    {
        if (memory.IsActorReused)
        {
            throw new InvalidOperationException(
                $"Cannot change the key '{key}', because another writer has used the actor ID '{memory.Actor}'. "
                + "Writers that reuse an ID lose each other's changes. Omit the ID, so that the client chooses one.");
        }
    }

    // If the server's refusal were lost, the oversized state would stay pending and block every later change.
    private void RequireValidSize(TState state, BinaryData json)
    {
        if (json.Length > MaxValueBytes)
        {
            var advice = state.ActorBytes > json.Length / 2
                ? "Most of the value is the entries of past writers (actors), which cannot be removed. "
                    + "Continue in a new key, or use one key per period, such as a month."
                : "Remove data, or split it between keys.";
            throw new DynamoKvException(DynamoKvError.InvalidRequest, string.Create(
                CultureInfo.InvariantCulture,
                $"Cannot change the key '{key}', because its value would be {json.Length:N0} bytes long. "
                + $"The limit is {MaxValueBytes:N0} bytes (1 MiB). {advice}"));
        }
    }

    private BinaryData MergeSiblings(IReadOnlyList<BinaryData> siblings) =>
        siblings.Select(Parse).Aggregate((left, right) => left.Merge(right)).ToJson();

    private TState Parse(BinaryData stored)
    {
        // Unless another writer has changed the key, it holds the state that this client last read or wrote.
        if (stored.ToMemory().Span.SequenceEqual(memory.State.ToJson().ToMemory().Span))
        {
            return memory.State;
        }

        try
        {
            return type.Parse(stored, memory.State);
        }
        catch (InvalidDataException error)
        {
            throw new InvalidDataException(
                $"Cannot use the key '{key}'. {error.Message} Use another key, or delete this one.", error);
        }
    }

    /// <summary>What the attempts of one write share.</summary>
    private sealed record Write(List<HandleCall<TState>> Changes, long LastChange, TimeSpan? TimeToLive)
    {
        public GetResult? Read { get; set; }

        public TState? Proposed { get; set; }

        public bool IsAbandoned { get; set; }
    }
}
