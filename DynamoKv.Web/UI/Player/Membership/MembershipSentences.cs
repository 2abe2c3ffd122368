using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Describes a planned or committed membership change in words.</summary>
internal static class MembershipSentences
{
    public static (HealthLevel Level, string Text) DescribeCluster(MembershipModel model)
    {
        if (model.UnavailableReason is { } reason)
        {
            var hasFailed = model is { Planner: null, IsAwaitingStatus: false };
            return (hasFailed ? HealthLevel.Failure : HealthLevel.Neutral, reason);
        }

        if (model.HasChange)
        {
            return (HealthLevel.Warning, string.Join(' ', DescribeProgress(model).Concat(DescribePlan(model))));
        }

        var count = model.Placement.Current.Members.Length;
        var members = model.Rows.Where(row => row.State.IsMember).ToList();
        var states = members.Where(row => row.State.Level < HealthLevel.Good).OrderBy(row => row.State.Level)
            .GroupBy(row => row.State.Words, row => row.Id)
            .Select(same => TextTemplate.Format(
                same.Count() == 1 ? MembershipText.MemberIs : MembershipText.MembersAre,
                NodeNameList.Format(same), same.Key));
        string[] problems = [.. states.Append(model.Placement.Quorum.GetShortageWarning(count)).OfType<string>()];
        var level = problems is not [] ? HealthLevel.Warning
            : members.TrueForAll(row => row.State.Level == HealthLevel.Good) ? HealthLevel.Good
            : HealthLevel.Neutral;
        var stable = TextTemplate.Format(MembershipText.Stable, CountedNoun.Format(count, "member"));
        return (level, string.Join(' ', problems.Append(stable)));
    }

    public static string DescribeRings(RingComparison rings)
    {
        var share = FormatShare(rings.ChangedShare);
        return rings switch
        {
            { Takers: [] } => MembershipText.OwnersStay,
            { Takers: [var taker] } => TextTemplate.Format(MembershipText.Takes, taker, share),
            { Givers: [var giver] } => TextTemplate.Format(MembershipText.GivesUp, giver, share),
            _ => TextTemplate.Format(MembershipText.OwnersChange, share),
        };
    }

    /// <summary>Formats a fraction as a percentage. Only an empty share reads "0%".</summary>
    public static string FormatShare(double share) => share switch
    {
        > 0 and < 0.001 => "<0.1%",
        < 0.1 => TextTemplate.Format("{0:0.#%}", share),
        _ => TextTemplate.Format("{0:0%}", share),
    };

    /// <summary>Formats a share as "21% → 17%", or as one number if both read the same.</summary>
    public static string FormatShares(double before, double after) =>
        string.Join(" → ", new[] { before, after }.Select(FormatShare).Distinct());

    private static IEnumerable<string> DescribeProgress(MembershipModel model)
    {
        if (model.Placement is not { Next: { } next } placement)
        {
            yield break;
        }

        var quorum = placement.NextQuorum == placement.Quorum ? null : placement.NextQuorum;
        var changes = ListChanges(Subtract(next, placement.Current), Subtract(placement.Current, next), quorum);
        yield return TextTemplate.Format(MembershipText.InProgress, TextTemplate.FormatList(changes));
        if (model.Newest is { WaitingFor.IsEmpty: false } membership)
        {
            yield return TextTemplate.Format(MembershipText.WaitingFor, NodeNameList.Format(membership.WaitingFor));
            var silent = membership.WaitingFor.Where(node => model.MayBeLost(node) && model.GetAddress(node) != "");
            if (silent.Take(2).ToArray() is [var only]) // The plan's warning lists the addresses of several.
            {
                yield return TextTemplate.Format(MembershipText.NoResponseAt, only, model.GetAddress(only));
            }
        }
    }

    private static IEnumerable<string> DescribePlan(MembershipModel model)
    {
        if (model.Plan is not { } plan)
        {
            yield break;
        }

        if (plan is { Staged: [{ Phase: MemberPhase.Joining } moved] }
            && model.Placement.Next?.HasMember(moved.Id) == true)
        {
            yield return TextTemplate.Format(MembershipText.PlannedAddress, moved.Id, moved.Address);
            yield break;
        }

        var changes = plan.Forgotten is { } lost
            ? ListChanges(plan.Joining, [], null).Prepend(TextTemplate.Format(MembershipText.OneIsRemoved, lost))
            : ListChanges(plan.Joining, plan.Leaving, plan.Quorum);
        yield return TextTemplate.Format(MembershipText.Planned, TextTemplate.FormatList(changes));
        if (model.Placement.Next is null)
        {
            yield return MembershipText.NothingMoves;
        }
    }

    private static IEnumerable<string> ListChanges(
        ImmutableArray<NodeId> joining, ImmutableArray<NodeId> leaving, Quorum? quorum)
    {
        if (!joining.IsEmpty)
        {
            var template = joining.Length == 1 ? MembershipText.OneJoins : MembershipText.SeveralJoin;
            yield return TextTemplate.Format(template, NodeNameList.Format(joining));
        }

        if (!leaving.IsEmpty)
        {
            var template = leaving.Length == 1 ? MembershipText.OneLeaves : MembershipText.SeveralLeave;
            yield return TextTemplate.Format(template, NodeNameList.Format(leaving));
        }

        if (quorum is not null)
        {
            yield return TextTemplate.Format(MembershipText.QuorumChanges, quorum.N, quorum.R, quorum.W);
        }
    }

    private static ImmutableArray<NodeId> Subtract(HashRing ring, HashRing other) =>
        [.. ring.Members.Select(member => member.Id).Where(node => !other.HasMember(node))];
}
