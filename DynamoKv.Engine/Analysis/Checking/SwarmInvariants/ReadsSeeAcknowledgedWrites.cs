namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that with strict quorums and R + W > N, a read reflects every write that was acknowledged before the read
/// started. If replicas are rebuilt, this also holds after fewer than W nodes have lost the write.
/// </summary>
internal sealed class ReadsSeeAcknowledgedWrites(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly Dictionary<OperationId, ReadStart> _inFlightReads = [];
    private readonly UnreachableOwnerExemptions _exemptions = new(ledger);
    private readonly HashSet<NodeId> _rolledBack = [];
    private bool _hasLostBuffers;

    public override void CheckEvent(LogEntry entry)
    {
        _hasLostBuffers |= Expectations.MayLoseBufferedRows && entry.What is WorldEvent.NodeCrashed;
        _exemptions.ProcessEvent(entry);
        switch (entry.What)
        {
            case WorldEvent.NodeCrashed { IsRollback: true } crashed: _rolledBack.Add(crashed.Node); break;
            case TraceEvent.RequestEntered { Request: ClientRequest.Get get }:
                _inFlightReads[get.Operation] = new ReadStart(
                    Ledger.GetKeyHistory(get.Key).AcknowledgedWrites.Clone(), entry.Number, _exemptions.UnawareMembers);
                break;
            case TraceEvent.ClientAnswered answered when _inFlightReads.Remove(answered.Response.Operation, out var began):
                if (answered.Response is ClientResponse.Read read && !Expectations.LosesConcurrentWrites)
                {
                    CheckRead(read, began, entry.Number);
                }

                break;
            default:
                break;
        }
    }

    private void CheckRead(ClientResponse.Read read, ReadStart began, long endedAt)
    {
        if (!Ledger.TryFindRequest(read.Operation, out var request))
        {
            return;
        }

        var history = Ledger.GetKeyHistory(request.Key);
        var returned = history.GetCausalClosure(read.Versions);
        returned.UnionWith(history.ReapedWrites);
        var terms = Expectations.GetQuorumRequirement(request, read.Replicas);
        foreach (var write in history.Writes)
        {
            if (began.RequiredWrites.Contains(write.Index) && !returned.Contains(write.Index))
            {
                var mustOverlap = Expectations.MustOverlap(write.AcknowledgingQuorum, terms);
                ReportUnlessExempt(
                    mustOverlap ? FindExemption(read.Replicas, write, began) : Exemption.WeakQuorums,
                    $"Read {read.Operation} missed {write} on '{history.Key}', which was acknowledged before the read began.",
                    write.StoredAtEvent, write.AcknowledgedAtEvent, began.EventNumber, endedAt);
            }
        }
    }

    private Exemption? FindExemption(Participation read, LedgerWrite write, ReadStart began)
    {
        var isFromOldRing = UnreachableOwnerExemptions.IsReadFromOldRing(read, write, began.UnawareMembers);
        var usedOldDisk = read.Succeeded.Any(_rolledBack.Contains) || write.LostCopies.Values.Any(MayBeUndetected);
        return _hasLostBuffers ? Exemption.SimulatorSettings
            : isFromOldRing ? Exemption.RemovedMemberServes
            : _exemptions.IsAwaitingHandoff(read, write, began.EventNumber) ? Exemption.KeyMovedWithoutWrite
            : Ledger.LostCopies.HasLostQuorum(write) ? Exemption.LostDisks
            : usedOldDisk ? Exemption.UndetectedLoss
            : read.Succeeded.Any(node => HasReplacedCorruptRow(node, write)) ? Exemption.CorruptRow
            : null;
    }

    private static bool HasReplacedCorruptRow(NodeId node, LedgerWrite write) =>
        write.LostCopies.TryGetValue(node, out var loss) && loss == CopyLoss.Corrupted;

    private bool MayBeUndetected(CopyLoss loss) =>
        loss == CopyLoss.RolledBack || (loss == CopyLoss.Wiped && !Expectations.RebuildsReplicas);

    private readonly record struct ReadStart(
        WriteSet RequiredWrites, long EventNumber, ImmutableDictionary<NodeId, long> UnawareMembers);
}
