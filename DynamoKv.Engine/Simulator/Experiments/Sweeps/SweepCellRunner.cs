using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using StalenessChecker = DynamoKv.Engine.Checking.Histories.Registers.Staleness;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Runs one sweep cell with one seed and computes every metric. All commands measure runs here.</summary>
internal static class SweepCellRunner
{
    public const string DivergentKeysSeries = "keys whose replicas differ";

    public const string PendingHintsSeries = "hints that wait";

    public static SweepRun Run(ScenarioFile file, ulong seed, CancellationToken stop)
    {
        using var runner = ScenarioRunner.CreateMeasured(file, seed);
        return Run(runner, onAdvanced: null, stop).Metrics;
    }

    /// <summary>Finishes and measures a run. The outcome computes its log hash only on request.</summary>
    /// <param name="runner">A new run from <see cref="ScenarioRunner.CreateMeasured"/>.</param>
    /// <param name="onAdvanced">Receives the simulated time that has passed since the previous call.</param>
    public static (RunOutcome Outcome, RunMetrics Figures, SweepRun Metrics) Run(
        ScenarioRunner runner, Action<TimeSpan>? onAdvanced, CancellationToken stop)
    {
        var measured = new MeasuredRun(runner);
        for (var before = runner.Run.Now; measured.Step(); before = runner.Run.Now)
        {
            stop.ThrowIfCancellationRequested();
            if (runner.Run.Now > before)
            {
                onAdvanced?.Invoke(runner.Run.Now - before);
            }
        }

        return measured.Result;
    }

    /// <summary>Computes the metrics of a finished run, which the sampler has followed from its start.</summary>
    public static (RunMetrics Figures, SweepRun Metrics) Measure(RunOutcome outcome, ClusterSampler sampler)
    {
        var gets = RunMetrics.MeasureLatencies(outcome.History, HistoryKind.Read);
        var puts = RunMetrics.MeasureLatencies(outcome.History, HistoryKind.Write, HistoryKind.Add);
        var figures = RunMetrics.Create(outcome.History, gets, puts);
        var timeline = TimelineRecorder.Record(outcome.History, sampler.Grid, sampler.IntervalSamples, [
            .. outcome.Faults.Select(fault => (fault.What, fault.From, fault.Until)),
            .. sampler.InstantFaults.Select(fault => (fault.What, fault.At, fault.At))]);
        var run = new SweepRun(
            outcome.IsAsExpected, RunCells.GetAveragedMetrics(figures), RunCells.GetProportions(figures),
            sampler.Series, [.. outcome.Faults.Select(ToSweepFault)], [.. outcome.Verdicts.Select(ToSweepVerdict)])
        {
            Waits = new(StringComparer.Ordinal),
            Quantiles = new(StringComparer.Ordinal),
            Timeline = timeline with { ByNode = sampler.NodeRecorder?.Finish(outcome.Seed, outcome.History, timeline) },
        };
        sampler.AddMetrics(run);
        AddLatencies(run, "get", gets);
        AddLatencies(run, "put", puts);
        AddVersionCounts(run, outcome.History);
        AddVersionStaleness(run.Figures, new StalenessChecker().Measure(outcome.History));
        Measurement[] measurements =
        [
            Measurement.FromTime(outcome.ConvergenceTime) with { Metric = MetricCatalog.ConvergenceTime.Name },
            MeasureHintDrainTime(sampler, outcome) with { Metric = MetricCatalog.HintDrainTime.Name },
            .. outcome.Verdicts.Select(verdict => verdict.Measured!),
        ];
        return (figures, measurements.Aggregate(run, AddMeasurement));
    }

    private static void AddLatencies(SweepRun run, string kind, LatencyReport latencies)
    {
        run.Waits!.Add(kind, latencies.ToHistogram());
        if (!latencies.Sorted.IsEmpty)
        {
            run.Figures.Add($"{kind} mean, ms", latencies.Sorted.Average(time => time.TotalMilliseconds));
        }
    }

    private static void AddVersionCounts(SweepRun run, History history)
    {
        int[] counts = [.. history.Registers.SelectMany(key => key.Reads).Select(read => read.LiveCount)];
        if (counts.Count(count => count > 0) is > 0 and var readsWithValue)
        {
            run.Shares.Add(MetricCatalog.SingleVersionReads.Name, [counts.Count(count => count == 1), readsWithValue]);
        }
    }

    private static SweepRun AddMeasurement(SweepRun run, Measurement measured)
    {
        if (measured.Share is { } share)
        {
            run.Shares.Add(measured.Metric, [share.Hits, share.Trials]);
        }
        else if (measured.Value is { } value)
        {
            run.Figures.Add(measured.Metric, value);
        }

        if (measured.Latencies is var (quantile, histogram))
        {
            run.Quantiles!.Add(measured.Metric, quantile);
            run.Waits!.Add(measured.Metric, histogram);
        }

        return measured.IsUnreached ? run with { Unreached = run.Unreached.Add(measured.Metric) } : run;
    }

    private static void AddVersionStaleness(SortedDictionary<string, double> metrics, StalenessReport report)
    {
        if (report.Reads > 0)
        {
            var missed = report.Stale.Select(read => (double)read.Versions).DefaultIfEmpty().ToArray();
            metrics.Add(MetricCatalog.MeanVersionStaleness.Name, missed.Sum() / report.Reads);
            metrics.Add(MetricCatalog.MaxVersionStaleness.Name, missed.Max());
        }
    }

    private static Measurement MeasureHintDrainTime(ClusterSampler sampler, RunOutcome outcome)
    {
        var healedAt = outcome.Faults.Select(fault => fault.Until).DefaultIfEmpty().Max();
        return sampler.PendingHints > 0 ? Measurement.Unreached
            : sampler.LastHintDeliveryTime is { } last && last >= healedAt ? new((last - healedAt).TotalMilliseconds)
            : Measurement.None;
    }

    private static SweepFault ToSweepFault(FaultWindow fault) =>
        new(fault.What, fault.From.SinceStart.TotalSeconds, fault.Until.SinceStart.TotalSeconds);

    private static SweepVerdict ToSweepVerdict(AssertionVerdict verdict) => new(
        verdict.Id, verdict.Kind, verdict.Outcome.ToString().ToLowerInvariant(), verdict.IsAsExpected, verdict.Sentence)
    {
        Metric = verdict.Measured!.Metric,
        IsMeasurement = verdict.Expected == Expected.Any,
    };
}
