using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>Decides the assertions and computes the metrics of a real run, with the simulator's checkers.</summary>
internal sealed class RealRunEvaluator
{
    private readonly RealRunObservations _run;
    private readonly Scenario _scenario;
    private readonly ImmutableArray<TracedAttempt> _attempts;
    private readonly StoppedClusterState _final;
    private readonly TraceAudit _audit;
    private readonly List<LogEntry> _log;

    private RealRunEvaluator(RealRunObservations run)
    {
        // The final reads must follow every client operation.
        var lastAttempt = run.Attempts.Max(one => one.Returned ?? one.Abandoned ?? (Instant?)one.Invoked);
        _run = lastAttempt > run.End ? run with { End = lastAttempt.Value } : run;
        _scenario = run.File.ToScenario(run.Seed);
        _final = new StoppedClusterState(_scenario, run.Nodes);
        var traces = RealRunLog.MergeTraces(run.Nodes);
        _attempts = TracedAttempt.Match(run.Attempts, traces);
        var timeline = RealRunLog.Interleave(traces, run.Faults, _attempts);
        _audit = new TraceAudit(timeline, run.Nodes.Where(node => node.TraceProblem is null)
            .Select(node => node.Disk?.Data).OfType<DiskState>());
        _log = RealRunLog.Complete(timeline, _audit, run.Nodes, _run.End);
    }

    /// <summary>Evaluates a run whose nodes have stopped.</summary>
    public static RealRunResult Evaluate(RealRunObservations observations) => new RealRunEvaluator(observations).Run();

    private RealRunResult Run()
    {
        var cluster = new ReplayedCluster(_scenario, _log, _final);
        var watch = new AssertionMonitor(_run.File, cluster, measuresConvergence: true);
        var sampler = new ClusterSampler(cluster, ScenarioTimeline.CreateGrid(_run.File))
        {
            NodeRecorder = CreateNodeRecorder(cluster, new VerdictScreen(_run, _audit, watch)),
        };
        do
        {
            var next = sampler.NextSampleTime;
            cluster.AdvanceTo(next < _run.End ? next : _run.End, watch);
            sampler.Sample(isLast: cluster.Now >= _run.End);
        }
        while (cluster.Now < _run.End);

        var monitor = watch.TakeSnapshot();
        var screen = new VerdictScreen(_run, _audit, monitor);
        var plannedEnd = _run.InterruptedBecause is null ? _run.End : new Instant(long.MaxValue);
        var snapshot = CreateSnapshot();
        var evaluation = new RunEvaluation(_run.File, snapshot, monitor, plannedEnd);
        var checkedOutcome = evaluation.RunToEnd();
        var outcome = checkedOutcome with
        {
            Verdicts = [.. _run.File.Assertions.Zip(checkedOutcome.Verdicts, screen.Apply)],
        };
        var (figures, metrics) = SweepCellRunner.Measure(outcome, sampler);
        var warnings = ModelWarnings.Detect(_run.File, outcome.History, metrics, backgroundRows: 0);
        var impact = _run.InterruptedBecause is null
            ? RecordImpact(evaluation.CollectEvidence(), metrics.Timeline!, sampler, screen, snapshot.PlannedChanges)
            : null;
        var record = RunRecord.FromOutcome(_run.File.Name, cell: "", outcome, figures)
            .WithMetrics(RemoveUnobserved(metrics with { Warnings = warnings, Impact = impact }, screen));
        return new RealRunResult(outcome, record, [.. _run.Nodes.Select(node => node.Id)], _log);
    }

    // A replica does not trace its reads, and a real node has no service queue.
    private NodeRecorder CreateNodeRecorder(ReplayedCluster cluster, VerdictScreen screen)
    {
        var coordinated = _log.Where(entry => entry.What is TraceEvent.Coordinating)
            .ToLookup(entry => entry.Node, entry => entry.At);
        return new NodeRecorder(
            _scenario.Members.Select(member => member.Id),
            metric => metric == NodeMetricCatalog.FailedRequests
                || (metric == NodeMetricCatalog.CoordinatedRequests && screen.TraceProblem is null)
                || (metric == NodeMetricCatalog.Hints && screen.StorageProblem is null),
            node => new NodeWork { CoordinatedRequests = coordinated[node].Count(at => at < cluster.Now) });
    }

    private RunImpact RecordImpact(
        RunEvidence evidence, RunTimeline timeline, ClusterSampler sampler, VerdictScreen screen,
        ImmutableArray<PlannedChange> changes)
    {
        var unfinished = changes
            .Select(change => change.DescribeProblem() is var (what, why) ? new SkippedAction(what, why) : null)
            .OfType<SkippedAction>().Distinct().ToList();
        var impact = ImpactRecorder.Record(
            evidence, timeline, sampler.IntervalSamples, canCountLosses: screen.LossProblem is null,
            ObservedChanges.FindTransfersEnd(_log));
        return impact with
        {
            AreStaleReadsUnknown = screen.TraceProblem is not null,
            CopiedKeys = sampler.CountCopiedKeys(impact),
            FaultEffects = new FaultEffectRecorder(evidence, impact, sampler.IntervalSamples)
                .Measure(FaultEffectRecorder.Plan(evidence.File)),
            IsRecoveryUnknown = screen.StorageProblem is not null,
            SkippedActions = unfinished.Count > 0 ? unfinished : null,
        };
    }

    private RunSnapshot CreateSnapshot()
    {
        var stored = _final.ToFinalState();
        var (names, records) = ObservedHistory.ToClientRecords(_attempts);
        var traced = new TracedOperationIndex(_log, stored.Nodes, _attempts);
        using var hasher = new LogHasher(_log);
        return new RunSnapshot
        {
            Scenario = _scenario,
            Now = _run.End,
            Steps = 0,
            Log = new LogPrefix(_log, _log.Count),
            Hash = new Lazy<string>(hasher.ComputeHash()),
            StopReason = _run.InterruptedBecause,
            ClientNames = names,
            ClientRecords = records,
            UnservedRequests = [],
            UnstartedFaults = _run.UnstartedFaults,
            PlannedChanges = ObservedChanges.Read(_run.PlannedChanges, _log),
            StoredState = stored,
            FaultEndTimes = _run.PlannedFaultEnds.ToDictionary(end => end.Key, end => FindRealEnd(end.Key, end.Value)),
            RecordedHistory = ObservedHistory.Build(_attempts, traced, RunEvidence.GetHistoryReaderOptions(_run.File)),
        };
    }

    // A restart or a resume does not name its fault, so the planned time identifies the actions that end a fault.
    private Instant? FindRealEnd(string fault, Instant planned)
    {
        var actions = _run.Faults.Where(action => action.PlannedAt == planned).ToList();
        var heal = actions.SelectMany(action => action.Events)
            .FirstOrDefault(entry => entry.What is WorldEvent.FaultHealed healed && healed.Fault == fault);
        return heal?.At ?? actions.Max(action => (Instant?)action.At)
            ?? (_run.InterruptedBecause is null ? planned : null);
    }

    private SweepRun RemoveUnobserved(SweepRun metrics, VerdictScreen screen)
    {
        List<string> unobserved = [];
        if (screen.StorageProblem is not null || _run.InterruptedBecause is not null)
        {
            unobserved.AddRange([MetricCatalog.ConvergenceTime.Name, MetricCatalog.HintDrainTime.Name]);
        }

        if (screen.StorageProblem is not null)
        {
            unobserved.AddRange([MetricCatalog.Divergence.Name, MetricCatalog.HintsKept.Name]);
            metrics.Series.Clear();
            var timeline = metrics.Timeline!;
            metrics = metrics with { Timeline = timeline.WithoutSamples() with { ByNode = timeline.ByNode } };
        }

        unobserved.ForEach(name => metrics.Figures.Remove(name));
        return metrics with { Unreached = metrics.Unreached.RemoveAll(unobserved.Contains) };
    }
}
