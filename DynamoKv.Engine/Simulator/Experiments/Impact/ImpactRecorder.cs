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
        var plan = evidence.File.SharedFaultPeriod ?? FaultPeriod.Plan(evidence.File);
        var ownPeriods = RecordSharedPeriods(plan, history, timeline, samples);
        var before = (ownPeriods ?? timeline.Periods).FirstOrDefault(slice => slice.Period == RunPeriod.Before);
        var warmUp = new Instant((before ?? timeline.Intervals.FirstOrDefault())?.Until ?? 0);
        var lost = run.StopReason is null ? LossCounter.Count(evidence) : null;
        var recoveryStart = evidence.Monitor.LastFaultTime?.Microseconds ?? FaultPeriod.GetWorkloadEnd(evidence.File);
        return new RunImpact(run.Scenario.Seed)
        {
            Periods = ownPeriods,
            PlannedPeriods = RecordPlannedPeriods(plan, history, timeline, run.Scenario.Seed),
            LostWrites = (int?)(lost?.Kinds.Puts + lost?.Kinds.Deletes + lost?.Kinds.SetAdditions),
            LossKinds = lost?.Kinds ?? default(LossKinds),
            LastLostWriteAt = lost?.Last?.IntendedAt.Microseconds,
            MostSiblings = history.Registers.SelectMany(key => key.Reads).Max(read => (int?)read.LiveCount) ?? 0,
            InSyncAfter = MeasureInSyncTime(run, evidence),
            RecoveryLimit = Math.Max(0, evidence.EndTime.Microseconds - recoveryStart),
            InitialClients = CountClients(history.Rows.TakeWhile(row => row.Invoked < warmUp)),
            Clients = CountClients(history.Rows),
        };
    }

    private static ImmutableArray<PeriodSlice>? RecordPlannedPeriods(
        FaultPeriod plan, History history, RunTimeline timeline, ulong seed)
    {
        var length = timeline.Intervals.LastOrDefault()?.Until ?? 0;
        if (plan.HasUnplannedFaults || !plan.Spans.Any(span => span.From < length))
        {
            return null;
        }

        var periods = TimelineRecorder.RecordPooled(history, PeriodPlan.Divide(plan.Spans, seed, length));
        return [.. periods.Select(period => new PeriodSlice(period.Key, period.Slice))];
    }

    // Returns null if the timeline already has these periods, as it does in most runs.
    private static ImmutableArray<RunSlice>? RecordSharedPeriods(
        FaultPeriod plan, History history, RunTimeline timeline, IReadOnlyList<ClusterSample> samples)
    {
        var length = timeline.Intervals.LastOrDefault()?.Until ?? 0;
        var faults = timeline.Faults
            .Select(fault => new FaultPeriod((long)Math.Round(fault.From * 1e6), (long)Math.Round(fault.Until * 1e6)))
            .Aggregate(plan, FaultPeriod.Combine);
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
