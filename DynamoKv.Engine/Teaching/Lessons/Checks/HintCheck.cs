using static DynamoKv.Engine.Lessons.Checks.CheckWording;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that a node holds a hint (Dynamo paper, section 4.6). Null fields match any node.</summary>
internal sealed record HintCheck(NodeId? Target, NodeId? Holder) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => (Holder?.Value ?? "a node") + " holds a hint" + FormatIfPresent(" for {0}", Target);

    /// <inheritdoc/>
    public override bool IsOfPicture => true;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(
        moment.Snapshot.Nodes.Values.Any(view => (Holder is null || view.Id == Holder)
            && view.KeptHints.Any(kept => Target is null || kept.Target == Target)), moment);

    internal override string Observe(LessonMoment moment) => RequestDescriber.JoinLast(
        [.. moment.Snapshot.Nodes.Values.SelectMany(view => view.KeptHints.Select(kept => $"{view.Id} holds a hint for {kept.Target}.")).Distinct()],
        "No node holds a hint.");
}
