namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>
/// What may be done to a change that is under way, so that no member which is gone holds it up for ever
/// (docs/adr/0034-a-member-that-never-returns.md).
/// </summary>
internal sealed class RunningChange(NodeScope scope, Func<MembershipView> view)
{
    /// <summary>Why nothing can be committed now, and what to do.</summary>
    /// <param name="again">What to do then, as a verb.</param>
    public string Waiting(string again)
    {
        var waiting = view().NotReady();
        return $"A change is under way and waits for {string.Join(", ", waiting)}: {again} again when it has ended.{AdviceOn(waiting)}";
    }

    /// <summary>What to do about those who are silent; empty: nobody is.</summary>
    public string AdviceOn(ImmutableArray<NodeId> nodes)
    {
        var silent = nodes.RemoveAll(node => scope.IsReachable(node) && !scope.Peers.IsSuspect(node) && !scope.IsSilent(node));
        return silent.IsEmpty ? "" : $" {PlanWords.Do(silent, "is", "are")} silent: start {PlanWords.Them(silent.Length)}, or replace or forget what never returns.";
    }

    /// <summary>Why a member can't be taken for lost; null: it can.</summary>
    public string? LossProblem(NodeCommand.ForgetMember lost) =>
        view().Find(lost.Node) is null ? $"{lost.Node} is no member: there is nothing to forget."
        : lost.Node == scope.Self ? $"{lost.Node} works: it can't forget itself."
        : lost.By?.Node == lost.Node ? $"{lost.Node} can't take its own place by another name: start it with an empty data folder and a seed, and the others fill it."
        : !scope.IsSilent(lost.Node) ? $"{lost.Node} answers, or did a moment ago: wait ten seconds if it is dead; else stop it first, or plan that it leaves."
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
