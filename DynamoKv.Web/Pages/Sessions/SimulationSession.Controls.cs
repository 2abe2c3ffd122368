// The part of a session that people steer.
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.Sessions;

public sealed partial class SimulationSession : IRunControls
{
    /// <summary>The most engine steps that one step forward takes to find a new log entry.</summary>
    private const int MaxStepsForward = 100_000;

    /// <summary>A past of so many engine steps is simulated again before anybody could read that it is.</summary>
    private const long ShortPast = 10_000;

    /// <summary>Engine steps between two looks at the clock on a jump.</summary>
    private const long StepsOfPiece = 256;

    /// <summary>How long others may wait at a time while the run jumps.</summary>
    private static readonly TimeSpan LongestPiece = TimeSpan.FromMilliseconds(25);

    private readonly List<string> _scenarioLines = [];
    private int _told; // interventions that are among them, or were planned

    /// <inheritdoc cref="IRunControls.KeepAwake"/>
    public IDisposable KeepAwake()
    {
        Change(() => _holds++);
        return new RunHold(() => Change(() => _holds--));
    }

    /// <inheritdoc/>
    public IDisposable KeepOpen()
    {
        Change(() => _keepers++);
        return new RunHold(() => Change(() => _keepers--));
    }

    /// <inheritdoc/>
    public void SetSpeed(double virtualSecondsPerSecond)
    {
        if (!(virtualSecondsPerSecond is >= SimulationOptions.MinSpeed and <= SimulationOptions.MaxSpeed))
        {
            throw new ArgumentException(
                $"The speed must be between {SimulationOptions.MinSpeed} and {SimulationOptions.MaxSpeed:F0} simulated seconds per second of real time.");
        }

        Change(() => _pacer.Speed = virtualSecondsPerSecond);
    }

    /// <inheritdoc/>
    public void Pause() => Change(() =>
    {
        _isPaused = true;
        FailAll(new RunPausedException(
            "The run was paused before the response arrived, so the outcome is unknown. "
            + $"Resume the run with POST /api/v1/runs/{Name}/control {{\"action\": \"play\"}} and read the key to check the result."));
    });

    /// <inheritdoc/>
    public void Resume() => Change(() => _isPaused = false);

    /// <inheritdoc/>
    public void StepForward() => Act(() =>
    {
        var before = _run.Log.Count;
        for (var step = 0; step < MaxStepsForward && _run.Log.Count == before && StepOnce(); step++)
        {
        }
    });

    /// <inheritdoc/>
    public void MoveTo(Instant time, CancellationToken cancellation = default)
    {
        // In pieces, so that others who use the run are served in between.
        for (var isThere = false; !isThere;)
        {
            cancellation.ThrowIfCancellationRequested();
            isThere = true; // a run that was closed meanwhile
            Change(() => isThere = MoveOn(time));
        }
    }

    /// <inheritdoc/>
    public void Apply(ScenarioAction action) => Act(() =>
    {
        _run.Apply(action);
        Note();
    });

    /// <inheritdoc/>
    public FaultInCourse Apply(PlannedFault fault)
    {
        FaultInCourse? begun = null;
        Act(() =>
        {
            _run.Apply(new PlanFaultAction(fault));
            Note();
            begun = _run.FaultsInCourse.FirstOrDefault(one => one.Fault == fault);
        });
        return begun ?? new FaultInCourse(fault, null, []); // over at once: a bit that flipped, a node that joins
    }

    /// <inheritdoc/>
    public ImmutableArray<FaultInCourse> FaultsInCourse
    {
        get
        {
            lock (_gate)
            {
                return _run.FaultsInCourse;
            }
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> ScenarioLines
    {
        get
        {
            lock (_gate)
            {
                for (; _told < _run.Interventions.Count; _told++)
                {
                    if (_run.Interventions[_told] is { IsPlanned: false } done)
                    {
                        _scenarioLines.Add($"- {{ at: {done.At}s, {done.Action.ToScenarioLine()} }}");
                    }
                }

                return [.. _scenarioLines];
            }
        }
    }

    /// <inheritdoc/>
    public Task<IClusterSession> ForkAsync(long eventNumber, OpeningWatch? watch = null)
    {
        RunCopy copy;
        IReadOnlyList<ClusterSnapshot> past;
        lock (_gate)
        {
            _lastUsed = _time.GetTimestamp();
            eventNumber = Math.Clamp(eventNumber, 0, _run.Log.Count);
            (copy, past) = (_run.CopyAt(eventNumber), _projection.Until(eventNumber));
        }

        // Done again beside this run, which goes on for everybody else.
        var plan = new RunPlan(Scenario, _run.Scenario.Seed) { Past = past, Stop = watch?.Stop ?? CancellationToken.None, Parent = _place, ForkEvent = eventNumber };
        if (copy.Steps <= ShortPast)
        {
            return _runs.AddAsync(plan, disks => RunCopies.MakeAsync(copy, disks, watch: null, pieces: null));
        }

        watch?.Tell(0, copy.Steps); // it may have to wait for its turn
        return Task.Run(() => _runs.AddAsync(plan, disks => RunCopies.MakeAsync(copy, disks, watch, new WorkPieces())), plan.Stop);
    }

    private bool MoveOn(Instant time)
    {
        ThrowWhenStopped();
        if (time < _run.Now)
        {
            throw new ArgumentException($"The run has already reached {_run.Now} s. To go back in time, fork the run at an earlier event.");
        }

        var target = End is { } end && end < time ? end : time;
        var start = _time.GetTimestamp();
        for (var left = _options.MaxStepsPerTick; left > 0 && _time.GetElapsedTime(start) < LongestPiece; left -= StepsOfPiece)
        {
            if (_run.RunUntil(target, StepsOfPiece) < StepsOfPiece || _run.StoppedBecause is not null)
            {
                return true;
            }
        }

        HashAhead(); // piece by piece, and not all of it while the next client waits
        return false;
    }

    private bool StepOnce()
    {
        if (End is { } end && !(_run.NextAt <= end))
        {
            _run.RunUntil(end);
            return false;
        }

        return _run.Step();
    }

    /// <summary>Does something to the cluster; a run that can't go on refuses it.</summary>
    private void Act(Action act)
    {
        lock (_gate)
        {
            ThrowWhenStopped();
            act();
            AfterChange();
        }

        GiveWay();
    }

    /// <summary>Changes how the run is watched; for one that is closed it is nothing any more.</summary>
    private void Change(Action change)
    {
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            change();
            AfterChange();
        }

        GiveWay();
    }
}
