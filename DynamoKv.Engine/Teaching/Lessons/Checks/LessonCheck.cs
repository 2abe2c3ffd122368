// Defines the base type for lesson checks, the composite checks and the check result.
namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>The result of evaluating a lesson check.</summary>
/// <param name="Evidence">The number of the log entry that demonstrates the result, or 0 if none does.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct CheckResult(bool Holds, long Evidence = 0)
{
    public static CheckResult Not { get; }

    /// <summary>True if the result describes the current cluster state rather than a single log entry.</summary>
    public bool IsLasting { get; private init; }

    /// <summary>Creates a passing result that the given log entry demonstrates.</summary>
    public static CheckResult At(long evidence) => new(true, evidence);

    /// <summary>Creates a result that describes the current cluster state.</summary>
    public static CheckResult Now(bool holds, LessonMoment moment) =>
        holds ? new(true, moment.Snapshot.EventNumber) { IsLasting = true } : Not;
}

/// <summary>An immutable condition that a lesson evaluates against the event log and cluster state.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract partial record LessonCheck
{
    public static LessonCheck Never { get; } = new Any([]);

    public static LessonCheck Always { get; } = new All([]);

    /// <summary>A description of the condition, for answer sheets.</summary>
    public abstract string Words { get; }

    /// <summary>The description to use inside another check's description. Compound checks get parentheses.</summary>
    private string NestedDescription => this is All or Any or InOrder ? $"({Words})" : Words;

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

    private static string ObserveEach(IEnumerable<LessonCheck> checks, LessonMoment moment) =>
        string.Join(' ', checks.Select(check => check.Observe(moment)).Distinct());

    private CheckResult LookIfNotCanceled(LessonMoment moment)
    {
        moment.Work?.ThrowIfCanceled();
        return Look(moment);
    }

    /// <summary>Passes if all nested checks pass, citing the latest log entry that any of them cites.</summary>
    public sealed record All(ImmutableArray<LessonCheck> Of) : LessonCheck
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

    public sealed record Any(ImmutableArray<LessonCheck> Of) : LessonCheck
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

    public sealed record Not(LessonCheck Of) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"it is not the case that {Of.NestedDescription}";

        /// <inheritdoc/>
        public override bool RunsAgain => Of.RunsAgain;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(!Of.Look(moment).Holds, moment);

        internal override string Observe(LessonMoment moment) => Of.Observe(moment);
    }

    public sealed record InOrder(ImmutableArray<LessonCheck> Of) : LessonCheck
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
}
