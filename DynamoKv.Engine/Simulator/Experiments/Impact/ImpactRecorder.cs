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
        SimulationRun run, RunEvidence evidence, RunTimeline timeline, IReadOnlyList<ClusterSample> samples)
    {
        var history = evidence.ClientHistory;
        var periods = new PeriodRecorder(evidence.File, timeline, run.Scenario.Seed).Record(history, samples);
        var before = periods.FirstOrDefault(period => period.Id.Kind == RunPeriod.Before)?.Slice;
        var warmUp = new Instant((before ?? timeline.Intervals.FirstOrDefault())?.Until ?? 0);
        var lost = run.StopReason is null ? LossCounter.Count(evidence) : null;
        var recoveryStart = evidence.Monitor.LastFaultTime?.Microseconds ?? FaultPeriod.GetWorkloadEnd(evidence.File);
        return new RunImpact(run.Scenario.Seed)
        {
            PlannedPeriods = periods,
            LostWrites = (int?)(lost?.Kinds.Puts + lost?.Kinds.Deletes + lost?.Kinds.SetAdditions),
            LossKinds = lost?.Kinds ?? default(LossKinds),
            MayHideLosses = LossCounter.MayHideLosses(history),
            LastLostWriteAt = lost?.Last?.IntendedAt.Microseconds,
            MostSiblings = history.Registers.SelectMany(key => key.Reads).Max(read => (int?)read.LiveCount) ?? 0,
            InSyncAfter = MeasureInSyncTime(run, evidence),
            RecoveryLimit = Math.Max(0, evidence.EndTime.Microseconds - recoveryStart),
            InitialClients = CountClients(history.Rows.TakeWhile(row => row.Invoked < warmUp)),
            Clients = CountClients(history.Rows),
            SkippedActions = SkippedActionFinder.Find(run, evidence.File) is [_, ..] skipped ? skipped : null,
            Changes = RunChanges.Measure(run) is [_, ..] changes ? changes : null,
            RestartedNodes = run.NodesRestartedAtEnd is [_, ..] nodes ? [.. nodes.Select(node => node.Value)] : null,
        };
    }

    private static long? MeasureInSyncTime(SimulationRun run, RunEvidence evidence)
    {
        if (ConvergenceAssertions.Measure(evidence) is not { } convergence || run.TransfersEndedAt is not { } moved)
        {
            return null;
        }

        var transferTime = moved.Microseconds - (evidence.Monitor.LastFaultTime ?? moved).Microseconds;
        return Math.Max(Instant.After(convergence).Microseconds, transferTime);
    }

    private static int CountClients(IEnumerable<HistoryRow> rows) =>
        rows.Select(row => row.Process).OfType<string>().Distinct().Count();
}
