namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Passes while the nested check fails.</summary>
internal sealed record NotCheck(LessonCheck Of) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"it is not the case that {Of.NestedDescription}";

    /// <inheritdoc/>
    public override bool RunsAgain => Of.RunsAgain;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(!Of.Look(moment).Holds, moment);

    internal override string Observe(LessonMoment moment) => Of.Observe(moment);
}
