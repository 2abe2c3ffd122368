using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Checks a simulated run's assertions, computes its metrics, and caches the results until the run changes. Evaluation
/// proceeds in steps outside the run's lock, and concurrent callers share one evaluation. The run's lock guards the
/// properties.
/// </summary>
/// <param name="stored">The archived run being resumed, which supplies the initial results.</param>
internal sealed class RunEvaluator(SimulationState state, StoredRun? stored)
{
    /// <summary>Runs with more events are evaluated only on request, to avoid holding the lock too long.</summary>
    private const int MaxEventsUnderLock = 200_000;

    private readonly Lock _stepGate = new(); // Must be taken before the run's lock.
    private SimulationState.Progress? _evaluatedAt;
    private RunOutcome? _outcome;
    private Evaluation? _currentEvaluation;

    /// <summary>The assertion results for a stopped run. Empty until the final state has been evaluated.</summary>
    public ImmutableArray<AssertionVerdict> FinalVerdicts { get; private set; } = [];

    public ImmutableArray<AssertionVerdict> LatestVerdicts { get; private set; } = stored?.Verdicts ?? [];

    public RunMetrics? Metrics { get; private set; } = stored?.Figures;

    public bool HasEvaluated => _evaluatedAt is not null;

    /// <summary>Checks the assertions against the run so far. The caller must not hold the run's lock.</summary>
    public ImmutableArray<AssertionVerdict> EvaluateVerdicts() => GetVerdicts(Evaluate());

    /// <summary>Returns the outcome of the run so far. The caller must not hold the run's lock.</summary>
    public RunOutcome? EvaluateOutcome() => Evaluate()?.Judging.Outcome ?? state.ReadUnderLock(() => _outcome);

    /// <summary>Like <see cref="EvaluateVerdicts"/>, but periodically reports progress and yields the thread.</summary>
    public async Task<ImmutableArray<AssertionVerdict>> EvaluateVerdictsAsync(
        IProgress<double>? progress, CancellationToken cancellation)
    {
        var evaluation = StartOrJoinEvaluation();
        try
        {
            for (var timeSlice = new TimeSlicer(); evaluation is not null && Step(evaluation);)
            {
                cancellation.ThrowIfCancellationRequested();
                if (timeSlice.IsSliceExpired)
                {
                    progress?.Report(evaluation.Judging.Progress);
                    await timeSlice.YieldIfDueAsync(cancellation);
                }
            }
        }
        finally
        {
            StopSharing(evaluation);
        }

        return GetVerdicts(evaluation);
    }

    /// <summary>Evaluates a stopping run if its log is short. The caller must hold the run's lock.</summary>
    public void EvaluateIfShort()
    {
        if (!state.IsClosed && _evaluatedAt != state.Position && state.Log.Last <= MaxEventsUnderLock)
        {
            var outcome = state.Runner.BeginEvaluation().RunToEnd();
            CacheResults(state.Position, outcome, RunMetrics.Of(outcome.History));
        }
    }

    private Evaluation? Evaluate()
    {
        var evaluation = StartOrJoinEvaluation();
        while (evaluation is not null && Step(evaluation))
        {
        }

        return evaluation;
    }

    /// <summary>Starts or joins an evaluation. Returns null if the run is closed or the cache is up to date.</summary>
    private Evaluation? StartOrJoinEvaluation()
    {
        lock (state.Gate)
        {
            var position = state.Position;
            return state.IsClosed || _evaluatedAt == position ? null
                : _currentEvaluation?.Position == position ? _currentEvaluation
                : _currentEvaluation = new Evaluation(position, state.Runner.BeginEvaluation());
        }
    }

    /// <summary>Performs one step of an evaluation. Returns false when the evaluation is complete.</summary>
    private bool Step(Evaluation evaluation)
    {
        lock (_stepGate)
        {
            if (evaluation.Judging.Outcome is not null || evaluation.Judging.Step())
            {
                return evaluation.Judging.Outcome is null;
            }

            var outcome = evaluation.Judging.Outcome!;
            var metrics = RunMetrics.Of(outcome.History);
            lock (state.Gate)
            {
                CacheResults(evaluation.Position, outcome, metrics);
            }
        }

        StopSharing(evaluation);
        return false;
    }

    /// <summary>Keeps new callers from joining an evaluation. Those that have joined can still finish it.</summary>
    private void StopSharing(Evaluation? evaluation)
    {
        lock (state.Gate)
        {
            _currentEvaluation = _currentEvaluation == evaluation ? null : _currentEvaluation;
        }
    }

    private ImmutableArray<AssertionVerdict> GetVerdicts(Evaluation? evaluation) =>
        state.ReadUnderLock(() => evaluation is null ? LatestVerdicts : evaluation.Judging.Outcome!.Verdicts);

    private void CacheResults(SimulationState.Progress position, RunOutcome outcome, RunMetrics metrics)
    {
        if (_evaluatedAt is not { } previous || position.Steps >= previous.Steps)
        {
            (_evaluatedAt, _outcome, LatestVerdicts, Metrics) = (position, outcome, outcome.Verdicts, metrics);
        }

        if (state.StopReason is not null && position == state.Position)
        {
            FinalVerdicts = outcome.Verdicts;
        }
    }

    private sealed record Evaluation(SimulationState.Progress Position, RunEvaluation Judging);
}
