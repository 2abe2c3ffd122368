using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.UI.Player.Navigation;

/// <summary>A marker on the timeline: a range of events for a fault, or one event for an assertion violation.</summary>
public sealed record TimelineMarker(long FirstEvent, long LastEvent, string Text, bool IsViolation)
{
    /// <summary>True if the fault is still active at the end of the log.</summary>
    public bool IsOngoing { get; init; }

    public bool HasEndedAt(long cursor) => !IsViolation && !IsOngoing && LastEvent <= cursor;

    /// <summary>Returns the markers for a run's faults, followed by those for its assertion violations.</summary>
    public static ImmutableArray<TimelineMarker> CreateAll(IReadOnlyRun session, IEnumerable<AssertionVerdict> verdicts) =>
    [
        .. session.FaultWindows.Select(window => new TimelineMarker(
            window.Line, Math.Max(window.Line, session.EventAt(window.Until)), Describe(session, window), false)
        {
            IsOngoing = window.IsOpen,
        }),
        .. GetFailedVerdicts(verdicts).SelectMany(verdict =>
            verdict.Lines.Select(line => new TimelineMarker(line, line, TextTemplate.Format(TimelineText.Violation, verdict.Id, verdict.Sentence), true))),
    ];

    public static IEnumerable<AssertionVerdict> GetFailedVerdicts(IEnumerable<AssertionVerdict> verdicts) =>
        verdicts.Where(verdict => verdict.Outcome == VerdictOutcome.Fail);

    // The window's own text starts with the fault's ID, which the Lab generates.
    private static string Describe(IReadOnlyRun session, FaultWindow window) =>
        session.ReadLog(window.Line, 1) is [{ What: WorldEvent.FaultInjected fault }] ? fault.Description
            : window.What;
}
