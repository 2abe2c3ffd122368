namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>
/// Collects the moves that peers report, and decides whether this node's data folder was left behind (docs/adr/0068).
/// Thread-safe.
/// </summary>
internal sealed class MoveTracker
{
    private readonly Lock _gate = new();
    private readonly TaskCompletionSource<MoveRecord> _leftBehind =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private volatile MoveHistory? _history;
    private string _address = "";
    private bool _isMoveAllowed;

    /// <summary>Null until the store is open. Each change creates a new instance.</summary>
    public MoveHistory? History => _history;

    /// <summary>Completes with the move that left this node's folder behind.</summary>
    public Task<MoveRecord> LeftBehind => _leftBehind.Task;

    /// <summary>The result of <see cref="LeftBehind"/>, or null while this node holds its place.</summary>
    public MoveRecord? LaterMove => LeftBehind.IsCompletedSuccessfully ? LeftBehind.Result : null;

    /// <summary>Starts from the stored history. A store that is reopened may lag behind, so it is ignored.</summary>
    /// <param name="isMoveAllowed">Whether the operator specified --moved.</param>
    public void Start(MoveHistory stored, string address, bool isMoveAllowed)
    {
        lock (_gate)
        {
            (_address, _isMoveAllowed) = (address, isMoveAllowed);
            _history ??= Resolve(stored);
        }
    }

    /// <summary>Merges a peer's history. Returns true if that changed the record of this node's own folder.</summary>
    public bool Merge(MoveHistory? theirs)
    {
        lock (_gate)
        {
            if (_history is not { } before || theirs is null)
            {
                return false;
            }

            var after = _history = Resolve(before.Merge(theirs));
            return after.Own != before.Own;
        }
    }

    /// <summary>Returns the move that left a peer's folder behind. A peer of wire version 4 has no history.</summary>
    public MoveRecord? FindLaterMove(MoveHistory? theirs) =>
        theirs is null ? null : _history?.FindLaterMove(theirs.Own);

    private MoveHistory Resolve(MoveHistory history)
    {
        if (LaterMove is not null || history.FindLaterMove(history.Own) is not { } later)
        {
            return history;
        }

        // An earlier snapshot at the member's current address is a restore.
        if (later.Address == _address)
        {
            return history with { Own = later };
        }

        if (_isMoveAllowed)
        {
            return history with { Own = later.MoveTo(_address) };
        }

        _leftBehind.TrySetResult(later);
        return history;
    }
}
