namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that some node has a live version with a vector clock such as "[(A,2),(B,1)]".</summary>
internal sealed record ClockCheck(Key Key, string Text) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"a version of {Key} has the vector clock {Text}";

    /// <inheritdoc/>
    public override bool IsOfPicture => true;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        CheckResult.Now(ListClocks(moment).Contains(Text.Replace(" ", "", StringComparison.Ordinal)), moment);

    internal override string Observe(LessonMoment moment) => ListClocks(moment).Distinct().ToList() switch
    {
        [] => $"{Key} has no value.",
        [var only] => $"The vector clock of {Key} is {only}.",
        var clocks => $"The vector clocks of {Key} are {RequestDescriber.List(clocks)}.",
    };

    private IEnumerable<string> ListClocks(LessonMoment moment) => moment.Snapshot.Nodes.Values
        .SelectMany(view => view.Rows.GetValueOrDefault(Key, SiblingSet.Empty).Siblings)
        .Where(version => !version.IsTombstone).Select(version => version.Clock.ToString());
}
