namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that a primary replica stores every acknowledged write, or a descendant of it, at the end of a run. A copy
/// that no read can reach, such as one on a former member, does not count.
/// </summary>
internal sealed class NoAcknowledgedWriteLost(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    /// <summary>Describes a write that has yet to reach a primary replica, or returns null if there is none.</summary>
    public static string? FindStrandedWrite(CausalLedger ledger, FinalState state) =>
        FindMissingWrites(ledger, state)
            .Where(missing => missing.IsStranded && missing.Exemption is null)
            .Select(missing => $"No primary replica has the acknowledged {missing.Write} on '{missing.Key}'.")
            .FirstOrDefault();

    public override void CheckEvent(LogEntry entry)
    {
        if (Ledger.LastAcknowledgedWrite is not null)
        {
            Verdict.AcknowledgedWrites++;
        }
    }

    public override void CheckFinalState(FinalState state)
    {
        foreach (var (key, write, _, exemption) in FindMissingWrites(Ledger, state))
        {
            ReportUnlessExempt(
                exemption,
                $"The acknowledged {write} on '{key}' is lost. "
                + "No primary replica holds that write or a version that supersedes it.",
                write.StoredAtEvent, write.AcknowledgedAtEvent);
        }
    }

    private static IEnumerable<MissingWrite> FindMissingWrites(CausalLedger ledger, FinalState state) =>
        from history in ledger.Expectations.LosesConcurrentWrites ? [] : ledger.KeyHistories
        let locations = new WriteLocations(ledger, history, state)
        from write in history.Writes
        where write.AcknowledgedAtEvent > 0 && !locations.IsServed(write)
        select new MissingWrite(history.Key, write, locations.IsStranded(write), locations.FindExemption(write));

    private sealed record MissingWrite(Key Key, LedgerWrite Write, bool IsStranded, Exemption? Exemption);
}
