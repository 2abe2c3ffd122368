using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>Simulates and measures one run in short steps, so that the caller can cancel or do other work.</summary>
/// <param name="runner">A new run from <see cref="ScenarioRunner.CreateMeasured"/>.</param>
internal sealed class MeasuredRun(ScenarioRunner runner)
{
    // Few enough that the readers find the new events in the log's cache.
    private const int EventsPerStep = 500;

    private readonly ClusterSampler _sampler =
        new(new ObservedSimulation(runner.Run), ScenarioTimeline.CreateGrid(runner.File), runner.Run.Traffic)
        {
            NodeRecorder = runner.Run.CreateNodeRecorder(),
            Choices = new FaultChoices(runner.File),
        };

    private readonly RunLogReader _reader = new(runner.File);
    private readonly OverloadRecorder _overloads = new(runner.File);
    private RunEvaluation? _evaluation;

    /// <summary>The result, which is available after <see cref="Step"/> has returned false.</summary>
    public (RunOutcome Outcome, RunMetrics Figures, SweepRun Metrics) Result { get; private set; }

    /// <summary>Performs the next unit of work. Returns false once the result is available.</summary>
    public bool Step()
    {
        if (_evaluation is null)
        {
            Simulate();
            return true;
        }

        if (_evaluation.Step())
        {
            return true;
        }

        var outcome = _evaluation.Outcome!;
        var (figures, metrics) = SweepCellRunner.Measure(outcome, _sampler);
        var evidence = _evaluation.CollectEvidence();
        var impact = ImpactRecorder.Record(runner.Run, evidence, metrics.Timeline!, _sampler.IntervalSamples);
        var (overloads, waitsGrow) = _overloads.Find(runner.Run, outcome.History, impact.PlannedPeriods!);
        impact = impact with
        {
            Overloads = overloads,
            WaitsGrow = waitsGrow,
            CopiedKeys = _sampler.CountCopiedKeys(impact),
            BulkCopy = _sampler.Copies.FindLongest(
                runner.Run.Rebuilds, runner.Run.TransfersEndedAt is not null, impact.GetRecoveryEnd(evidence.EndTime),
                evidence.EndTime),
            FaultEffects = new FaultEffectRecorder(evidence, impact, _sampler.IntervalSamples)
                .Measure(runner.Run.FaultActivities),
            DrawnNodes = _sampler.DrawnNodes.Count > 0 ? [.. _sampler.DrawnNodes] : null,
        };
        metrics = metrics with { Impact = impact };
        var warnings = ModelWarnings.Detect(runner.File, outcome.History, metrics, _sampler.MaxBackgroundRows);
        if (runner.Run.MaxDelayedQueueLength >= ModelWarnings.MinGrowingQueueLength)
        {
            warnings = warnings.Add(ModelWarnings.SlowNodeQueue);
        }

        Result = (outcome, figures, metrics with { Warnings = warnings });
        return false;
    }

    private void Simulate()
    {
        var run = runner.Run;
        var target = _sampler.NextSampleTime < runner.End ? _sampler.NextSampleTime : runner.End;
        do
        {
            run.RunUntil(target, EventsPerStep);
            _reader.Read(new LogPrefix(run.Entries, run.Entries.Count));
            _sampler.ReadNewEvents();
        }
        while (run.Now == target && run.NextAt <= target); // A sample must follow all events of its instant.

        if (run.Now == target || runner.IsFinished)
        {
            _sampler.Sample(runner.IsFinished);
            _overloads.Sample(run);
            _evaluation = runner.IsFinished ? runner.BeginEvaluation(_reader) : null;
        }
    }
}
