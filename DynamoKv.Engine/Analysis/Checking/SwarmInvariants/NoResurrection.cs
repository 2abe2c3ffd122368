namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that at the end of a run, no primary replica or hint holds a value that an acknowledged delete removed,
/// unless a superseding version has yet to reach that node.
/// </summary>
internal sealed class NoResurrection(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    public override void CheckFinalState(FinalState state)
    {
        foreach (var history in Expectations.LosesConcurrentWrites ? [] : Ledger.KeyHistories)
        {
            var stored = GetStoredVersions(history, state);
            var superseded = new WriteSet();
            foreach (var (_, sibling) in stored)
            {
                superseded.UnionWith(history.FindWrite(sibling.Dot)?.CausalPast ?? new WriteSet());
            }

            foreach (var (node, sibling) in stored)
            {
                if (!sibling.IsTombstone && history.FindWrite(sibling.Dot) is { } live && !superseded.Contains(live.Index))
                {
                    CheckNotDeleted(history, node, live, state);
                }
            }
        }
    }

    // After several rollbacks, or with N = 1, no replica may be left to reveal that a value was reaped.
    private Exemption? SnapshotExemption =>
        Ledger.RollbackCount > 1 || (Ledger.RollbackCount == 1 && Expectations.Quorum.N == 1)
            ? Exemption.OldSnapshots
            : null;

    private void CheckNotDeleted(KeyHistory history, NodeId node, LedgerWrite live, FinalState state)
    {
        // A reaped version had expired, so its return is harmless. The versions that it superseded must stay away.
        if (!live.IsReaped && history.ReapedWrites.Contains(live.Index))
        {
            ReportUnlessExempt(
                SnapshotExemption, $"{node} holds the reaped {live} on '{history.Key}' again.", live.StoredAtEvent);
            return;
        }

        foreach (var delete in history.Writes)
        {
            if (delete is { AcknowledgedAtEvent: > 0, Version.IsTombstone: true }
                && delete.CausalPast.Contains(live.Index))
            {
                ReportUnlessExempt(
                    SnapshotExemption ?? new WriteLocations(Ledger, history, state).FindExemption(delete),
                    $"{node} still holds {live} on '{history.Key}', although the acknowledged {delete} superseded it.",
                    live.StoredAtEvent, delete.StoredAtEvent, delete.AcknowledgedAtEvent);
            }
        }
    }

    private static List<(NodeId Node, Sibling Version)> GetStoredVersions(KeyHistory history, FinalState state)
    {
        var stored = new List<(NodeId, Sibling)>();
        var primaries = state.GetPrimaryReplicas(history.Key);
        foreach (var node in state.Nodes)
        {
            foreach (var sibling in primaries.Contains(node.Node) ? node.GetRow(history.Key).Siblings : [])
            {
                stored.Add((node.Node, sibling));
            }

            foreach (var hint in state.MustDeliverHints(node.Node) ? node.GetHints(history.Key) : [])
            {
                foreach (var sibling in hint.Versions.Siblings)
                {
                    stored.Add((node.Node, sibling));
                }
            }
        }

        return stored;
    }
}
