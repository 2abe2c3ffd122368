namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that a write completes only after W nodes have stored it or a descendant. Hints do not count toward a strict
/// quorum (Dynamo paper, sections 4.5 and 4.6).
/// </summary>
internal sealed class WritesHaveTheirQuorum(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    public override void CheckEvent(LogEntry entry)
    {
        if (entry.What is not TraceEvent.OperationSettled { Response: ClientResponse.Stored stored }
            || Expectations.LosesConcurrentWrites
            || !Ledger.TryFindRequest(stored.Operation, out var request))
        {
            return;
        }

        var (history, terms) = (Ledger.GetKeyHistory(request.Key), Expectations.GetQuorumRequirement(request, stored.Replicas));
        if (history.FindWrite(stored.Dot) is not { } write)
        {
            ReportViolation($"Write {stored.Operation} was acknowledged as version {stored.Dot}, but no node stored it.", entry.Number);
        }
        else if (CountStoringNodes(history, write, terms.IsStrict) is var holders && holders < terms.Count)
        {
            ReportViolation(
                $"The {write} on '{history.Key}' was acknowledged before enough nodes had stored it ({holders} of {terms.Count} required).",
                write.StoredAtEvent, entry.Number);
        }
        else if (CountDestinations(history, write) is var disks && disks < terms.Count)
        {
            ReportUnlessExempt(
                Expectations.KeepsUnsafeHints ? null : Exemption.UnsafeHints,
                $"The {write} on '{history.Key}' will be on {disks} of the {terms.Count} required disks after handoff.",
                write.StoredAtEvent, entry.Number);
        }
    }

    // A replica and the hints for it end on one disk.
    private static int CountDestinations(KeyHistory history, LedgerWrite write) =>
        history.ReplicaStates.Values.Count(replica =>
            replica.WritesEverInRow.Contains(write.Index) || replica.WritesEverHinted.Contains(write.Index));

    private static int CountStoringNodes(KeyHistory history, LedgerWrite write, bool isStrict)
    {
        var count = 0;
        foreach (var replicaState in history.ReplicaStates.Values)
        {
            count += (isStrict ? replicaState.WritesEverInRow : replicaState.WritesEverStored).Contains(write.Index) ? 1 : 0;
        }

        return count;
    }
}
