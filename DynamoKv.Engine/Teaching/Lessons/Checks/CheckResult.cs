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
