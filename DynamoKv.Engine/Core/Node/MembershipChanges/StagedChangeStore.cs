namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Keeps the changes that operators have staged on this node. They are stored, and not gossiped.</summary>
/// <remarks>
/// A method that throws <see cref="StoreFullException"/> has changed neither the disk nor <see cref="Current"/>. If the
/// disk fills between two writes of one command, the node stops instead, which discards the uncommitted first write.
/// </remarks>
internal sealed class StagedChangeStore(NodeScope scope, IReplicaStore store)
{
    private const string RecordsStorageKey = "plan";
    private const string QuorumStorageKey = "plan.quorum";

    private StagedChanges? _refused; // Used only by TraceRefusedCommit.

    public StagedChanges Current { get; private set; } = StagedChanges.None;

    // The plain profile logs a commit or a clear even if a full disk refuses it. Saved runs replay that.
    private bool TracesRefusals => !scope.HasDiskReserve;

    public void Load()
    {
        var quorum = store.ReadMetadata(QuorumStorageKey) is { } bytes ? QuorumFormat.Decode(bytes).Current : null;
        Current = StagedChanges.None with { Quorum = quorum };
        var stored = store.ReadMetadata(RecordsStorageKey);
        foreach (var record in stored is null ? [] : MembershipFormat.Decode(stored))
        {
            Current = Current.With(record);
        }
    }

    public void Replace(StagedChanges changes)
    {
        _refused = TracesRefusals ? changes : null;
        Write(changes, followsOtherWrite: false);
        _refused = null;
    }

    /// <param name="emptied">The event that records the command.</param>
    /// <param name="followsOtherWrite">True if the command has already changed something else on the disk.</param>
    public void Clear(TraceEvent.PlanEmptied emptied, bool followsOtherWrite)
    {
        _refused = null;
        WriteOrTrace(StagedChanges.None, emptied, followsOtherWrite);
        scope.Outbox.Trace(emptied);
    }

    /// <summary>Refuses and logs a commit that follows a refused change, if the disk is still full.</summary>
    /// <remarks>A scenario's join or leave sends both commands together. See <see cref="TracesRefusals"/>.</remarks>
    public void TraceRefusedCommit(Predicate<StagedChanges> isValid)
    {
        var refused = _refused;
        _refused = null;
        if (refused is not null && isValid(refused))
        {
            WriteOrTrace(Current, new(IsCommitted: true, refused.Joining, refused.Leaving), followsOtherWrite: false);
        }
    }

    private void WriteOrTrace(StagedChanges changes, TraceEvent.PlanEmptied refusal, bool followsOtherWrite)
    {
        try
        {
            Write(changes, followsOtherWrite);
        }
        catch (StoreFullException) when (TracesRefusals)
        {
            scope.Outbox.Trace(refusal);
            throw;
        }
    }

    private void Write(StagedChanges changes, bool followsOtherWrite)
    {
        // Assigning a null array would store an empty record instead of deleting the plan.
        ReadOnlyMemory<byte>? records = null, quorum = null;
        if (!changes.Records.IsEmpty)
        {
            records = MembershipFormat.Encode(changes.Records.Values);
        }

        if (changes.Quorum is not null)
        {
            quorum = QuorumFormat.Encode(QuorumRecord.Founded(changes.Quorum));
        }

        var isPartlyStored = followsOtherWrite;
        try
        {
            store.WriteMetadata(RecordsStorageKey, records);
            isPartlyStored |= !changes.Records.Values.SequenceEqual(Current.Records.Values);
            if (changes.Quorum != Current.Quorum)
            {
                store.WriteMetadata(QuorumStorageKey, quorum);
            }
        }
        catch (StoreFullException full) when (isPartlyStored)
        {
            throw new StoreFailedException(
                $"The disk of {scope.Self} filled during a membership command. Free up disk space and try again.",
                full);
        }

        Current = changes;
    }
}
