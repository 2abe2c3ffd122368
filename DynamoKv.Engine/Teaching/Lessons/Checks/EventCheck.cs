using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Engine.Lessons.Checks.CheckWording;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that an event occurred at least as many times as the filter specifies.</summary>
/// <param name="IsEver">True to also count events from before the step began.</param>
internal sealed record EventCheck(EventFilter Event, bool IsEver = false) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words =>
        (EventKind.Find(Event.Kind)?.Summary ?? Event.Kind) + FormatIfPresent(" on node {0}", Event.Node) + FormatIfPresent(", involving node {0}", Event.Owner)
        + FormatIfPresent(" for key {0}", Event.Key)
        + (Event.Nth > 1 ? $" ({Event.Nth} times)" : "") + (IsEver ? " during or before this step" : "");

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        (IsEver ? moment.Log : moment.Entries).Where(Event.Fits).Skip(Event.Nth - 1).FirstOrDefault() is { } found ? CheckResult.At(found.Number) : CheckResult.Not;

    internal override string Observe(LessonMoment moment) =>
        (IsEver ? moment.Log : moment.Entries).Count(Event.Fits) is > 0 and var count
            ? $"The event occurred {FormatCount(count, "time")}."
            : "The event did not occur.";
}
