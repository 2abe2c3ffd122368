using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Engine.Lessons.Checks.CheckWording;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks the verdict of a scenario assertion.</summary>
/// <param name="Because">Text that the verdict's explanation must contain, if any.</param>
/// <param name="MaxFaults">The maximum number of faults, crashes and pauses, or null for no limit.</param>
internal sealed record VerdictCheck(string Assertion, VerdictOutcome Outcome, string? Because, int? MaxFaults) : LessonCheck
{
    /// <summary>Limits the check to one key, which a counterexample must contain (fail) or omit (pass).</summary>
    public Key? Key { get; init; }

    /// <summary>True if the counterexample must involve a request that the student made in this step.</summary>
    public bool IsMine { get; init; }

    /// <inheritdoc/>
    public override string Words => $"the verdict of assertion {Assertion}" + FormatIfPresent(" for key {0}", Key) + $" is '{Outcome.ToString().ToLowerInvariant()}'"
        + (IsMine ? " for a request made in this step" : "") + FormatIfPresent(", with '{0}' in its explanation", Because) + (MaxFaults is { } max
            ? $", after at most {FormatCount(max, "fault")}" : "");

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment)
    {
        if (CountFaults(moment) > (MaxFaults ?? int.MaxValue))
        {
            return CheckResult.Not;
        }

        var verdict = moment.Judge().FirstOrDefault(one => one.Id == Assertion && one.Sentence.Contains(Because ?? "", StringComparison.OrdinalIgnoreCase));
        return verdict is null ? CheckResult.Not
            : Key is not null || IsMine ? CheckCounterexample(verdict, moment)
            : verdict.Outcome != Outcome ? CheckResult.Not
            : CheckResult.At(verdict.Lines.IsEmpty ? moment.Snapshot.EventNumber : verdict.Lines[^1]);
    }

    internal override string Observe(LessonMoment moment) =>
        CountFaults(moment) is var faults && faults > MaxFaults ? $"The step has {FormatCount(faults, "fault")}."
        : moment.Judge().FirstOrDefault(one => one.Id == Assertion)?.Sentence ?? $"The scenario has no assertion with the ID '{Assertion}'.";

    private static int CountFaults(LessonMoment moment) => moment.Entries
        .Count(entry => entry.What is WorldEvent.FaultInjected or WorldEvent.NodeCrashed or WorldEvent.NodePaused or WorldEvent.BitFlipped);

    private CheckResult CheckCounterexample(AssertionVerdict verdict, LessonMoment moment)
    {
        var studentEntries = IsMine ? StudentRequest.FindInCurrentStep(moment).Select(studentRequest => studentRequest.RequestEntryNumber).ToHashSet() : null;
        var row = verdict.Witness.FirstOrDefault(row => (Key is null || row.Key == Key) && studentEntries?.Contains(row.BeginLine) != false);
        return Outcome != VerdictOutcome.Fail ? CheckResult.Now(row is null && verdict.Outcome != VerdictOutcome.Unknown, moment)
            : row is null ? CheckResult.Not
            : CheckResult.At(row.BeginLine);
    }
}
