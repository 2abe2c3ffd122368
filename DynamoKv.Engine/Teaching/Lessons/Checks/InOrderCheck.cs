namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Passes if each nested check passes after the log entry that the previous one cites.</summary>
internal sealed record InOrderCheck(ImmutableArray<LessonCheck> Of) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => string.Join(", then ", Of.Select(check => check.NestedDescription));

    /// <inheritdoc/>
    public override bool RunsAgain => Of.Any(check => check.RunsAgain);

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment)
    {
        var last = CheckResult.Not;
        foreach (var check in Of)
        {
            last = check.LookIfNotCanceled(moment.After(last.Evidence));
            if (!last.Holds)
            {
                return CheckResult.Not;
            }
        }

        return last;
    }

    internal override string Observe(LessonMoment moment)
    {
        var after = moment;
        foreach (var (index, check) in Of.Index())
        {
            if (check.LookIfNotCanceled(after) is not { Holds: true } found)
            {
                return index == 0 ? check.Observe(after) : $"After {Of[index - 1].NestedDescription}: {check.Observe(after)}";
            }

            after = moment.After(found.Evidence);
        }

        return ObserveEach(Of, moment);
    }
}
