namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Delays a membership change until each leaving member has handed off its hints (docs/adr/0070).</summary>
/// <remarks>
/// A silent member may hold the only copies of writes, so only an operator can give it up. The member records do not
/// show that decision. The node that received the command stores it, and is the one that completes the change.
/// </remarks>
internal sealed class DepartureGate(NodeScope scope, IReplicaStore store)
{
    private const string StorageKey = "lost-members";

    /// <summary>Returns the members that a pending change is waiting for, sorted by node ID.</summary>
    /// <remarks>The leaving members are listed only once all the others are ready.</remarks>
    public ImmutableArray<NodeId> GetAwaitedMembers(MembershipView view)
    {
        var notReady = view.NotReady();
        if (!scope.UsesSafeHints || !notReady.IsEmpty)
        {
            return notReady;
        }

        return
        [
            .. from member in view.Members
               where member.Record.Phase == MemberPhase.Leaving && member.Pulse.ReadyFor != view.Digest
               where !(scope.IsPresumedLost(member.Record.Id) && IsGivenUp(member.Record))
               select member.Record.Id,
        ];
    }

    /// <summary>Returns true if this node, which is leaving, has no hints left.</summary>
    public bool HasHandedOffHints() => store.HintTargets.All(stored => store.HintKeysFor(stored.Target, 1).Count == 0);

    /// <summary>Records that a change may complete without these members, for as long as they stay silent.</summary>
    /// <exception cref="StoreFullException">The disk is full.</exception>
    public void GiveUp(IReadOnlyCollection<MemberRecord> members)
    {
        if (scope.UsesSafeHints && members.Count > 0)
        {
            var all = members.UnionBy(ReadGivenUp(), record => record.Id).OrderBy(record => record.Id);
            store.WriteNote(StorageKey, MembershipFormat.Encode(all));
        }
    }

    // A node that has joined again has a later generation.
    private bool IsGivenUp(MemberRecord member) =>
        ReadGivenUp().Any(record => record.Id == member.Id && record.Generation == member.Generation);

    private ImmutableArray<MemberRecord> ReadGivenUp() =>
        store.ReadNote(StorageKey) is { } stored ? [.. MembershipFormat.Decode(stored)] : [];
}
