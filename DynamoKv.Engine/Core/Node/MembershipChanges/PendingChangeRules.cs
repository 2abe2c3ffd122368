namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Decides when a membership change that is in progress may be canceled or amended.</summary>
/// <remarks>This keeps a lost member from blocking the change forever (docs/adr/0011).</remarks>
internal sealed class PendingChangeRules(NodeScope scope, DepartureGate departures, Func<MembershipView> view)
{
    public string FormatBlockedMessage(string retryVerb)
    {
        var waiting = departures.GetAwaitedMembers(view());
        return $"Another cluster change is in progress and is waiting for {string.Join(", ", waiting)}. "
            + $"{retryVerb} again when it has finished.{FormatUnresponsiveAdvice(waiting)}";
    }

    /// <summary>Suggests how to handle unresponsive nodes. Returns an empty string if all nodes respond.</summary>
    /// <remarks>A wrong presumption changes only this advice.</remarks>
    public string FormatUnresponsiveAdvice(ImmutableArray<NodeId> nodes)
    {
        var unresponsive = nodes.RemoveAll(node => scope.IsReachable(node) && !scope.PeerReachability.IsSuspect(node) && !scope.IsPresumedLost(node));
        return unresponsive.IsEmpty ? ""
            : $" {MembershipPlanFormatter.FormatNodesWithVerb(unresponsive, "is", "are")} not responding. Start {MembershipPlanFormatter.GetPronoun(unresponsive.Length)}, "
                + "or use 'replace' or 'forget' for a node that is permanently lost.";
    }

    /// <summary>Returns the reason a member cannot be removed as lost, or null if it can.</summary>
    /// <remarks>The presumption only guards against a mistake. The operator decides that the member is lost.</remarks>
    public string? ValidateLostMember(NodeCommand.ForgetMember lost) =>
        view().Find(lost.Node) is null ? $"Cannot remove node {lost.Node} because it is not a member of the cluster."
        : lost.Node == scope.Self ? $"Node {lost.Node} cannot remove itself as a lost node because it is still running."
        : lost.By?.Node == lost.Node
            ? $"Node {lost.Node} cannot replace itself. To keep the same ID, start it with an empty data folder and a seed node. "
                + "The other members will then rebuild its data."
        : !scope.IsPresumedLost(lost.Node)
            ? $"Node {lost.Node} responded recently, so it cannot be treated as lost. If it has just failed, wait 10 gossip rounds (10 seconds by default) "
                + "and try again. Otherwise, stop it first or stage it to leave."
        : null;

    /// <summary>
    /// Returns true if a plan removes exactly the joining nodes, and the pending change is waiting only for them. No
    /// acknowledged write can be lost, because operations need a quorum in both rings.
    /// </summary>
    public bool CancelsPendingJoins(SortedDictionary<NodeId, MemberRecord> staged)
    {
        var changing = view().Members.Select(member => member.Record).Where(record => record.Phase is MemberPhase.Joining or MemberPhase.Leaving).ToList();
        return view().Numbers is not { IsChanging: true }
            && changing.TrueForAll(record => record.Phase == MemberPhase.Joining)
            && staged.Values.All(record => record.Phase == MemberPhase.Leaving)
            && staged.Keys.SequenceEqual(changing.Select(record => record.Id))
            && view().NotReady().All(staged.ContainsKey);
    }

    /// <summary>Returns true if a plan removes only silent members, and may amend the pending change.</summary>
    /// <remarks>
    /// A change that waits for a lost member cannot have completed elsewhere, so all quorums still overlap. If that
    /// presumption is wrong, see "A member was removed while it was unreachable" in guarantees.md.
    /// </remarks>
    /// <param name="isLost">True for 'forget' and 'replace'.</param>
    public bool CanAmendWith(IReadOnlyCollection<MemberRecord> staged, bool isLost)
    {
        var leaving = staged.Where(record => record.Phase == MemberPhase.Leaving).ToList();
        var givesUpMember = isLost && departures.UsesDecisions; // It may already be leaving, and so not be staged.
        if ((leaving.Count == 0 && !givesUpMember) || !leaving.TrueForAll(record => scope.IsPresumedLost(record.Id)))
        {
            return false;
        }

        // A member that is given up may be a canceled join, whose keys only its former replicas hold. Those replicas are
        // not the sources of any transfer, so a planned leave would drop their keys without an operator's decision.
        if (!isLost && !departures.GivenUp.Members.IsEmpty)
        {
            return false;
        }

        // A rebuild, an audit or a hint may wait for any member, which other nodes cannot see. So 'forget' is always
        // accepted. If the change has just completed elsewhere, the removal follows it as a change of its own.
        var isForget = givesUpMember && leaving.Count == staged.Count;
        return isForget || departures.GetAwaitedMembers(view()).Any(scope.IsPresumedLost);
    }

    /// <summary>Adjusts the staged records to remove a joining node immediately, as it owns no keys yet.</summary>
    public IEnumerable<MemberRecord> GetAmendedRecords(IEnumerable<MemberRecord> staged) => staged.Select(record =>
        record.Phase == MemberPhase.Leaving && view().Find(record.Id) is { Record: { Phase: MemberPhase.Joining } known }
            ? known with { Phase = MemberPhase.Removed, ChangedAt = record.ChangedAt }
            : record);
}
