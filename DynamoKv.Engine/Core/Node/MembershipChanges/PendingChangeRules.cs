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
    public string FormatUnresponsiveAdvice(ImmutableArray<NodeId> nodes)
    {
        var unresponsive = nodes.RemoveAll(node => scope.IsReachable(node) && !scope.PeerReachability.IsSuspect(node) && !scope.IsPresumedLost(node));
        return unresponsive.IsEmpty ? ""
            : $" {MembershipPlanFormatter.FormatNodesWithVerb(unresponsive, "is", "are")} not responding. Start {MembershipPlanFormatter.GetPronoun(unresponsive.Length)}, "
                + "or use 'replace' or 'forget' for a node that is permanently lost.";
    }

    /// <summary>Names the lost members that only another member was told to give up, if there are any.</summary>
    public string FormatAwaitedLostMembers() => string.Concat(departures.GetAwaitedLostMembers(view()).Select(node =>
        $" The change also waits for {node}, which is leaving and is not responding. Start it, or if it is "
        + $"permanently lost, send 'forget {node}' to {scope.Self}."));

    /// <summary>Returns the reason a member cannot be removed as lost, or null if it can.</summary>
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

    /// <summary>
    /// Returns true if the pending change is blocked by a lost member and the plan removes only lost members. This is
    /// safe because no node can have completed the change, so all quorums still overlap.
    /// </summary>
    public bool CanAmendWith(IEnumerable<MemberRecord> staged)
    {
        var leaving = staged.Where(record => record.Phase == MemberPhase.Leaving).ToList();
        return leaving.Count > 0 && leaving.TrueForAll(record => scope.IsPresumedLost(record.Id)) && view().NotReady().Any(scope.IsPresumedLost);
    }

    /// <summary>Adjusts the staged records to remove a joining node immediately, as it owns no keys yet.</summary>
    public IEnumerable<MemberRecord> GetAmendedRecords(IEnumerable<MemberRecord> staged) => staged.Select(record =>
        record.Phase == MemberPhase.Leaving && view().Find(record.Id) is { Record: { Phase: MemberPhase.Joining } known }
            ? known with { Phase = MemberPhase.Removed, ChangedAt = record.ChangedAt }
            : record);
}
