namespace DynamoKv.Engine.Checking;

/// <summary>
/// Recognizes the two cases in which a strict quorum may miss a write because a membership change proceeded without an
/// unreachable owner of the key. They are <see cref="Exemption.RemovedMemberServes"/> and
/// <see cref="Exemption.KeyMovedWithoutWrite"/>.
/// </summary>
internal sealed class UnreachableOwnerExemptions(CausalLedger ledger)
{
    // A node can leave once per generation, so both dictionaries count departures.
    private readonly Dictionary<NodeId, (int Departures, long CompletedAt)> _removals = [];
    private readonly Dictionary<NodeId, int> _departuresKnownToMember = [];

    // For each owner that a change bypassed, the event at which the owner learned that the change had completed.
    private readonly Dictionary<NodeId, long> _bypassedUntil = [];
    private readonly Dictionary<LedgerWrite, ImmutableArray<NodeId>> _acknowledgers = [];
    private readonly Dictionary<LedgerWrite, long> _handedOffAt = [];

    /// <summary>The removed members that never learned that they were leaving, with their removal events.</summary>
    public ImmutableDictionary<NodeId, long> UnawareMembers { get; private set; } =
        ImmutableDictionary<NodeId, long>.Empty;

    /// <summary>Returns true if only unaware members served a read, and the write followed their removal.</summary>
    /// <param name="unawareMembers">The value of <see cref="UnawareMembers"/> when the read began.</param>
    public static bool IsReadFromOldRing(
        Participation read, LedgerWrite write, ImmutableDictionary<NodeId, long> unawareMembers) =>
        !read.Succeeded.IsEmpty
        && read.Succeeded.All(unawareMembers.ContainsKey)
        && read.Succeeded.Min(node => unawareMembers[node]) < write.AcknowledgedAtEvent;

    /// <summary>
    /// Returns true if only bypassed former owners acknowledged a write, and they had not handed it off when the read
    /// began.
    /// </summary>
    public bool IsAwaitingHandoff(Participation read, LedgerWrite write, long readStartedAt) =>
        _acknowledgers.TryGetValue(write, out var nodes)
        && nodes.All(node => write.StoredAtEvent < _bypassedUntil.GetValueOrDefault(node) && !read.Asked.Contains(node))
        && _handedOffAt.GetValueOrDefault(write, long.MaxValue) > readStartedAt;

    /// <summary>Records an event that the ledger has just processed.</summary>
    public void ProcessEvent(LogEntry entry)
    {
        switch (entry.What)
        {
            case TraceEvent.MemberChanged changed:
                RecordMemberChange(changed, entry);
                break;
            case TraceEvent.TransferSourceReplaced replaced:
                _bypassedUntil[replaced.Source] = long.MaxValue;
                break;
            case TraceEvent.PlacementChanged { Next.IsEmpty: true }
                when entry.Node is { } node && _bypassedUntil.GetValueOrDefault(node) == long.MaxValue:
                _bypassedUntil[node] = entry.Number;
                break;
            case TraceEvent.ClientAnswered { Response: ClientResponse.Stored stored }
                when ledger.LastAcknowledgedWrite is { } acknowledged:
                _acknowledgers.TryAdd(acknowledged, stored.Replicas.Succeeded);
                break;
            case TraceEvent.RowRemoved when ledger.LastHandedOffRow is { } row:
                foreach (var write in row.History.Writes.Where(one => row.Content.Contains(one.Index)))
                {
                    _handedOffAt.TryAdd(write, entry.Number);
                }

                break;
            default:
                break;
        }
    }

    private void RecordMemberChange(TraceEvent.MemberChanged changed, LogEntry entry)
    {
        var member = changed.Member;
        var departures = changed.Generation + (changed.Phase is MemberPhase.Leaving or MemberPhase.Removed ? 1 : 0);
        if (entry.Node == member)
        {
            _departuresKnownToMember[member] = departures;
        }

        if (changed.Phase == MemberPhase.Removed && departures > _removals.GetValueOrDefault(member).Departures)
        {
            _removals[member] = (departures, entry.Number);
        }

        var removal = _removals.GetValueOrDefault(member);
        if (removal.Departures > _departuresKnownToMember.GetValueOrDefault(member))
        {
            UnawareMembers = UnawareMembers.SetItem(member, removal.CompletedAt);
            _bypassedUntil[member] = long.MaxValue;
        }
        else
        {
            UnawareMembers = UnawareMembers.Remove(member);
        }
    }
}
