namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>
/// What may be done to a change that is under way, so that no member which is gone holds it up for ever
/// (docs/adr/0034-remove-lost-members.md).
/// </summary>
internal sealed class RunningChange(NodeScope scope, Func<MembershipView> view)
{
    /// <summary>Why nothing can be committed now, and what to do.</summary>
    /// <param name="again">What to do then, as a verb.</param>
    public string Waiting(string again)
    {
        var waiting = view().NotReady();
        return $"Another cluster change is in progress and is waiting for {string.Join(", ", waiting)}. "
            + $"{again} again when it has finished.{AdviceOn(waiting)}";
    }

    /// <summary>What to do about those who are silent; empty: nobody is.</summary>
    public string AdviceOn(ImmutableArray<NodeId> nodes)
    {
        var silent = nodes.RemoveAll(node => scope.IsReachable(node) && !scope.Peers.IsSuspect(node) && !scope.IsSilent(node));
        return silent.IsEmpty ? ""
            : $" {PlanWords.Do(silent, "is", "are")} not responding. Start {PlanWords.Them(silent.Length)}, "
                + "or use 'replace' or 'forget' for a node that is permanently lost.";
    }

    /// <summary>Why a member can't be taken for lost; null: it can.</summary>
    public string? LossProblem(NodeCommand.ForgetMember lost) =>
        view().Find(lost.Node) is null ? $"Cannot remove node {lost.Node} because it is not a member of the cluster."
        : lost.Node == scope.Self ? $"Node {lost.Node} cannot remove itself as a lost node because it is still running."
        : lost.By?.Node == lost.Node
            ? $"Node {lost.Node} cannot replace itself. To keep the same ID, start it with an empty data folder and a seed node. "
                + "The other members will then rebuild its data."
        : !scope.IsSilent(lost.Node)
            ? $"Node {lost.Node} responded recently, so it cannot be treated as lost. If it has just failed, wait 10 gossip rounds (10 seconds by default) "
                + "and try again. Otherwise, stop it first or stage it to leave."
        : null;

    /// <summary>
    /// Whether a plan calls off the change that is under way: all who join leave again, and nobody else is waited for.
    /// Everybody then needs a quorum in the ring with them and in the one without, before and after, so no acknowledged
    /// write is missed.
    /// </summary>
    public bool CallsOffJoins(SortedDictionary<NodeId, MemberRecord> staged)
    {
        var changing = view().Members.Select(member => member.Record).Where(record => record.Phase is MemberPhase.Joining or MemberPhase.Leaving).ToList();
        return view().Numbers is not { IsChanging: true }
            && changing.TrueForAll(record => record.Phase == MemberPhase.Joining)
            && staged.Values.All(record => record.Phase == MemberPhase.Leaving)
            && staged.Keys.SequenceEqual(changing.Select(record => record.Id))
            && view().NotReady().All(staged.ContainsKey);
    }

    /// <summary>
    /// Whether the change may go on as another one: it waits for somebody who is silent, and only such as are silent
    /// leave by the plan. Until then nobody can have ended it, so all still need a quorum in the current ring, and meet
    /// there.
    /// </summary>
    public bool IsAmendedBy(IEnumerable<MemberRecord> staged)
    {
        var leaving = staged.Where(record => record.Phase == MemberPhase.Leaving).ToList();
        return leaving.Count > 0 && leaving.TrueForAll(record => scope.IsSilent(record.Id)) && view().NotReady().Any(scope.IsSilent);
    }

    /// <summary>The same plan where a change is under way: who never came to own anything is removed at once.</summary>
    public IEnumerable<MemberRecord> Amended(IEnumerable<MemberRecord> staged) => staged.Select(record =>
        record.Phase == MemberPhase.Leaving && view().Find(record.Id) is { Record: { Phase: MemberPhase.Joining } known }
            ? known with { Phase = MemberPhase.Removed, ChangedAt = record.ChangedAt }
            : record);
}
