namespace DynamoKv.Engine.Checking;

/// <summary>
/// Records which copies of each write were lost to faults and operators. A write that W nodes acknowledged must survive
/// until W of them have lost it.
/// </summary>
internal sealed class LostCopyTracker(CausalLedger ledger)
{
    private readonly ForgottenMemberTracker _forgotten = new(ledger.Expectations.KeepsUnsafeHints);
    private bool _hasLosses;
    private bool _isRestoring;

    /// <inheritdoc cref="ForgottenMemberTracker.Record"/>
    public void Record(OperatorDecision decision) => _forgotten.Record(decision);

    /// <summary>Records the copies that an event takes away. The ledger must not have processed it yet.</summary>
    public void BeforeEvent(TraceEvent what, NodeId node)
    {
        if (_forgotten.ProcessEvent(what, node) is { } decision)
        {
            GiveUp(decision);
        }

        switch (what)
        {
            case WorldEvent.NodeCrashed { Loss: CrashLoss.Disk } crashed:
                _isRestoring |= crashed.IsRollback;
                LoseDisk(node, crashed.IsRollback ? CopyLoss.RolledBack : CopyLoss.Wiped);
                break;
            case WorldEvent.BitFlipped flipped: LoseRow(flipped.Key, node, CopyLoss.Corrupted); break;
            case TraceEvent.RowRemoved { Reason: RemoveReason.SetAside } row:
                LoseRow(row.Key, node, CopyLoss.SetAside);
                break;
            case TraceEvent.HintDropped { Loss: HintLoss.Reaped } hint: SetHintAside(hint, node); break;
            default: break;
        }
    }

    /// <summary>Finds the writes that no disk holds anymore, after the ledger has processed an event.</summary>
    public void AfterEvent(TraceEvent what, NodeId node)
    {
        if (!_hasLosses)
        {
            return;
        }

        if (ledger.LastStorageChange is { } change && _forgotten.Find(node) is { } decision
            && (decision.IsForgotten || what is TraceEvent.HintKept))
        {
            Lose(change.History, change.History.GetCausalClosure(change.After), node, CopyLoss.Forgotten);
        }

        foreach (var history in GetAffectedKeys(what))
        {
            var remaining = history.GetWritesOnAnyNode();
            foreach (var write in history.Writes)
            {
                write.IsDestroyed |= write.LostCopies.Count > 0 && !remaining.Contains(write.Index);
            }
        }

        _isRestoring &= what is not WorldEvent.NodeRestarted;
    }

    /// <summary>Returns true if as many nodes have lost a write as were needed to acknowledge it.</summary>
    public bool HasLostQuorum(LedgerWrite write) =>
        write.LostCopies.Count >= Math.Min(write.AcknowledgingQuorum.Count, ledger.Expectations.MaxGuaranteedCopies);

    // A node also removes its copy on a confirmation that was in flight when the sender lost its disk.
    private IReadOnlyList<KeyHistory> GetAffectedKeys(TraceEvent what) => what switch
    {
        WorldEvent.NodeCrashed { Loss: CrashLoss.Disk, IsRollback: false } => ledger.KeyHistories,
        WorldEvent.NodeRestarted when _isRestoring => ledger.KeyHistories,
        TraceEvent.RowDamaged row => [ledger.GetKeyHistory(row.Key)],
        TraceEvent.RowRemoved { Reason: RemoveReason.HandedOver } row => [ledger.GetKeyHistory(row.Key)],
        TraceEvent.HintDelivered hint => [ledger.GetKeyHistory(hint.Key)],
        TraceEvent.HintDropped { Loss: not HintLoss.Reaped } hint => [ledger.GetKeyHistory(hint.Key)],
        _ => [],
    };

    private void GiveUp(OperatorDecision decision)
    {
        if (decision.IsForgotten)
        {
            LoseDisk(decision.Member, CopyLoss.Forgotten);
            return;
        }

        _hasLosses = true;
        foreach (var history in ledger.KeyHistories)
        {
            foreach (var hint in history.GetReplicaState(decision.Member).Hints.Values)
            {
                Lose(history, history.GetCausalClosure(hint), decision.Member, CopyLoss.Forgotten);
            }

            // The change must still copy any row that another node can supply.
            foreach (var write in history.Writes.Where(write => history.IsOnlyOn(decision.Member, write)))
            {
                write.LostCopies.TryAdd(decision.Member, CopyLoss.Forgotten);
            }
        }
    }

    private void LoseDisk(NodeId node, CopyLoss loss)
    {
        _hasLosses = true;
        foreach (var history in ledger.KeyHistories)
        {
            Lose(history, history.GetWritesOnNode(node), node, loss);
        }
    }

    private void LoseRow(Key key, NodeId node, CopyLoss loss)
    {
        var history = ledger.GetKeyHistory(key);
        Lose(history, history.GetCausalClosure(history.GetReplicaState(node).Row), node, loss);
    }

    private void SetHintAside(TraceEvent.HintDropped hint, NodeId node)
    {
        var history = ledger.GetKeyHistory(hint.Key);
        var versions = history.GetReplicaState(node).Hints.GetValueOrDefault(hint.Target, SiblingSet.Empty);
        Lose(history, history.GetCausalClosure(versions), node, CopyLoss.SetAside);
    }

    private void Lose(KeyHistory history, WriteSet lost, NodeId node, CopyLoss loss)
    {
        _hasLosses = true;
        foreach (var write in history.Writes.Where(write => lost.Contains(write.Index)))
        {
            write.LostCopies.TryAdd(node, loss);
        }
    }
}
