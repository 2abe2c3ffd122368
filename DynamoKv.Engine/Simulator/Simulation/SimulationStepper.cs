using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Simulation.Runtime.Validation;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Advances a simulation. Interleaves scheduled events with the scenario's recorded manual actions and the observer's
/// samples, and records the interventions and step counts needed for a replay.
/// </summary>
internal sealed class SimulationStepper(SimulationWorld world, RunOptions options)
{
    private readonly List<Intervention> _interventions = [];
    private readonly RunCheckpointIndex _checkpoints = new();
    private IRunObserver? _observer;
    private IInstantWatch? _instantObserver;
    private Instant _nextSampleAt;
    private bool _isReplaying;

    public long Steps { get; private set; }

    public int ProcessedActionCount { get; private set; }

    public IReadOnlyList<Intervention> Interventions => _interventions;

    public string? StopReason => !HasStopped ? null : world.Log.Entries.Count >= options.MaxLogEntries
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"The event log has reached its limit of {options.MaxLogEntries:N0} events. "
            + $"Rewind the run or start a new one.")
        : string.Create(
            CultureInfo.InvariantCulture,
            $"The run has exceeded its limit of {options.MaxWaitingEvents:N0} pending events. "
            + $"Rewind the run or start a new one.");

    public Instant? NextEventAt => HasStopped ? null
        : GetDueRecordedAction() is { } due ? due.At
        : world.Queue.Count > 0 ? new Instant(world.Queue.NextTime)
        : null;

    private bool HasStopped =>
        world.Log.Entries.Count >= options.MaxLogEntries || world.Queue.Count > options.MaxWaitingEvents;

    private ManualAction? NextRecordedAction =>
        ProcessedActionCount < world.Scenario.ManualActions.Length ? world.Scenario.ManualActions[ProcessedActionCount] : null;

    /// <summary>Attaches the observer and records the initial state. Call once, before the first step.</summary>
    public void Start(IRunObserver? observer)
    {
        (_observer, _instantObserver) = (observer, observer as IInstantWatch);
        _nextSampleAt = observer?.NextAfter(world.Now) ?? default;
        RecordProgress();
    }

    public bool Step()
    {
        if (HasStopped)
        {
            return false;
        }

        if (GetDueRecordedAction() is { } due)
        {
            ApplyRecorded(due);
            return true;
        }

        if (_observer is not null && world.Queue.Count > 0)
        {
            SampleBefore(new Instant(world.Queue.NextTime));
        }

        if (!world.Step())
        {
            return false;
        }

        Steps++;
        RecordProgress();
        return true;
    }

    public long RunUntil(Instant until, long maxSteps)
    {
        var taken = 0L;
        for (; NextEventAt is { } next && next <= until; taken++)
        {
            if (taken == maxSteps)
            {
                return taken;
            }

            Step();
        }

        if (!HasStopped && until > world.Now)
        {
            SetClock(until);
        }

        return taken;
    }

    public void RunTo(long step, Instant time, Action<long>? progress)
    {
        StepTo(step, progress);
        while (!HasStopped && NextRecordedAction is { } next && next.At <= time
            && (next.AfterStep ?? long.MaxValue) <= step)
        {
            ApplyRecorded(next);
        }

        if (!HasStopped && time > world.Now)
        {
            SetClock(time);
        }
    }

    public void StepTo(long step, Action<long>? progress = null)
    {
        while (Steps < step && Step())
        {
            if (progress is not null && Steps % SimulationRun.ProgressInterval == 0)
            {
                progress(Steps);
            }
        }
    }

    public void SetClock(Instant time)
    {
        SampleBefore(time);
        world.Now = time;
    }

    public void Apply(Intervention intervention)
    {
        if (Validate(intervention.Action) is { } error)
        {
            throw new ArgumentException(error);
        }

        _interventions.Add(intervention);
        world.Apply(intervention.Action);
        RecordProgress();
    }

    public string? Validate(ScenarioAction action) =>
        StopReason
        ?? ScenarioActionValidator.ValidateArguments(action, world.Nodes) ?? ValidateCurrentState(action)
        ?? (action is RequestAction { Request: var request } && !world.Clients.IsUnusedOperationId(request.Operation)
            ? $"Operation ID {request.Operation} has already been used. Use a new ID."
            : null);

    public ScenarioAction WithNextId(ScenarioAction action) => action switch
    {
        RequestAction request when world.Nodes.Contains(request.Via) => request with
        {
            Request = request.Request with { Operation = world.Clients.PeekNextOperationId(world.Nodes[request.Via]) },
        },
        CommandAction command => command with { Command = command.Command with { Number = world.Commands.NextCommandNumber } },
        _ => action,
    };

    /// <summary>Returns how far the run had progressed when it logged the given event.</summary>
    public RunCheckpoint GetCheckpointAtEvent(long eventNumber)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(eventNumber);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(eventNumber, world.Log.Entries.Count);
        return _checkpoints.FindCheckpoint(eventNumber);
    }

    public List<Intervention> GetInterventionsUpTo(RunCheckpoint checkpoint) => _interventions[..checkpoint.InterventionCount];

    /// <summary>Suspends the scenario's manual actions, which the replayed interventions already include.</summary>
    public void BeginReplay() => _isReplaying = true;

    public void EndReplay(int processedActionCount) =>
        (_isReplaying, ProcessedActionCount) = (false, processedActionCount);

    // Only an intervention can heal a whole scenario fault. Saved runs depend on a planned heal being skipped.
    private string? ValidateCurrentState(ScenarioAction action) =>
        action is HealAction heal && world.FaultScheduler.IsScenarioFaultUnfinished(heal.Fault)
            ? null
            : ScenarioActionValidator.ValidateCurrentState(action, world);

    // Returns the recorded action that must be applied before the next scheduled event, if any.
    private ManualAction? GetDueRecordedAction()
    {
        if (_isReplaying || NextRecordedAction is not { } next)
        {
            return null;
        }

        var (eventAt, actionAt) = (world.Queue.Count > 0 ? world.Queue.NextTime : long.MaxValue, next.At.Microseconds);
        return eventAt > actionAt || (eventAt == actionAt && Steps >= next.AfterStep) ? next : null;
    }

    // A recorded action that is no longer valid is skipped.
    private void ApplyRecorded(ManualAction recorded)
    {
        ProcessedActionCount++;
        if (recorded.At > world.Now)
        {
            SetClock(recorded.At);
        }

        var action = WithNextId(recorded.Action);
        if (Validate(action) is null)
        {
            Apply(new Intervention(world.Now, Steps, action) { IsPlanned = true });
        }
        else
        {
            RecordProgress();
        }
    }

    // A sample due exactly at the given time is not taken yet, because more events may occur at that instant.
    private void SampleBefore(Instant time)
    {
        if (time > world.Now)
        {
            _instantObserver?.OnInstantEnd();
        }

        for (; _observer is not null && _nextSampleAt < time; _nextSampleAt = _observer.NextAfter(_nextSampleAt))
        {
            world.Now = _nextSampleAt;
            _observer.Look();
        }
    }

    private void RecordProgress() =>
        _checkpoints.Record(world.Log.Entries.Count, Steps, _interventions.Count, ProcessedActionCount);
}
