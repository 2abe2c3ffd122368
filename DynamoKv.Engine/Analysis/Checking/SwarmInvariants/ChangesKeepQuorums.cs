namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that after a membership change, W of the new primary replicas store every write that a strict quorum
/// acknowledged, unless a disk lost data. Writes held only by an unreachable former owner are handed off when that node
/// returns (docs/adr/0011-joint-quorums.md).
/// </summary>
internal sealed class ChangesKeepQuorums(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly HashSet<NodeId> _replacedSources = [];
    private bool _hasLostBuffers;

    public override void CheckEvent(LogEntry entry)
    {
        if (entry.What is TraceEvent.TransferSourceReplaced replaced)
        {
            _replacedSources.Add(replaced.Source);
        }

        _hasLostBuffers |= Expectations.MayLoseBufferedRows && entry.What is WorldEvent.NodeCrashed;
    }

    public void CheckCompletedChange(Func<Key, ImmutableArray<NodeId>> getPrimaryReplicas, int readQuorum, long eventNumber)
    {
        foreach (var history in Expectations.LosesConcurrentWrites ? [] : Ledger.KeyHistories)
        {
            var primaries = getPrimaryReplicas(history.Key);
            ImmutableArray<WriteSet> held = [.. primaries.Select(primary => history.GetCausalClosure(history.GetReplicaState(primary).Row))];
            foreach (var write in history.Writes.Where(write => !history.ReapedWrites.Contains(write.Index)))
            {
                // A lost copy is restored by a rebuild, which the change need not wait for.
                var holders = held.Count(row => row.Contains(write.Index));
                var needed = Expectations.HasVariableQuorum ? primaries.Length - readQuorum + 1 : write.AcknowledgingQuorum.Count;
                if (write is { AcknowledgedAtEvent: > 0, AcknowledgingQuorum.IsStrict: true }
                    && holders + CountErasedCopies(write) < needed)
                {
                    ReportUnlessExempt(
                        FindExemption(write),
                        $"After the membership change, {write} on '{history.Key}' is stored on only {holders} of the primary replicas ({string.Join(", ", primaries)}), "
                        + $"although it was acknowledged with a quorum of {write.AcknowledgingQuorum.Count}.",
                        write.StoredAtEvent, write.AcknowledgedAtEvent, eventNumber);
                }
            }
        }
    }

    // A forgotten member does not count, because the change itself must replace its copy.
    private static int CountErasedCopies(LedgerWrite write) =>
        write.LostCopies.Values.Count(loss => loss != CopyLoss.Forgotten);

    private Exemption? FindExemption(LedgerWrite write) =>
        _hasLostBuffers ? Exemption.SimulatorSettings
        : write.AcknowledgingQuorum.Count <= _replacedSources.Count ? Exemption.KeyMovedWithoutWrite
        : CountErasedCopies(write) >= write.AcknowledgingQuorum.Count ? Exemption.LostDisks
        : write.LostCopies.Count >= write.AcknowledgingQuorum.Count ? Exemption.ForgottenMember
        : null;
}
