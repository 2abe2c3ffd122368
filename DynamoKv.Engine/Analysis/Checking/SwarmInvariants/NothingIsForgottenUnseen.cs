namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>Checks that a version is removed from a row or hint only if a remaining version supersedes it.</summary>
internal sealed class NothingIsForgottenUnseen(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    public override void CheckEvent(LogEntry entry)
    {
        if (Ledger.LastStorageChange is not { } change || Expectations.LosesConcurrentWrites)
        {
            return;
        }

        var retained = change.History.GetCausalClosure(change.After);
        retained.UnionWith(change.History.ReapedWrites); // An old disk can still hold what the cluster has reaped.
        foreach (var sibling in change.Before.Siblings)
        {
            if (change.History.FindWrite(sibling.Dot) is { } removed && !retained.Contains(removed.Index))
            {
                ReportViolation(
                    $"{change.Node} discarded {removed} on '{change.History.Key}', but holds no version that supersedes it.",
                    removed.StoredAtEvent, entry.Number);
            }
        }
    }
}
