namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Passes if all nested checks pass, citing the latest log entry that any of them cites.</summary>
internal sealed record AllCheck(ImmutableArray<LessonCheck> Of) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => string.Join("; and ", Of.Select(check => check.NestedDescription));

    /// <inheritdoc/>
    public override bool RunsAgain => Of.Any(check => check.RunsAgain);

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment)
    {
        var evidence = 0L;
        foreach (var check in Of)
        {
            if (check.LookIfNotCanceled(moment) is not { Holds: true } found)
            {
                return CheckResult.Not;
            }

            evidence = Math.Max(evidence, found.Evidence);
        }

        return CheckResult.At(evidence);
    }

    /// <inheritdoc/>
    public override long LastEvidence(LessonMoment moment) => Of.Select(check => check.LastEvidence(moment)).DefaultIfEmpty().Max();

    internal override string Observe(LessonMoment moment) =>
        ObserveEach(Of.Where(check => !check.LookIfNotCanceled(moment).Holds).ToList() is [_, ..] failed ? failed : Of, moment);
}
