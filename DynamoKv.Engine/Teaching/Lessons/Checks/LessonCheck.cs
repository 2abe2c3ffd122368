namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>An immutable condition that a lesson evaluates against the event log and cluster state.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public closed record LessonCheck
{
    public static LessonCheck Never { get; } = new AnyCheck([]);

    public static LessonCheck Always { get; } = new AllCheck([]);

    /// <summary>A description of the condition, for answer sheets.</summary>
    public abstract string Words { get; }

    /// <summary>The description to use inside another check's description. Compound checks get parentheses.</summary>
    internal string NestedDescription => this is AllCheck or AnyCheck or InOrderCheck ? $"({Words})" : Words;

    /// <summary>True if the check reruns the simulation and is therefore evaluated only on request.</summary>
    public virtual bool RunsAgain => false;

    /// <summary>True if the check depends only on the cluster snapshot, not on the event log.</summary>
    public virtual bool IsOfPicture => false;

    public abstract CheckResult Look(LessonMoment moment);

    /// <summary>Says in whole sentences what the check sees, whether it passes or not.</summary>
    internal virtual string Observe(LessonMoment moment) => Look(moment).Holds ? "The check passes." : "The check fails.";

    /// <summary>
    /// Returns the number of the last log entry that satisfies the check, or 0 if no single entry does.
    /// <see cref="Look"/> returns the first such entry.
    /// </summary>
    public virtual long LastEvidence(LessonMoment moment)
    {
        var last = 0L;
        while (Look(moment.After(last)) is { Holds: true, IsLasting: false } found && found.Evidence > last)
        {
            last = found.Evidence;
        }

        return last;
    }

    private protected static string ObserveEach(IEnumerable<LessonCheck> checks, LessonMoment moment) =>
        string.Join(' ', checks.Select(check => check.Observe(moment)).Distinct());

    internal CheckResult LookIfNotCanceled(LessonMoment moment)
    {
        moment.Work?.ThrowIfCanceled();
        return Look(moment);
    }
}
