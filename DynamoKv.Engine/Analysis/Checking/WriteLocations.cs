namespace DynamoKv.Engine.Checking;

/// <summary>Where the writes to one key are at the end of a run, and whether a missing write is exempt.</summary>
internal sealed class WriteLocations
{
    private readonly CausalLedger _ledger;
    private readonly WriteSet _served = new();
    private readonly WriteSet _setAside = new();
    private readonly WriteSet _inOrphanedRows = new();
    private readonly WriteSet _inHints = new();
    private readonly WriteSet _everHinted = new();

    public WriteLocations(CausalLedger ledger, KeyHistory history, FinalState state)
    {
        _ledger = ledger;
        _served.UnionWith(history.ReapedWrites);
        foreach (var replica in history.ReplicaStates.Values)
        {
            _everHinted.UnionWith(replica.WritesEverHinted);
        }

        var primaries = state.GetPrimaryReplicas(history.Key);
        foreach (var disk in state.Nodes)
        {
            var rows = primaries.Contains(disk.Node) ? _served : _inOrphanedRows;
            rows.UnionWith(history.GetCausalClosure(disk.GetRow(history.Key)));
            foreach (var hint in disk.GetHints(history.Key))
            {
                _inHints.UnionWith(history.GetCausalClosure(hint.Versions));
            }

            foreach (var row in disk.SetAside.Where(row => row.Key == history.Key))
            {
                _setAside.UnionWith(history.GetCausalClosure(row.Versions));
            }
        }
    }

    /// <summary>Returns true if a primary replica holds the write or a descendant, or it has been reaped.</summary>
    public bool IsServed(LedgerWrite write) => _served.Contains(write.Index);

    /// <summary>Returns true if the write is in a row or hint that no read reaches, and may yet be sent on.</summary>
    public bool IsStranded(LedgerWrite write) =>
        _inOrphanedRows.Contains(write.Index) || _inHints.Contains(write.Index);

    /// <summary>Returns the reason for which a write need not be served, or null if it must be.</summary>
    public Exemption? FindExemption(LedgerWrite write)
    {
        if (write.Exemption is { } recorded)
        {
            return recorded;
        }

        if (!_ledger.Expectations.KeepsUnsafeHints && IsStranded(write) && _everHinted.Contains(write.Index))
        {
            return Exemption.UnsafeHints; // The hint's holder or its target left the cluster with it.
        }

        if (!_ledger.LostCopies.HasLostQuorum(write))
        {
            return null;
        }

        return write.IsDestroyed ? Exemption.LostDisks
            : _setAside.Contains(write.Index) ? Exemption.SetAside
            : write.LostCopies.ContainsValue(CopyLoss.Forgotten) ? Exemption.ForgottenMember
            : null;
    }
}
