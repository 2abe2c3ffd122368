namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that a version of the key is buffered, not yet on disk (Dynamo paper, section 6.1).</summary>
internal sealed record WriteBufferCheck(Key Key) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"a version of {Key} is in a node's memory but not yet on its disk";

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        CheckResult.Now(moment.Snapshot.Nodes.Values.Any(view => view.Buffered.ContainsKey(Key)), moment);

    internal override string Observe(LessonMoment moment) =>
        $"{(Look(moment).Holds ? "A" : "No")} node has a version of {Key} that is only in memory.";
}
