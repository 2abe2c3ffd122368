using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Grading;

/// <summary>Decides whether a run gives every assertion its expected result.</summary>
internal static class ScenarioGoal
{
    /// <summary>Describes the exceeded limit, or each assertion that lacks its expected result, if any.</summary>
    public static string? FindProblem(GradedRun run)
    {
        if (run.Outcome is not { } outcome)
        {
            return run.ExceededLimit;
        }

        var problems = run.Scenario.Assertions.Zip(
            outcome.Verdicts, (assertion, verdict) => Check(assertion, verdict, outcome.History));
        return string.Join(' ', problems.OfType<string>()) is { Length: > 0 } text ? text : null;
    }

    /// <summary>
    /// Describes a request that the teacher's own run performed but that the student's moves prevented. A skipped
    /// request leaves no trace in the history, so it could hide a violation of a guarantee that must be kept.
    /// </summary>
    public static string? FindPreventedRequest(GradedRun run, IEnumerable<ManualAction> teacherActions) =>
        run.Scenario.Assertions.All(assertion => assertion.Expect != Expected.Fail)
        && teacherActions.Where(line => line.Action is RequestAction).Select(ScenarioMoves.Identify)
            .Except(run.Performed.Select(ScenarioMoves.Identify)).FirstOrDefault() is { } request
            ? $"The assertions could not be checked, because the assignment's request {request} was never sent."
            : null;

    private static string? Check(Assertion assertion, AssertionVerdict verdict, History history)
    {
        var subject = $"Assertion '{verdict.Id}' ({verdict.Kind})";
        return verdict switch
        {
            { Expected: Expected.Any } => null,
            { IsAsExpected: null } => $"{subject} could not be checked: {verdict.Sentence}",
            { IsAsExpected: false, Expected: Expected.Fail } =>
                $"{subject} must fail, but it passed: {verdict.Sentence}",
            { IsAsExpected: false } => $"{subject} must pass, but it failed: {verdict.Sentence}",
            { Outcome: VerdictOutcome.Pass } when LacksWrite(assertion, history) =>
                $"{subject} could not be checked: Nothing that it covers was written.",
            _ => null,
        };
    }

    // The checkers already return an unknown verdict if no read succeeded. These assertions also hold for any run
    // without a write, and a student controls whether there is one.
    private static bool LacksWrite(Assertion assertion, History history)
    {
        return assertion switch
        {
            Assertion.StaleReads stale => IsUnwritten(stale.Key),
            Assertion.Linearizable linearizable => IsUnwritten(linearizable.Key),
            Assertion.Regular regular => IsUnwritten(regular.Key),
            Assertion.Siblings or Assertion.NoFalseSiblings or Assertion.HintsDrained or Assertion.Session =>
                IsUnwritten(null),
            _ => false,
        };

        bool IsUnwritten(Key? key) =>
            !history.Rows.Any(row => row.IsWrite && row.MayHaveHappened && (key is null || row.Key == key));
    }
}
