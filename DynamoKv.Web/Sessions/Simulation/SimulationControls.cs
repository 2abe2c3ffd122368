using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>Implements a user's actions on a simulated run: playback, fault injection and forks. Thread-safe.</summary>
internal sealed class SimulationControls(
    SimulationState state, SimulationDriver driver, SimulationRequestDispatcher requests, RunArchiver archiver,
    IRunLifecycleManager runs, SimulationOptions options, TimeProvider clock) : IRunControls
{
    /// <summary>The maximum number of engine steps that <see cref="StepForward"/> takes to produce an event.</summary>
    private const int MaxStepsForward = 100_000;

    /// <summary>A fork that replays at most this many engine steps finishes too quickly to report progress.</summary>
    private const long MaxInlineForkSteps = 10_000;

    private const long StepsPerClockCheck = 256;
    private static readonly TimeSpan MaxLockTime = TimeSpan.FromMilliseconds(25);

    private readonly SimulationRun _run = state.Run;
    private readonly List<string> _scenarioLines = [];
    private int _formattedInterventionCount;

    public OperationId? LatestRequest => state.ReadUnderLock(() => requests.LatestOperation);

    public IReadOnlyList<string> ScenarioLines => state.ReadUnderLock<IReadOnlyList<string>>(() =>
    {
        for (; _formattedInterventionCount < _run.Interventions.Count; _formattedInterventionCount++)
        {
            if (_run.Interventions[_formattedInterventionCount] is { IsPlanned: false } intervention)
            {
                _scenarioLines.Add($"- {{ at: {intervention.At}s, {intervention.Action.ToScenarioLine()} }}");
            }
        }

        return [.. _scenarioLines];
    });

    public Instant? FirstActionTime =>
        state.ReadUnderLock(() => _run.Interventions.FirstOrDefault(done => !done.IsPlanned)?.At);

    public Key? FindRequestedKey(Instant until) => state.ReadUnderLock(() =>
    {
        // A restored run replays its users' actions as planned actions, after the default run's opening script.
        var scriptEnd = DemoFile.IsEndless(state.Scenario) ? CartsScenario.ReadyAt : Instant.Zero;
        var latest = _run.Interventions.LastOrDefault(done =>
            done.Action is RequestAction && done.At <= until && (!done.IsPlanned || done.At >= scriptEnd));
        return (latest?.Action as RequestAction)?.Request.Key;
    });

    public IDisposable KeepAwake() => driver.KeepAwake();

    public void SetSpeed(double virtualSecondsPerSecond)
    {
        if (virtualSecondsPerSecond is not (>= SimulationOptions.MinSpeed and <= SimulationOptions.MaxSpeed))
        {
            throw new ArgumentException(
                $"The speed must be between {SimulationOptions.MinSpeed} and {SimulationOptions.MaxSpeed:F0} "
                + "simulated seconds per second of real time.");
        }

        driver.SetSpeed(virtualSecondsPerSecond);
    }

    public void Pause() => driver.UpdateIfOpen(() =>
    {
        state.IsPaused = true;
        requests.FailAll(new RunPausedException(
            "The run was paused before the response arrived, so the outcome is unknown. "
            + $"Resume the run with POST /api/v1/runs/{state.Name}/control "
            + "{\"action\": \"play\"} and read the key to check the result."));
    });

    public void Resume() => driver.UpdateIfOpen(() => state.IsPaused = false);

    public void StepForward() => driver.Update(() =>
    {
        var before = _run.Log.Count;
        for (var step = 0; step < MaxStepsForward && _run.Log.Count == before && TryStep(); step++)
        {
        }
    });

    public void AdvanceTo(Instant time, CancellationToken cancellation = default)
    {
        // Release the lock between time slices so that a long jump does not block other callers.
        for (var isDone = false; !isDone;)
        {
            cancellation.ThrowIfCancellationRequested();
            isDone = true; // Stays true if the run has been closed.
            driver.UpdateIfOpen(() => isDone = AdvanceSlice(time));
        }
    }

    public void Apply(ScenarioAction action) => driver.Update(() => ApplyAndSave(action));

    public ActivePlannedFault Apply(PlannedFault fault)
    {
        ActivePlannedFault? active = null;
        driver.Update(() =>
        {
            fault = fault.Id.Length > 0 ? fault : fault with { Id = GenerateFaultId() };
            ApplyAndSave(new PlanFaultAction(fault));
            active = _run.ActivePlannedFaults.FirstOrDefault(candidate => candidate.Fault == fault);
        });
        // The action was instantaneous, such as a bit flip or a join.
        return active ?? new ActivePlannedFault(fault, null, []);
    }

    public Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null)
    {
        RunCopy copy;
        IReadOnlyList<ClusterSnapshot> checkpoints;
        lock (state.Gate)
        {
            driver.MarkUsed();
            eventNumber = Math.Clamp(eventNumber, 0, _run.Log.Count);
            (copy, checkpoints) = (_run.CopyAt(eventNumber), state.Log.GetCheckpointsUpTo(eventNumber));
        }

        // The replay happens outside the lock, so this run continues for its other users.
        var plan = new RunCreationOptions(state.Scenario, _run.Scenario.Seed)
        {
            ParentCheckpoints = checkpoints,
            Cancellation = monitor?.Cancellation ?? CancellationToken.None,
            ParentArchiveStatus = archiver.StatusHolder,
            ForkEvent = eventNumber,
            Privacy = state.Privacy.ForFork(),
        };
        if (copy.Steps <= MaxInlineForkSteps)
        {
            return runs.AddAsync(plan, disks => RunReplayer.ReplayAsync(copy, disks, monitor: null, timeSlicer: null));
        }

        monitor?.ReportProgress(0, copy.Steps); // Report progress now, because the replay may be queued behind others.
        return Task.Run(
            () => runs.AddAsync(plan, disks => RunReplayer.ReplayAsync(copy, disks, monitor, new TimeSlicer())), plan.Cancellation);
    }

    // The ID seeds the fault's random choices, so it must depend only on what has happened in the run.
    private string GenerateFaultId()
    {
        for (var number = _run.Interventions.Count + 1; ; number++)
        {
            var id = string.Create(CultureInfo.InvariantCulture, $"fault-{number}");
            if (!_run.CanHeal(id) && !_run.Scenario.Faults.Any(planned => planned.Id == id))
            {
                return id;
            }
        }
    }

    private void ApplyAndSave(ScenarioAction action)
    {
        _run.Apply(action);
        archiver.SaveInterventions();
    }

    /// <summary>Simulates one time slice. Returns true if the run has reached the target time or stopped.</summary>
    private bool AdvanceSlice(Instant time)
    {
        state.ThrowIfStopped();
        if (time < _run.Now)
        {
            throw new ArgumentException(
                $"The run has already reached {_run.Now} s. To go back in time, fork the run at an earlier event.");
        }

        var target = state.Runner.End < time ? state.Runner.End : time;
        var (start, stepsLeft) = (clock.GetTimestamp(), options.MaxStepsPerTick);
        for (; stepsLeft > 0 && clock.GetElapsedTime(start) < MaxLockTime; stepsLeft -= StepsPerClockCheck)
        {
            if (_run.RunUntil(target, StepsPerClockCheck) < StepsPerClockCheck || _run.StopReason is not null)
            {
                return true;
            }
        }

        archiver.PrecomputeLogHash(); // Hash the new events now, so the next request does not have to wait.
        return false;
    }

    private bool TryStep()
    {
        if (!(_run.NextAt <= state.Runner.End))
        {
            _run.RunUntil(state.Runner.End);
            return false;
        }

        return _run.Step();
    }
}
