namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Everything that one actor has read or may have written since the key was last deleted.</summary>
/// <remarks>The actor and its state are only ever replaced together, so a stale read never reuses a number.</remarks>
internal sealed class ActorMemory<TState>(TState empty, string? chosenActor, TimeProvider time)
    where TState : class, IMergeableState<TState>
{
    // A reaped tombstone leaves no trace, so a key that was last seen this long ago is assumed to be deleted.
    private static readonly TimeSpan MaxStaleness = TimeSpan.FromMinutes(10);

    private volatile TState? _state;
    private string? _actor;
    private ObservedVersions _versions = ObservedVersions.None;
    private ConfirmedDelete? _delete;
    private long _lastSeen;
    private bool _hasWritten;

    public TState State => _state ?? empty;

    public string Actor => _actor ??= chosenActor ?? ActorIds.Create();

    /// <summary>True if the state has changes that no write quorum has confirmed.</summary>
    public bool IsUnconfirmed { get; private set; }

    /// <summary>True if another writer has used the actor's ID.</summary>
    public bool IsActorReused { get; private set; }

    /// <summary>Merges the result of a read into the state.</summary>
    /// <param name="stored">The stored state, or null if the key does not exist.</param>
    /// <param name="versions">The versions that the read saw, if they are known.</param>
    /// <param name="sent">The state that an earlier attempt of the current write sent, if any.</param>
    public void Observe(TState? stored, ObservedVersions? versions, TState? sent)
    {
        if (versions is { IsEmpty: false } && _delete?.Versions?.Dominates(versions) == true
            && _delete.Age <= MaxStaleness)
        {
            stored = null; // A replica that missed this client's delete returned the deleted value.
        }

        // A state without any history, such as a set that was only cleared, has nothing to forget.
        if (!State.SharesHistoryWith(State) || stored?.SharesHistoryWith(State) == true)
        {
            _lastSeen = time.GetTimestamp();
        }
        else if (sent is null && !IsUnconfirmed && IsCurrent(versions))
        {
            Reset();
        }

        _versions = _versions.Including(versions);
        if (stored is not null)
        {
            IsActorReused |= stored.IsAheadOf(sent ?? State, Actor);
            _state = State.Merge(stored);
        }
    }

    /// <summary>Keeps a state that may have been stored.</summary>
    public void RecordUnconfirmed(TState written) =>
        (_state, IsUnconfirmed, _hasWritten) = (State.Merge(written), true, true);

    public void RecordConfirmed(WriteResponse response) =>
        (IsUnconfirmed, _versions, _lastSeen) = (false, _versions.Including(response), time.GetTimestamp());

    public void RecordDelete(ConfirmedDelete delete)
    {
        Reset();
        _delete = delete;
    }

    // Without versions, the read is trusted unless that would replace an actor that the application chose.
    private bool IsCurrent(ObservedVersions? versions) =>
        (versions?.Dominates(_versions) ?? chosenActor is null) || time.GetElapsedTime(_lastSeen) > MaxStaleness;

    private void Reset()
    {
        _actor = _hasWritten || IsActorReused ? ActorIds.Create() : _actor;
        (_state, _versions, _lastSeen) = (null, ObservedVersions.None, time.GetTimestamp());
        IsUnconfirmed = IsActorReused = _hasWritten = false;
    }
}
