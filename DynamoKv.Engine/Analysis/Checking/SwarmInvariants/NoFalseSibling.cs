namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that no version is a sibling of its own descendant. With plain vector clocks, truncation can cause false
/// siblings (Dynamo paper, section 4.4), so they are only counted.
/// </summary>
internal sealed class NoFalseSibling(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    public override void CheckEvent(LogEntry entry)
    {
        if (Ledger.LastStorageChange is { } change)
        {
            CheckSiblings(change.History, change.After, entry);
        }
        else if (entry.What is TraceEvent.OperationSettled { Response: ClientResponse.Read read } && Ledger.TryFindRequest(read.Operation, out var request))
        {
            CheckSiblings(Ledger.GetKeyHistory(request.Key), read.Versions, entry);
        }
    }

    private void CheckSiblings(KeyHistory history, SiblingSet versions, LogEntry entry)
    {
        for (var index = 0; versions.Count > 1 && index < versions.Count; index++)
        {
            if (history.FindWrite(versions.Siblings[index].Dot) is not { } newer)
            {
                continue;
            }

            foreach (var sibling in versions.Siblings)
            {
                if (history.FindWrite(sibling.Dot) is { } older && newer.CausalPast.Contains(older.Index))
                {
                    RecordFalseSibling(history, older, newer, entry);
                }
            }
        }
    }

    private void RecordFalseSibling(KeyHistory history, LedgerWrite older, LedgerWrite newer, LogEntry entry)
    {
        Verdict.FalseSiblings++;
        ReportUnlessExempt(
            Expectations.PreservesCausality ? null : Exemption.SimulatorSettings,
            $"On node {entry.Node}, {older} and {newer} are siblings of '{history.Key}', "
            + "although the second supersedes the first.",
            older.StoredAtEvent, newer.StoredAtEvent, entry.Number);
    }
}
