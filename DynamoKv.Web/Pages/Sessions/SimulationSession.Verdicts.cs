// The part of a session that judges its run.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions;

public sealed partial class SimulationSession
{
    private readonly Lock _judging = new();
    private readonly FaultFold _faults = new();
    private ImmutableArray<AssertionVerdict> _verdicts = [];
    private ImmutableArray<AssertionVerdict> _soFar = [];
    private RunOutcome? _outcome;
    private (long Steps, int Interventions, Instant Now)? _judgedAt;
    private JudgedMoment? _underWay;

    /// <inheritdoc/>
    public ScenarioFile Scenario { get; }

    /// <inheritdoc/>
    public Instant? End => _runner.End;

    /// <inheritdoc/>
    public ImmutableArray<AssertionVerdict> Verdicts
    {
        get
        {
            lock (_gate)
            {
                return _verdicts;
            }
        }
    }

    /// <inheritdoc/>
    public ImmutableArray<AssertionVerdict> JudgeSoFar() => VerdictsOf(JudgeNow());

    /// <inheritdoc/>
    public RunOutcome? JudgeRun()
    {
        var moment = JudgeNow();
        lock (_gate)
        {
            return moment is null ? _outcome : moment.Judging.Outcome;
        }
    }

    /// <inheritdoc/>
    public Task<ImmutableArray<AssertionVerdict>> JudgeSoFarAsync(IProgress<double>? progress, CancellationToken stop) => Task.Run(
        async () =>
        {
            var moment = BeginJudging();
            try
            {
                for (var pieces = new WorkPieces(); GoOn(moment);)
                {
                    stop.ThrowIfCancellationRequested();
                    if (pieces.IsOver)
                    {
                        progress?.Report(moment!.Judging.Share);
                        await pieces.RestAsync(stop);
                    }
                }
            }
            finally
            {
                Forget(moment);
            }

            return VerdictsOf(moment);
        },
        stop);

    /// <inheritdoc/>
    public ImmutableArray<FaultWindow> FaultWindows
    {
        get
        {
            lock (_gate)
            {
                return _faults.Windows(_run.Now);
            }
        }
    }

    /// <summary>
    /// The judging of the run as it stands, which goes on meanwhile; null: it is judged. Who asks at the same moment
    /// shares it.
    /// </summary>
    private JudgedMoment? BeginJudging()
    {
        lock (_gate)
        {
            if (_isDisposed || _judgedAt == Here)
            {
                return null;
            }

            return _underWay is { } moment && moment.Here == Here ? moment : _underWay = new JudgedMoment(Here, _runner.BeginJudging());
        }
    }

    private JudgedMoment? JudgeNow()
    {
        var moment = BeginJudging();
        while (GoOn(moment))
        {
        }

        return moment;
    }

    /// <summary>Judges the next piece, and nobody judges this run meanwhile; false: all is judged.</summary>
    private bool GoOn(JudgedMoment? moment)
    {
        if (moment is null)
        {
            return false;
        }

        lock (_judging)
        {
            if (moment.Judging.Outcome is not null || moment.Judging.GoOn())
            {
                return moment.Judging.Outcome is null;
            }

            var outcome = moment.Judging.Outcome!;
            var figures = RunFigures.Of(outcome.History);
            lock (_gate)
            {
                Learn(moment.Here, outcome, figures);
            }
        }

        Forget(moment);
        return false;
    }

    /// <summary>Who shares it has it still.</summary>
    private void Forget(JudgedMoment? moment)
    {
        lock (_gate)
        {
            _underWay = _underWay == moment ? null : _underWay;
        }
    }

    private ImmutableArray<AssertionVerdict> VerdictsOf(JudgedMoment? moment)
    {
        lock (_gate)
        {
            return moment is null ? _soFar : moment.Judging.Outcome!.Verdicts;
        }
    }

    /// <summary>Under the lock: judges a run that goes no further, if that is soon done.</summary>
    private void JudgeAtOnce()
    {
        if (!_isDisposed && _judgedAt != Here && _run.Log.Count <= MostLinesToJudge)
        {
            var outcome = _runner.BeginJudging().ToEnd(); // whose hash is made when somebody asks
            Learn(Here, outcome, RunFigures.Of(outcome.History));
        }
    }

    /// <summary>Without the lock: what is kept of a long run that is over are its last verdicts, and not those of halfway.</summary>
    private void JudgeWhenOver()
    {
        bool isOver;
        lock (_gate)
        {
            isOver = IsOver;
        }

        if (isOver)
        {
            JudgeNow();
        }
    }

    private void Learn((long Steps, int Interventions, Instant Now) here, RunOutcome outcome, RunFigures figures)
    {
        if (_judgedAt is not { } judged || here.Steps >= judged.Steps)
        {
            (_judgedAt, _outcome, _soFar, _figures) = (here, outcome, outcome.Verdicts, figures);
        }

        if (_stoppedBecause is not null && here == Here)
        {
            _verdicts = outcome.Verdicts; // there will be no others
        }
    }

    private (long Steps, int Interventions, Instant Now) Here => (_run.Steps, _run.Interventions.Count, _run.Now);

    private bool IsOver => End is { } end && _run.Now >= end;

    private void StopAtEnd()
    {
        if (_stoppedBecause is null && IsOver)
        {
            Stop(string.Create(
                CultureInfo.InvariantCulture,
                $"The scenario ended after {End!.Value.SinceStart.TotalSeconds:0.###} s. You can review the run, or fork it at an earlier event to try something else."));
        }
    }

    private sealed record JudgedMoment((long Steps, int Interventions, Instant Now) Here, Judging Judging);
}
