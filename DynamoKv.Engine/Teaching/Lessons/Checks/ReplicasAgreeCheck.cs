namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that the replicas of a key, or of every key if null, are identical.</summary>
internal sealed record ReplicasAgreeCheck(Key? Key) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => Key is { } key
        ? $"all replicas of {key} are identical" : "the replicas of every key are identical";

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(FindDifferingKey(moment) is null, moment);

    internal override string Observe(LessonMoment moment) => FindDifferingKey(moment) is { } key
        ? $"The replicas of {key} differ: "
            + string.Join("; ", moment.PrimariesOf(key).Select(node => $"{node} has {RequestDescriber.ListValues(GetRow(node, key, moment))}")) + "."
        : "The replicas are identical.";

    private static SiblingSet GetRow(NodeId node, Key key, LessonMoment moment) =>
        moment.Snapshot.Nodes[node].Rows.GetValueOrDefault(key, SiblingSet.Empty);

    private Key? FindDifferingKey(LessonMoment moment) =>
        (Key is { } one ? [one] : moment.Snapshot.Nodes.Values.SelectMany(view => view.Rows.Keys).Distinct())
            .Where(key => moment.PrimariesOf(key).Select(node => GetRow(node, key, moment)).Distinct().Count() != 1)
            .Cast<Key?>().FirstOrDefault();
}
