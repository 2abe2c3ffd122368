using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Measures the harm in one finished run.</summary>
internal static class ImpactRecorder
{
    public static RunImpact Record(
        SimulationRun run, RunEvidence evidence, RunTimeline timeline, IReadOnlyList<ClusterSample> samples)
    {
        var history = evidence.ClientHistory;
        var ownPeriods = RecordSharedPeriods(evidence.File, history, timeline, samples);
        var before = (ownPeriods ?? timeline.Periods).FirstOrDefault(slice => slice.Period == RunPeriod.Before);
        var interrupted = FindInterrupted(history, new Instant(before?.Until ?? 0));
        var warmUp = new Instant((before ?? timeline.Intervals.FirstOrDefault())?.Until ?? 0);
        var lost = run.StopReason is null ? FindLostWrites(evidence) : null;
        var recoveryStart = evidence.Monitor.LastFaultTime?.Microseconds ?? FaultPeriod.GetWorkloadEnd(evidence.File);
        return new RunImpact(run.Scenario.Seed)
        {
            Periods = ownPeriods,
            LostWrites = lost?.Length,
            LastLostWriteAt = lost is [.., var last] ? last.IntendedAt.Microseconds : null,
            LostToConflicts = lost is [_, ..] writes ? CountConflicts(writes, evidence) : 0,
            InterruptedReads = interrupted.Count(kind => kind == HistoryKind.Read),
            InterruptedWrites = interrupted.Count(kind => kind != HistoryKind.Read),
            InSyncAfter = MeasureInSyncTime(run, evidence),
            RecoveryLimit = Math.Max(0, evidence.EndTime.Microseconds - recoveryStart),
            InitialClients = CountClients(history.Rows.TakeWhile(row => row.Invoked < warmUp)),
            Clients = CountClients(history.Rows),
        };
    }

    /// <summary>Returns the writes that 'no_lost_acked_writes' reports, or null if its verdict is unknown.</summary>
    private static ImmutableArray<HistoryRow>? FindLostWrites(RunEvidence evidence)
    {
        var verdict = AssertionEvaluator.Evaluate(new Assertion.NoLostWrites { Id = "lost" }, evidence);
        return verdict.Outcome == VerdictOutcome.Unknown ? null : verdict.Witness;
    }

    // Returns null if the timeline already has these periods, as it does in most runs.
    private static ImmutableArray<RunSlice>? RecordSharedPeriods(
        ScenarioFile file, History history, RunTimeline timeline, IReadOnlyList<ClusterSample> samples)
    {
        var length = timeline.Intervals.LastOrDefault()?.Until ?? 0;
        var faults = timeline.Faults
            .Select(fault => new FaultPeriod((long)Math.Round(fault.From * 1e6), (long)Math.Round(fault.Until * 1e6)))
            .Aggregate(file.SharedFaultPeriod ?? FaultPeriod.Plan(file), FaultPeriod.Combine);
        if (faults.From >= length)
        {
            return timeline.Faults.IsEmpty
                ? null
                : [.. timeline.Periods.Select(slice => slice with { Period = RunPeriod.All })];
        }

        var end = Math.Max(faults.Until, faults.From + faults.MinLength);
        var until = end > faults.From ? Math.Min(length, end) : length;
        var during = timeline.Periods.FirstOrDefault(slice => slice.Period == RunPeriod.During);
        return (during?.From, during?.Until) == (faults.From, until)
            ? null
            : TimelineRecorder.RecordPeriods(history, faults.From, until, length, samples);
    }

    private static List<HistoryKind> FindInterrupted(History history, Instant faultStart) =>
    [
        .. from operation in history.Operations
           where operation.DoneBy is null && operation.IntendedAt < faultStart
           where operation.Attempts[^1].Returned is not { } end || end >= faultStart
           select operation.Kind,
    ];

    // A write that lost to an older one, or left no value at all, points to a fault instead.
    private static int CountConflicts(ImmutableArray<HistoryRow> lost, RunEvidence evidence)
    {
        if (evidence.File.Cluster.Node.VersionMode == VersionMode.Dotted || CanDestroyRows(evidence.File))
        {
            return 0;
        }

        var winners = evidence.History.Registers
            .SelectMany(key => key.Rows[^1].Seen.Select(key.WriterOf)).OfType<HistoryRow>()
            .ToLookup(write => write.Key);
        return lost.Count(write => winners[write.Key].Any(winner => !winner.Precedes(write)));
    }

    // A destroyed write that is later overwritten looks like one that lost a conflict.
    private static bool CanDestroyRows(ScenarioFile file) => file.Faults.Any(fault => fault.What switch
    {
        PlannedAction.Crash crash => crash.Loss == CrashLoss.Disk || file.Cluster.Node.BufferedWrites is not null,
        _ => fault.What is PlannedAction.Rollback or PlannedAction.BitFlip,
    });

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
