namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>A dot names one write, and the first to hold that write is the node that gave the name.</summary>
internal sealed class DotsAreUnique(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    public override void After(LogEntry entry)
    {
        if (Ledger.Change is not { } change)
        {
            return;
        }

        if (change.LacksItsWrite)
        {
            Violate($"{change.Node} stored a write to '{change.History.Key}' with a dot that was already in use.", entry.Number);
        }

        if (change.Stranger is { } stranger)
        {
            Violate($"{change.Node} holds version {stranger.Dot} of '{change.History.Key}', which its coordinator never stored.", entry.Number);
        }

        foreach (var sibling in change.After.Siblings)
        {
            if (change.History.Find(sibling.Dot) is { } known && !IsSame(known.Version, sibling))
            {
                Violate($"The dot {sibling.Dot} was assigned to two different writes to '{change.History.Key}'.", known.StoredAt, entry.Number);
            }
        }
    }

    // Not the clocks: plain ones are rewritten when a version has to stand beside a new one.
    private static bool IsSame(Sibling left, Sibling right) =>
        ReferenceEquals(left, right)
        || (left.IsTombstone == right.IsTombstone && left.WrittenAt == right.WrittenAt && left.Value.Span.SequenceEqual(right.Value.Span));
}
