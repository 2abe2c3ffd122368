using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// Checks how quickly replicas converge or a node reaches a given state. Time is measured from the end of the last
/// fault, or from the last write if that is later.
/// </summary>
internal static class ConvergenceAssertions
{
    private const string FaultStillActiveMessage =
        "Convergence cannot be measured because a fault was active or a node was down until the end of the run.";
    private const string WorkStillPendingMessage =
        "Convergence cannot be measured yet because faults, client requests or script steps are still pending.";

    /// <summary>
    /// Returns the convergence time that all assertions and metrics use, or null if the replicas have not converged.
    /// It is the longer of two times: until the writes from before the last fault ended had reached every replica, and
    /// from the last fault or write until all replicas were identical with no hints left.
    /// </summary>
    public static TimeSpan? Measure(RunEvidence evidence)
    {
        var watch = evidence.Monitor;
        if (watch.ConvergedSince is not { } equal || watch.MissingWrite is not null)
        {
            return null;
        }

        var elapsed = GetElapsed(GetMeasurementStart(watch.LastFaultTime, watch.LastWriteTime).From, equal);
        var catchUpTime = (watch.CaughtUpAt - watch.LastFaultTime) ?? TimeSpan.Zero;
        return catchUpTime > elapsed ? catchUpTime : elapsed;
    }

    public static AssertionVerdict Evaluate(Assertion.Converged converged, RunEvidence evidence) =>
        Check(converged, evidence) with { Measured = Measurement.FromTime(Measure(evidence)) };

    public static AssertionVerdict Evaluate(Assertion.Eventually eventually, RunEvidence evidence)
    {
        var watch = evidence.Monitor;
        var from = GetMeasurementStart(watch.LastFaultTime, watch.GetLastWriteTime(eventually)).From;
        var reached = GetInconclusiveReason(evidence) is null ? watch.GetStateReachedTime(eventually) : null;
        var measured = Measurement.FromTime(reached is { } at ? GetElapsed(from, at) : null);
        return Check(eventually, evidence) with { Measured = measured };
    }

    private static AssertionVerdict Check(Assertion.Converged converged, RunEvidence evidence)
    {
        var watch = evidence.Monitor;
        if (GetInconclusiveReason(evidence) is { } reason)
        {
            return AssertionEvaluator.CreateVerdict(converged, "converged", VerdictOutcome.Unknown, reason);
        }

        if (watch.LastWriteTime is null && VacuousAssertionDetector.AreAllStoresEmpty(evidence))
        {
            return AssertionEvaluator.CreateVerdict(converged, "converged", VerdictOutcome.Unknown, "Nothing was written, so the replicas could not diverge.");
        }

        var backlogSummary = "";
        if (watch is { LastFaultTime: { } fault, LastWriteTime: { } write } && write > fault)
        {
            var catchUpTime = (watch.CaughtUpAt ?? evidence.EndTime) - fault;
            if (watch.MissingWrite is { } missing)
            {
                return AssertionEvaluator.CreateDivergenceFailure(converged, "converged", missing, evidence,
                    $"The replicas had not caught up {FormatDuration(catchUpTime)} after the last fault. ");
            }

            backlogSummary = $"All earlier writes had reached every replica, and their hints had been cleared, {FormatDuration(catchUpTime)} after the last fault";
            if (catchUpTime > converged.Within)
            {
                return AssertionEvaluator.CreateVerdict(
                    converged, "converged", VerdictOutcome.Fail, $"{backlogSummary}{FormatLimit(converged.Within)}");
            }

            backlogSummary += ". ";
        }

        var (from, startEvent) = GetMeasurementStart(watch.LastFaultTime, watch.LastWriteTime);
        if (watch.ConvergedSince is not { } equal)
        {
            return AssertionEvaluator.CreateDivergenceFailure(converged, "converged", watch.LastDivergence!, evidence,
                $"The replicas had not converged {FormatDuration(evidence.EndTime - from)} after {startEvent}. ");
        }

        var elapsed = GetElapsed(from, equal);
        var sentence = $"{backlogSummary}All replicas were identical and no hints remained "
            + $"{FormatDuration(elapsed)} after {startEvent}";
        return elapsed <= converged.Within
            ? AssertionEvaluator.CreateVerdict(converged, "converged", VerdictOutcome.Pass, $"{sentence}.")
            : AssertionEvaluator.CreateVerdict(converged, "converged", VerdictOutcome.Fail, sentence + FormatLimit(converged.Within));
    }

    private static AssertionVerdict Check(Assertion.Eventually eventually, RunEvidence evidence)
    {
        var (watch, state) = (evidence.Monitor, eventually.State);
        if (GetInconclusiveReason(evidence) is { } reason)
        {
            return AssertionEvaluator.CreateVerdict(eventually, "eventually", VerdictOutcome.Unknown, reason);
        }

        var (from, startEvent) = GetMeasurementStart(watch.LastFaultTime, watch.GetLastWriteTime(eventually));
        var sentence = watch.GetStateReachedTime(eventually) is { } at
            ? $"The condition {state} was met {FormatDuration(GetElapsed(from, at))} after {startEvent}"
            : $"The condition {state} was still not met {FormatDuration(evidence.EndTime - from)} after {startEvent}";
        return watch.GetStateReachedTime(eventually) is { } reached && reached - from <= eventually.Within
            ? AssertionEvaluator.CreateVerdict(eventually, "eventually", VerdictOutcome.Pass, $"{sentence}.")
            : AssertionEvaluator.CreateDivergenceFailure(
                eventually, "eventually",
                new Divergence(
                    sentence + FormatLimit(eventually.Within), state.Key,
                    [.. evidence.StoredState.Nodes.Select(node => node.Node)]),
                evidence);
    }

    private static string? GetInconclusiveReason(RunEvidence evidence) =>
        !evidence.Monitor.IsFaultFree ? FaultStillActiveMessage
            : evidence.EndTime < evidence.Monitor.PlannedUntil ? WorkStillPendingMessage
            : null;

    private static (Instant From, string What) GetMeasurementStart(Instant? fault, Instant? write) =>
        fault is { } last && !(write > last) ? (last, "the last fault")
        : write is { } lastWrite ? (lastWrite, "the last write")
        : (Instant.Zero, "the start of the run");

    // A condition that already held at the start counts as met immediately.
    private static TimeSpan GetElapsed(Instant from, Instant until) => until > from ? until - from : TimeSpan.Zero;

    private static string FormatLimit(TimeSpan within) => $". The limit is {FormatDuration(within)}.";
}
