using DynamoKv.Engine.Projections;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Passes while a node is in the given state.</summary>
internal sealed record NodeStateCheck(NodeId Node, NodeCondition Condition) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"{Node} is {Condition.ToString().ToLowerInvariant()}";

    /// <inheritdoc/>
    public override bool IsOfPicture => true;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        CheckResult.Now(moment.Snapshot.Nodes.TryGetValue(Node, out var view)
            && view.Condition == Condition, moment);

    internal override string Observe(LessonMoment moment) => moment.Snapshot.Nodes.TryGetValue(Node, out var view)
        ? $"{Node} is {view.Condition.ToString().ToLowerInvariant()}."
        : $"{Node} is not a node in the cluster.";
}
