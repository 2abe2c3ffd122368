namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// When a change of the membership ends, W of the new primaries hold every write that a strict quorum had acknowledged,
/// as long as no disk has forgotten anything. Of an owner that stayed away and was replaced, the writes that nobody
/// else had acknowledged come later, as strays, when it is back
/// (docs/adr/0011-joint-quorums.md).
/// </summary>
internal sealed class ChangesKeepQuorums(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly HashSet<NodeId> _replaced = [];
    private bool _hasForgotten;

    public override void After(LogEntry entry)
    {
        if (entry.What is TraceEvent.TransferSourceReplaced replaced)
        {
            _replaced.Add(replaced.Source);
        }

        _hasForgotten |= Expectations.IsForgetful(entry.What) || entry.What is TraceEvent.RowRemoved { Reason: RemoveReason.Reaped };
    }

    /// <summary>A change has ended.</summary>
    /// <param name="primariesOf">Who has to hold a key from now on.</param>
    /// <param name="readers">How many of them make a read.</param>
    /// <param name="line">Where somebody says so.</param>
    public void ChangeEnded(Func<Key, ImmutableArray<NodeId>> primariesOf, int readers, long line)
    {
        foreach (var history in _hasForgotten || Expectations.LosesConcurrentWrites ? [] : Ledger.Keys)
        {
            var primaries = primariesOf(history.Key);
            ImmutableArray<WriteSet> held = [.. primaries.Select(primary => history.ClosureOf(history.At(primary).Row))];
            foreach (var write in history.Writes)
            {
                var holders = held.Count(row => row.Contains(write.Index));
                var needed = Expectations.HasVaryingNumbers ? primaries.Length - readers + 1 : write.AcknowledgedBy.Count;
                if (write is { AcknowledgedAt: > 0, AcknowledgedBy.IsStrict: true } && write.AcknowledgedBy.Count > _replaced.Count && holders < needed)
                {
                    Violate(
                        $"After the membership change, {write} on '{history.Key}' is stored on only {holders} of the primary replicas ({string.Join(", ", primaries)}), "
                        + $"although it was acknowledged with a quorum of {write.AcknowledgedBy.Count}.",
                        write.StoredAt, write.AcknowledgedAt, line);
                }
            }
        }
    }
}
