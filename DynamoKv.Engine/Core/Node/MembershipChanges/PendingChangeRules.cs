using DynamoKv.Engine.Node.FailureDetection;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Decides when a membership change that is in progress may be canceled or amended.</summary>
/// <remarks>
/// This keeps a lost member from blocking the change forever (docs/adr/0011). If the other owners cannot supply a range
/// of a canceled joiner, or one of them is rebuilding, the change waits for 'forget'.
/// </remarks>
internal sealed class PendingChangeRules(NodeScope scope, DepartureGate departures, Func<MembershipView> view)
{
    /// <param name="isRemoval">True for 'forget' and 'replace'.</param>
    public string FormatBlockedMessage(bool isRemoval)
    {
        var awaited = departures.GetAwaitedMembers(view());
        return PlannerMessages.ChangeInProgress(awaited, isRemoval) + FormatUnresponsiveAdvice(awaited);
    }

    /// <summary>Suggests how to handle unresponsive nodes. Returns an empty string if all nodes respond.</summary>
    /// <remarks>A wrong presumption changes only this advice.</remarks>
    public string FormatUnresponsiveAdvice(ImmutableArray<NodeId> nodes)
    {
        var unresponsive = nodes.RemoveAll(node => !UnresponsivePeers.Contains(scope, node));

        return unresponsive.IsEmpty ? "" : $" {PlannerMessages.NotResponding(unresponsive)}";
    }

    /// <summary>Returns the reason a member cannot be removed as lost, or null if it can.</summary>
    /// <remarks>The presumption only guards against a mistake. The operator decides that the member is lost.</remarks>
    public string? ValidateLostMember(NodeCommand.ForgetMember lost)
    {
        if (view().Find(lost.Node) is null)
        {
            return PlannerMessages.CannotRemoveUnknown(lost.Node);
        }

        if (lost.Node == scope.Self)
        {
            return PlannerMessages.CannotRemoveSelf(lost.Node);
        }

        if (lost.By?.Node == lost.Node)
        {
            return PlannerMessages.CannotReplaceItself(lost.Node);
        }

        if (!scope.IsPresumedLost(lost.Node))
        {
            return PlannerMessages.RespondedRecently(lost.Node);
        }

        return null;
    }

    /// <summary>
    /// Returns true if a plan removes exactly the joining nodes, and the pending change is waiting only for them. No
    /// acknowledged write can be lost, because operations need a quorum in both rings.
    /// </summary>
    public bool CancelsPendingJoins(StagedChanges staged)
    {
        if (staged.Quorum is not null || !staged.Joining.IsEmpty)
        {
            return false;
        }

        if (view().Numbers is { IsChanging: true } || FindMembers(MemberPhase.Leaving).Any())
        {
            return false;
        }

        return staged.Leaving.SequenceEqual(FindMembers(MemberPhase.Joining))
            && view().NotReady().All(staged.Records.ContainsKey);
    }

    /// <summary>Returns the record of a silent node that is joining from another address, if there is one.</summary>
    /// <remarks>A wrong presumption changes only the address that the members try.</remarks>
    public MemberRecord? FindMisaddressedJoin(NodeId node, string address) =>
        view().Find(node)?.Record is { Phase: MemberPhase.Joining, Address.Length: > 0 } known
        && address.Length > 0 && address != known.Address && scope.IsPresumedLost(node)
            ? known
            : null;

    /// <summary>Returns true if a plan changes nothing but the addresses of silent joining nodes.</summary>
    public bool CorrectsAddresses(StagedChanges staged) =>
        staged is { Quorum: null, IsEmpty: false } && staged.Records.Values.All(record =>
            FindMisaddressedJoin(record.Id, record.Address) is { } known
            && (known.Step, known.Tokens, known.Rack) == (record.Step, record.Tokens, record.Rack));

    /// <summary>Returns the records of the pending change, with the addresses of a plan that corrects them.</summary>
    /// <remarks>
    /// A record must be later to win in gossip, but the order of joins and leaves determines the next ring. So all of
    /// them advance by the same time.
    /// </remarks>
    public IEnumerable<MemberRecord> GetCorrectedRecords(StagedChanges staged) =>
        from member in view().Members
        let record = member.Record
        where record.Phase is MemberPhase.Joining or MemberPhase.Leaving
        select record with
        {
            Address = (staged.Records.GetValueOrDefault(record.Id) ?? record).Address,
            ChangedAt = new Instant(record.ChangedAt.Microseconds + 1),
        };

    /// <summary>Returns true if a plan only corrects or removes silent members, and may amend the change.</summary>
    /// <remarks>
    /// A change that waits for a lost member cannot have completed elsewhere, so all quorums still overlap. If that
    /// presumption is wrong, see "A member was removed while it was unreachable" in guarantees.md.
    /// </remarks>
    /// <param name="isRemoval">True for 'forget' and 'replace'.</param>
    public bool CanAmendWith(StagedChanges staged, bool isRemoval)
    {
        if (CorrectsAddresses(staged))
        {
            return true;
        }

        if (staged.Quorum is not null || !staged.Leaving.All(scope.IsPresumedLost))
        {
            return false;
        }

        var givesUpMember = isRemoval && departures.UsesDecisions; // It may already be leaving, and so not be staged.
        if (staged.Leaving.IsEmpty && !givesUpMember)
        {
            return false;
        }

        // A member that is given up may be a canceled join, whose keys only its former replicas hold. They are not
        // the sources of any transfer, so a planned leave would drop their keys without an operator's decision.
        if (!isRemoval && !departures.GivenUp.Members.IsEmpty)
        {
            return false;
        }

        // A rebuild, an audit or a hint may wait for any member, which other nodes cannot see. So 'forget' is always
        // accepted. If the change has just completed elsewhere, the removal follows it as a change of its own.
        if (givesUpMember && staged.Joining.IsEmpty)
        {
            return true;
        }

        return departures.GetAwaitedMembers(view()).Any(scope.IsPresumedLost);
    }

    /// <summary>Adjusts the staged records to remove a joining node immediately, as it owns no keys yet.</summary>
    public IEnumerable<MemberRecord> GetAmendedRecords(IEnumerable<MemberRecord> staged) => staged.Select(record =>
        record.Phase == MemberPhase.Leaving && view().Find(record.Id)?.Record is { Phase: MemberPhase.Joining } known
            ? known with { Phase = MemberPhase.Removed, ChangedAt = record.ChangedAt }
            : record);

    private IEnumerable<NodeId> FindMembers(MemberPhase phase) =>
        view().Members.Where(member => member.Record.Phase == phase).Select(member => member.Record.Id);
}
