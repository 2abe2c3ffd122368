using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Measures the harm in one finished run.</summary>
internal static class ImpactRecorder
{
    public static RunImpact Record(
        SimulationRun run, RunEvidence evidence, RunTimeline timeline, IReadOnlyList<ClusterSample> samples) =>
        Record(evidence, timeline, samples, canCountLosses: run.StopReason is null, run.TransfersEndedAt) with
        {
            SkippedActions = SkippedActionFinder.Find(run, evidence.File) is [_, ..] skipped ? skipped : null,
            Changes = RunChanges.Measure(run) is [_, ..] changes ? changes : null,
            RestartedNodes = run.NodesRestartedAtEnd is [_, ..] nodes ? [.. nodes.Select(node => node.Value)] : null,
        };

    /// <summary>Measures what simulated and real runs have in common.</summary>
    /// <param name="transfersEndedAt">Zero if no transfer began, or null if one is still in progress.</param>
    public static RunImpact Record(
        RunEvidence evidence, RunTimeline timeline, IReadOnlyList<ClusterSample> samples, bool canCountLosses,
        Instant? transfersEndedAt)
    {
        // The table counts held requests as failed in every profile, but the plain profile's evidence has no marks.
        var history = HeldRequests.Mark(evidence.ClientHistory, evidence.File, evidence.FaultEndTimes, evidence.Log);
        var seed = evidence.Scenario.Seed;
        var periods = new PeriodRecorder(evidence.File, timeline, seed).Record(history, samples, evidence.EndTime);
        var before = periods.FirstOrDefault(period => period.Id.Kind == RunPeriod.Before)?.Slice;
        var warmUp = new Instant((before ?? timeline.Intervals.FirstOrDefault())?.Until ?? 0);
        var lost = canCountLosses ? LossCounter.Count(evidence) : null;
        var recoveryStart = evidence.Monitor.LastFaultTime?.Microseconds ?? FaultPeriod.GetWorkloadEnd(evidence.File);
        return new RunImpact(seed)
        {
            PlannedPeriods = periods,
            HeldRequests = history.Operations.Count(operation => operation.IsHeld),
            LostWrites = (int?)(lost?.Kinds.Puts + lost?.Kinds.Deletes + lost?.Kinds.SetAdditions),
            LossKinds = lost?.Kinds ?? default(LossKinds),
            MayHideLosses = LossCounter.MayHideLosses(evidence.File, history),
            LastLostWriteAt = lost?.Last?.IntendedAt.Microseconds,
            MostSiblings = history.Registers.SelectMany(key => key.Reads).Max(read => (int?)read.LiveCount) ?? 0,
            InSyncAfter = MeasureInSyncTime(evidence, transfersEndedAt),
            RecoveryLimit = Math.Max(0, evidence.EndTime.Microseconds - recoveryStart),
            InitialClients = CountClients(history.Rows.TakeWhile(row => row.Invoked < warmUp)),
            Clients = CountClients(history.Rows),
        };
    }

    private static long? MeasureInSyncTime(RunEvidence evidence, Instant? transfersEndedAt)
    {
        if (ConvergenceAssertions.Measure(evidence) is not { } convergence || transfersEndedAt is not { } moved)
        {
            return null;
        }

        var transferTime = moved.Microseconds - (evidence.Monitor.LastFaultTime ?? moved).Microseconds;
        return Math.Max(Instant.After(convergence).Microseconds, transferTime);
    }

    private static int CountClients(IEnumerable<HistoryRow> rows) =>
        rows.Select(row => row.Process).OfType<string>().Distinct().Count();
}
