using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>
/// Changes a verdict to unknown if the evidence of a real run does not support it. The checkers assume the complete
/// evidence of a simulation.
/// </summary>
internal sealed class VerdictScreen(RealRunObservations run, TraceAudit audit, AssertionMonitor monitor)
{
    private const string InterruptedMessage = "The run was interrupted, so this assertion could not be decided.";

    /// <summary>Explains why the log does not show how the stored data changed, or is null if it does.</summary>
    public string? StorageProblem => TraceProblem ?? DiskProblem ?? audit.Problem;

    /// <summary>Explains why the log lacks events, or is null if every trace was read to its end.</summary>
    public string? TraceProblem => run.Nodes.Select(node => node.TraceProblem).OfType<string>().FirstOrDefault();

    /// <summary>Explains why lost writes cannot be counted, or is null if they can.</summary>
    public string? LossProblem => DiskProblem ?? TraceProblem;

    private string? DiskProblem => run.Nodes.Select(node => node.DiskProblem).OfType<string>().FirstOrDefault();

    public AssertionVerdict Apply(Assertion assertion, AssertionVerdict verdict)
    {
        var reason = FindMissingEvidence(assertion) is { } missing
            ? $"This assertion could not be observed. {missing}"
            : run.InterruptedBecause is not null && NeedsWholeRun(assertion, verdict) ? InterruptedMessage
            : verdict.Outcome == VerdictOutcome.Fail ? FindDoubtAboutFailure(assertion)
            : null;
        return reason is null ? verdict : verdict with
        {
            Outcome = VerdictOutcome.Unknown,
            Sentence = reason,
            Lines = [],
            Witness = [],
            Measured = Measurement.None with { Metric = verdict.Measured!.Metric },
        };
    }

    private string? FindMissingEvidence(Assertion assertion) => assertion switch
    {
        Assertion.Converged or Assertion.Eventually or Assertion.HintsDrained => StorageProblem,
        Assertion.MerkleEqual or Assertion.SetComplete => DiskProblem,
        Assertion.NoLostWrites or Assertion.NoResurrection or Assertion.Durable => LossProblem,
        Assertion.Available or Assertion.Latency or Assertion.Recovered or Assertion.Siblings
            or Assertion.NoWorse { Figure: not ServiceMetric.StaleReads } => null,
        _ => TraceProblem, // Only the traces show suspicions, and which versions a write superseded.
    };

    // One counterexample refutes a safety property, whatever happens later. A rate can still change.
    private static bool NeedsWholeRun(Assertion assertion, AssertionVerdict verdict) => assertion switch
    {
        Assertion.HintsDrained => false,
        Assertion.Linearizable or Assertion.Regular or Assertion.Session or Assertion.Siblings
            or Assertion.NobodySuspects or Assertion.StaleReads { Max: 0 } => verdict.Outcome != VerdictOutcome.Fail,
        _ => true,
    };

    private string? FindDoubtAboutFailure(Assertion assertion) => assertion switch
    {
        Assertion.Converged converged when monitor.ConvergedSince is null =>
            FindShortWait(converged.Within, monitor.MissingWrite is null ? monitor.LastWriteTime : null),
        Assertion.Converged converged when monitor.CaughtUpAt - monitor.LastFaultTime > converged.Within =>
            FindDoubtfulRepair(monitor.CaughtUpAt!.Value),
        Assertion.Eventually eventually => monitor.GetStateReachedTime(eventually) is { } reached
            ? FindDoubtfulRepair(reached)
            : FindShortWait(eventually.Within, monitor.GetLastWriteTime(eventually)),
        _ => null,
    };

    // The runner waits for the time limit, but a node can receive a write long after its client has given up. A wait
    // that is short by less than one sample interval counts as complete.
    private string? FindShortWait(TimeSpan within, Instant? lastWrite)
    {
        var start = new[] { monitor.LastFaultTime, lastWrite }.Max() ?? Instant.Zero;
        return run.End - start + AssertionMonitor.SampleInterval >= within ? null
            : $"The run ended {VerdictFormatter.FormatDuration(run.End - start)} after the last fault or write, before "
                + $"the limit of {VerdictFormatter.FormatDuration(within)} had passed. Increase 'settle'.";
    }

    private string? FindDoubtfulRepair(Instant at) => !audit.IsDoubtfulRepair(at) ? null
        : "The time limit seems to have been exceeded, but a node that crashed may have stored the last missing write "
            + "without tracing it.";
}
