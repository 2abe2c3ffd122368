using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Delays a membership change until each leaving member has handed off its hints (docs/adr/0070).</summary>
/// <remarks>
/// A silent member may hold the only copies of writes, so only an operator can give it up. The member records do not
/// show that decision. The node that received the command stores it, and is the one that completes the change.
/// </remarks>
internal sealed class DepartureGate(NodeScope scope, IReplicaStore store, IHintPolicy hintPolicy)
{
    private const string StorageKey = "lost-members";

    /// <summary>Returns the members that a pending change is waiting for, sorted by node ID.</summary>
    /// <remarks>The leaving members are listed only once all the others are ready.</remarks>
    public ImmutableArray<NodeId> GetAwaitedMembers(MembershipView view)
    {
        var notReady = view.NotReady();
        if (!notReady.IsEmpty)
        {
            return notReady;
        }

        return
        [
            .. from member in view.Members
               where hintPolicy.MustHandOffAllHints(member.Record) && member.Pulse.ReadyFor != view.Digest
               where !(scope.IsPresumedLost(member.Record.Id) && IsGivenUp(member.Record))
               select member.Record.Id,
        ];
    }

    /// <summary>Returns the lost members that are leaving, and that this node has not been told to give up.</summary>
    public ImmutableArray<NodeId> GetAwaitedLostMembers(MembershipView view) =>
    [
        .. from member in view.Members
           where hintPolicy.MustHandOffAllHints(member.Record)
           where scope.IsPresumedLost(member.Record.Id) && !IsGivenUp(member.Record)
           select member.Record.Id,
    ];

    /// <inheritdoc cref="IHintPolicy.IsHandingOffAllHints"/>
    public bool AwaitsThisNode => hintPolicy.IsHandingOffAllHints;

    /// <summary>Returns true if this node, which is leaving, has no hints left.</summary>
    public bool HasHandedOffHints() => store.HintTargets.All(stored => store.HintKeysFor(stored.Target, 1).Count == 0);

    /// <summary>Records that a change may complete without these members, for as long as they stay silent.</summary>
    /// <returns>True if the change would otherwise wait for the hints of one of them.</returns>
    /// <exception cref="StoreFullException">The disk is full.</exception>
    public bool GiveUp(IEnumerable<MemberRecord> members)
    {
        var awaited = members.Where(hintPolicy.MustHandOffAllHints).ToList();
        if (awaited.Count > 0)
        {
            var all = awaited.UnionBy(ReadGivenUp(), record => record.Id).OrderBy(record => record.Id);
            store.WriteNote(StorageKey, MembershipFormat.Encode(all));
        }

        return awaited.Count > 0;
    }

    // A node that has joined again has a later generation.
    private bool IsGivenUp(MemberRecord member) =>
        ReadGivenUp().Any(record => record.Id == member.Id && record.Generation == member.Generation);

    private ImmutableArray<MemberRecord> ReadGivenUp() =>
        store.ReadNote(StorageKey) is { } stored ? [.. MembershipFormat.Decode(stored)] : [];
}
