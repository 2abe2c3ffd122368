using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Delays a membership change until each leaving member has handed off its data, or is given up.</summary>
/// <remarks>
/// A silent member may hold the only copies of writes, so only an operator can give it up (docs/adr/0011). The gate
/// stores those decisions, and gives <see cref="ChangeWait"/> this node's facts.
/// </remarks>
internal sealed class DepartureGate(NodeScope scope, IReplicaStore store, IHintPolicy hintPolicy)
{
    public const string StorageKey = "lost-members";

    private GivenUpMembers _stored = GivenUpMembers.None;

    public GivenUpMembers GivenUp { get; private set; } = GivenUpMembers.None;

    /// <inheritdoc cref="IHintPolicy.IsHandingOffAllHints"/>
    public bool AwaitsThisNode => hintPolicy.IsHandingOffAllHints;

    /// <inheritdoc cref="IHintPolicy.AwaitsLeavingMembers"/>
    public bool AwaitsLeavingMembers => hintPolicy.AwaitsLeavingMembers;

    /// <summary>False in the plain profile, in which no rule uses an operator's decision.</summary>
    public bool UsesDecisions => hintPolicy.AwaitsLeavingMembers || scope.RebuildsReplicas;

    public void OnStarted(MembershipView view)
    {
        if (UsesDecisions && store.ReadMetadata(StorageKey) is { } stored)
        {
            _stored = GivenUpMembers.Decode(stored, view);
            GivenUp = GivenUpMembers.None.Merge(_stored.Members, view);
        }
    }

    /// <summary>Returns true if an operator has forgotten a member, and the member is still silent.</summary>
    /// <remarks>A wrong presumption skips only data that the operator has given up.</remarks>
    public bool MaySkip(NodeId member) =>
        GivenUp.Find(GivenUpData.RowsAndHints).Contains(member) && scope.IsPresumedLost(member);

    // A wrong presumption changes only the explanation, unless an operator has given the member up.
    public ChangeWait GetWait(MembershipView view)
    {
        var present = view.Members.Where(member => member.Record.Phase != MemberPhase.Removed).ToList();
        var unready = present.Where(member => member.Pulse.ReadyFor != view.Digest);
        return new()
        {
            Unready = [.. unready.Select(member => member.Record.Id)],
            Silent = [.. present.Select(member => member.Record.Id).Where(scope.IsPresumedLost)],
            Forgotten = GivenUp.Find(GivenUpData.RowsAndHints),
            HintsGivenUp = GivenUp.Find(GivenUpData.Hints),
            AwaitsLeavingMembers = hintPolicy.AwaitsLeavingMembers,
        };
    }

    /// <summary>Returns true if this node may complete the pending change.</summary>
    /// <remarks>
    /// An operator may stop a member as soon as it reports its removal, so a member that stays must know first.
    /// </remarks>
    public bool CanComplete(MembershipView view) =>
        !AwaitsThisNode && GetWait(view).FindAwaited(view, plan: null).IsEmpty;

    /// <summary>Returns the members that a pending change is waiting for, sorted by node ID.</summary>
    /// <remarks>The plain profile lists no sources, because saved runs must replay the same events.</remarks>
    public ImmutableArray<NodeId> GetAwaitedMembers(MembershipView view) =>
        [.. GetWait(view).FindAwaited(view, UsesDecisions ? scope.Roles.TransferPlan : null).Select(one => one.Node)];

    /// <summary>Returns true if this node, which is leaving, has no hints left.</summary>
    public bool HasHandedOffHints() => store.HintTargets.All(stored => store.HintKeysFor(stored.Target, 1).Count == 0);

    /// <summary>Stores an operator's decisions about members that are leaving in a view.</summary>
    /// <exception cref="StoreFullException">The disk is full.</exception>
    public void GiveUp(IEnumerable<GivenUpMember> decisions, MembershipView view)
    {
        if (UsesDecisions)
        {
            var merged = GivenUp.Merge(decisions, view);
            Save(merged);
            GivenUp = merged;
        }
    }

    /// <summary>Adds a peer's decisions, if any, and drops those about members that have been removed.</summary>
    public void Merge(GivenUpMembers? reported, MembershipView view)
    {
        if (!UsesDecisions || (reported is null && GivenUp.Members.IsEmpty && _stored.Members.IsEmpty))
        {
            return;
        }

        GivenUp = GivenUp.Merge(reported?.Members ?? [], view);
        try
        {
            Save(GivenUp);
        }
        catch (StoreFullException)
        {
            // The next gossip message repeats the attempt.
        }
    }

    private void Save(GivenUpMembers decisions)
    {
        if (decisions != _stored)
        {
            store.WriteMetadata(StorageKey, decisions.Encode());
            _stored = decisions;
        }
    }
}
