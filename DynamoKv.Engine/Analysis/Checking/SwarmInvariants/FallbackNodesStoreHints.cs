namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that a node stores a write that is intended for another node only as a hint (Dynamo paper, section 4.6).
/// Handoff would never deliver it from the node's own rows.
/// </summary>
internal sealed class FallbackNodesStoreHints(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly HashSet<long> _inFlightMessages = [], _deliveryEvents = [];

    public override void CheckEvent(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.MessageSent sent
                when sent.Message is Message.ReplicaPut { IntendedFor: not null }
                    or Message.BulkPut { IntendedFor: not null }:
                _inFlightMessages.Add(sent.Number);
                break;
            case WorldEvent.MessageDelivered delivered when _inFlightMessages.Remove(delivered.Number):
                _deliveryEvents.Add(entry.Number);
                break;
            case TraceEvent.VersionsStored { Reason: StoreReason.Replicated } stored
                when _deliveryEvents.Contains(entry.Cause):
                ReportViolation(
                    $"{entry.Node} stored a write on '{stored.Key}' as its own row, although it was meant as a hint.",
                    entry.Cause, entry.Number);
                break;
            default:
                break;
        }
    }
}
