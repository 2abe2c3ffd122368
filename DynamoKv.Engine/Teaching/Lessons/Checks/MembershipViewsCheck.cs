using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.States;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Checks whether all running nodes agree on the membership, including joining nodes (Dynamo paper, section 4.8).
/// </summary>
/// <param name="Member">A node that must be a member, if any.</param>
internal sealed record MembershipViewsCheck(bool AreEqual, NodeId? Member) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => (AreEqual ? "all nodes agree on the membership" : "the nodes disagree on the membership") + (Member is { } one ? $", including {one}" : "");

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment)
    {
        var views = GetViews(moment);
        var areEqual = views.All(view => view.SetEquals(views[0]));
        return CheckResult.Now(areEqual == AreEqual && (Member is not { } member || !AreEqual || views.All(view => view.Contains(member))), moment);
    }

    internal override string Observe(LessonMoment moment) =>
        GetViews(moment).Select(view => string.Join(", ", view.Order())).Distinct().ToList() switch
        {
            [] => "No node is running.",
            [var only] => $"All nodes know the members {only}.",
            var views => $"The nodes have different lists of members: {string.Join("; ", views)}.",
        };

    private static HashSet<NodeId>[] GetViews(LessonMoment moment)
    {
        LogEntry[] membershipEvents = [.. moment.Log.Where(entry => entry.What is TraceEvent.OfMembership)];
        var up = moment.Snapshot.Nodes.Values.Where(view => view.Condition is NodeCondition.Up or NodeCondition.Paused);
        return [.. up.Select(view => new NodeMemory(view.Id).Apply(membershipEvents)).Select(memory => memory.Members.Union(memory.Next).ToHashSet())];
    }
}
