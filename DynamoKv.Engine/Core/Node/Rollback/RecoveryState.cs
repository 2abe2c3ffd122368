namespace DynamoKv.Engine.Node.Rollback;

/// <summary>The steps of a node's recovery from an old copy of its disk.</summary>
internal enum RecoveryPhase
{
    /// <summary>No rollback is known, or its audit has ended.</summary>
    Normal,

    /// <summary>The audit is visiting the stored keys.</summary>
    Scanning,
}

/// <summary>Tells a node's roles which stored data they may use after a disk rollback (docs/adr/0068).</summary>
internal sealed class RecoveryState
{
    public RecoveryPhase Phase { get; private set; }

    /// <summary>True from the detection of a rollback until every key has been decided.</summary>
    public bool IsAuditing => Phase != RecoveryPhase.Normal;

    /// <summary>True if whole ranges may be listed, compared or copied.</summary>
    public bool CanShareRanges => Phase == RecoveryPhase.Normal;

    /// <summary>Returns true if a key's row and hints must not be served, copied or reported absent.</summary>
    public bool IsWithheld(Key key) => IsAuditing;

    public void BeginAudit() => Phase = RecoveryPhase.Scanning;

    public void EndAudit() => Phase = RecoveryPhase.Normal;
}
