// The phases of a node's recovery from a disk rollback, and what each phase allows.
namespace DynamoKv.Engine.Node.Rollback;

/// <summary>The steps of a node's recovery from an old copy of its disk.</summary>
internal enum RecoveryPhase
{
    /// <summary>No rollback is known, or its audit has ended.</summary>
    Normal,

    /// <summary>Operations that may have read the old data are ending. Every key is withheld.</summary>
    Draining,

    /// <summary>The audit is visiting the stored keys. Every key is withheld.</summary>
    Scanning,

    /// <summary>The audit has visited every key. Only the undecided keys are withheld.</summary>
    Waiting,
}

/// <summary>Tells a node's roles which stored data they may use after a disk rollback (docs/adr/0068).</summary>
/// <remarks>
/// <see cref="RollbackAudit"/> makes every transition: Normal, Draining, Scanning, Waiting, and Normal again. Another
/// rollback or a restart returns an audit to Draining. Only that transition withholds a key that was being served, so
/// an operation that starts after Draining never holds unaudited data.
/// </remarks>
internal sealed class RecoveryState
{
    private HashSet<Key> _undecidedKeys = []; // Never enumerated.

    public RecoveryPhase Phase { get; private set; }

    /// <summary>True from the detection of a rollback until every key has been decided.</summary>
    public bool IsAuditing => Phase != RecoveryPhase.Normal;

    /// <summary>True if whole ranges may be listed, compared or copied.</summary>
    public bool CanShareRanges => Phase == RecoveryPhase.Normal;

    /// <summary>Returns true if a key's row and hints must not be served, copied or reported absent.</summary>
    public bool IsWithheld(Key key) => Phase == RecoveryPhase.Waiting ? _undecidedKeys.Contains(key) : IsAuditing;

    /// <summary>A write builds on the coordinator's row, but a get can use the other replicas alone.</summary>
    public bool CanCoordinate(ClientRequest request) =>
        request.Kind == OperationKind.Get ? Phase != RecoveryPhase.Draining : !IsWithheld(request.Key);

    public void BeginAudit() => (Phase, _undecidedKeys) = (RecoveryPhase.Draining, []);

    public void BeginScan() => Move(RecoveryPhase.Draining, RecoveryPhase.Scanning);

    public void EndScan() => Move(RecoveryPhase.Scanning, RecoveryPhase.Waiting);

    public void EndAudit()
    {
        CoreInvariant.Assert(_undecidedKeys.Count == 0, "an audit must decide every key", _undecidedKeys.Count);
        Move(RecoveryPhase.Waiting, RecoveryPhase.Normal);
        _undecidedKeys.TrimExcess();
    }

    public void MarkUndecided(Key key)
    {
        CoreInvariant.Assert(IsWithheld(key), "a key that is being served must not become undecided", Phase);
        _undecidedKeys.Add(key);
    }

    public void MarkDecided(Key key) => _undecidedKeys.Remove(key);

    private void Move(RecoveryPhase from, RecoveryPhase to)
    {
        CoreInvariant.Assert(Phase == from, "recovery must pass through its phases in order", (Phase, to));
        Phase = to;
    }
}
