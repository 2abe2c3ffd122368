namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Passes if at least one nested check passes.</summary>
internal sealed record AnyCheck(ImmutableArray<LessonCheck> Of) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => string.Join(" or ", Of.Select(check => check.NestedDescription));

    /// <inheritdoc/>
    public override bool RunsAgain => Of.Any(check => check.RunsAgain);

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        Of.Select(check => check.LookIfNotCanceled(moment)).FirstOrDefault(found => found.Holds);

    internal override string Observe(LessonMoment moment) =>
        ObserveEach(Of.Where(check => check.LookIfNotCanceled(moment).Holds).ToList() is [_, ..] passed ? passed : Of, moment);
}
