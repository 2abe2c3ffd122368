namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that a write that all its replicas hold after a restore stays in their rows, unless it is superseded or
/// reaped.
/// </summary>
internal sealed class RestoredDataIsServed(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly List<(KeyHistory History, LedgerWrite Write)> _replicatedWrites = [];
    private int _checkedRollbackCount;

    public override void CheckEvent(LogEntry entry)
    {
        if (entry.What is not WorldEvent.NodeRestarted || _checkedRollbackCount == Ledger.RollbackCount)
        {
            return;
        }

        _checkedRollbackCount = Ledger.RollbackCount;
        _replicatedWrites.Clear();
        foreach (var history in Ledger.KeyHistories)
        {
            var rows = history.ReplicaStates.Values.Select(state => history.GetCausalClosure(state.Row)).ToList();
            foreach (var write in history.Writes)
            {
                if (rows.Count(row => row.Contains(write.Index)) >= Expectations.Quorum.N)
                {
                    _replicatedWrites.Add((history, write));
                }
            }
        }
    }

    public override void CheckFinalState(FinalState state)
    {
        foreach (var (history, write) in _replicatedWrites)
        {
            if (!history.ReapedWrites.Contains(write.Index)
                && !state.Nodes.Any(node => history.GetCausalClosure(node.GetRow(history.Key)).Contains(write.Index)))
            {
                ReportViolation($"No replica serves the restored {write} on '{history.Key}'.", write.StoredAtEvent);
            }
        }
    }
}
