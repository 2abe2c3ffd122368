using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Validation;

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>Starts, repeats and heals one planned fault, using its own random streams.</summary>
internal sealed class PlannedFaultRunner(SimulationWorld world, PlannedFault fault, DeterministicRandom random) : IScheduledTask
{
    private readonly DeterministicRandom _timingRandom = random.Stream("times");
    private readonly DeterministicRandom _selectionRandom = random.Stream("choices");
    private readonly EventFilter? _trigger = (fault.Start as FaultStart.On)?.Event;
    private readonly Type? _triggerEventType = fault.Start is FaultStart.On on ? EventKind.Find(on.Event.Kind)?.Event : null;
    private readonly List<FaultPart> _activeParts = [];
    private Instant? _startTime;
    private Instant? _lastEndTime;
    private TimeSpan? _lastTurnDelay;
    private int _matchedEventCount;
    private int _startCount;
    private int _pendingStartCount;
    private bool _isCanceled;

    public string Name => fault.Id;

    /// <summary>True to follow the fault's joins and leaves, and to retry those that are blocked.</summary>
    public bool TracksChanges { get; init; }

    public bool CutsClients => fault.What is PlannedAction.Do { Action: ClientCutAction }
        or PlannedAction.Cut { From: NodeSelector.Clients } or PlannedAction.Cut { To: NodeSelector.Clients };

    public FaultActivity Activity { get; } = new(fault.Id);

    public bool HasStarted { get; private set; }

    /// <summary>The reason for the first action that did not apply, or null if all did.</summary>
    public string? SkipReason { get; private set; }

    /// <summary>True if something else restarted or resumed a node before the fault's time was up.</summary>
    public bool HasEndedEarly { get; private set; }

    /// <summary>True if the fault has no active effects and will not start again.</summary>
    public bool IsFinished => _isCanceled || (_pendingStartCount == 0 && !(_trigger?.Nth > _matchedEventCount) && !_activeParts.Exists(IsPartActive));

    /// <summary>The time when the last effect ended, or null if the fault has not started or finished.</summary>
    public Instant? EndedAt => IsFinished ? _lastEndTime : null;

    public ActivePlannedFault State =>
        new(fault, LastStartTime + fault.For, [.. _activeParts.Where(IsPartActive).Select(part => part.StartAction)]);

    /// <summary>The state of each active part, with the time when that part ends.</summary>
    public IEnumerable<ActivePlannedFault> PartStates =>
        _activeParts.Where(IsPartActive).Select(part => new ActivePlannedFault(fault, part.EndsAt, [part.StartAction]));

    // The length of a rolling fault is unknown until its nodes have been selected.
    private Instant? LastStartTime => (fault.Start is FaultStart.Every every ? every.To : _startTime)
        + (fault.InTurn is null ? TimeSpan.Zero : _lastTurnDelay);

    /// <summary>Schedules the first start if its time is known, or starts an immediate fault.</summary>
    public void Schedule()
    {
        if (fault.Start is FaultStart.At at)
        {
            Schedule(at.Time, 0, 0);
        }
        else if (fault.Start is FaultStart.Every every)
        {
            ScheduleNextRepetition(every, every.From > world.Now ? every.From : world.Now);
        }
        else if (fault.Start is FaultStart.Now)
        {
            Start(fault.Id, null, 0);
        }
    }

    /// <summary>Returns why the fault would have no effect if started now, or null if it would have one.</summary>
    public string? ValidateImmediateStart()
    {
        var selectionRandom = random.Stream("choices"); // Produces the same random sequence as the actual start.
        var expansion = new FaultExpander(world, fault.Id, selectionRandom, selector => SelectorResolver.Resolve(world, selector, null, selectionRandom));
        var problems = expansion.Expand(fault.What, fault.For).Select(part => part.StartDelay > TimeSpan.Zero ? null : ValidateAction(part.StartAction)).ToList();
        return problems.Count == 0 ? $"{fault.Id}: The fault would have no effect because nothing currently matches its target." : problems.Contains(null) ? null : problems[0];
    }

    /// <summary>Cancels future starts. The caller is responsible for healing active effects.</summary>
    public void CancelFutureStarts()
    {
        _lastEndTime = !_isCanceled && _activeParts.Exists(IsPartActive) ? world.Now : _lastEndTime;
        _isCanceled = true;
    }

    /// <summary>Cancels future starts and heals all active effects.</summary>
    public void Heal()
    {
        CancelFutureStarts();
        if (!_activeParts.Exists(IsPartActive)) // The fault was scheduled but not active.
        {
            world.Log.Add(world.Now, null, 0, new WorldEvent.FaultHealed(Name));
        }

        foreach (var part in _activeParts.ToArray())
        {
            if (IsPartActive(part))
            {
                world.Apply(part.UndoAction!);
            }
        }
    }

    /// <summary>Stops tracking the effects that another action has just undone.</summary>
    public void OnExternalHeal(ScenarioAction healAction) => _lastEndTime = _activeParts.RemoveAll(part => part.UndoAction == healAction) > 0 ? world.Now : _lastEndTime;

    public void OnEvent(long entry, NodeId? node, TraceEvent traceEvent)
    {
        if (traceEvent.GetType() != _triggerEventType || !_trigger!.MatchesNodesAndKey(node, traceEvent) || ++_matchedEventCount != _trigger.Nth)
        {
            return;
        }

        var eventNode = node is { } known ? world.Nodes[known] + 1 : 0;
        Schedule(world.Now + ((FaultStart.On)fault.Start).Delay, eventNode, entry);
    }

    public void Run(in ScheduledEvent due)
    {
        _pendingStartCount--;
        if (_isCanceled)
        {
            return;
        }

        var name = fault.Id;
        if (fault.Start is FaultStart.Every every)
        {
            name = string.Create(CultureInfo.InvariantCulture, $"{name}#{++_startCount}");
            ScheduleNextRepetition(every, world.Now);
        }

        Start(name, due.Node > 0 ? world.Nodes[due.Node - 1] : null, due.Cause);
    }

    private void Start(string name, NodeId? eventNode, long cause)
    {
        (_startTime, HasStarted) = (world.Now, true);
        var expansion = new FaultExpander(world, name, _selectionRandom, selector => Resolve(name, selector, eventNode, cause));
        foreach (var (index, part) in expansion.Expand(fault.What, fault.For).Index())
        {
            _lastTurnDelay = fault.GetStartDelay(index);
            StartOrSchedulePart(fault.InTurn is null ? part : part with { StartDelay = fault.GetStartDelay(index) });
        }
    }

    private ImmutableArray<NodeId> Resolve(string name, NodeSelector selector, NodeId? eventNode, long cause)
    {
        var nodes = SelectorResolver.Resolve(world, selector, eventNode, _selectionRandom);
        if (!selector.IsLiteral)
        {
            world.Log.Add(world.Now, null, cause, new WorldEvent.SelectorResolved(name, selector.ToString(), nodes));
        }
        else if (nodes.IsEmpty)
        {
            LogSkipped(name, fault.What.ScenarioFields, FormatNoMatch(selector));
        }

        if (nodes.IsEmpty && fault.What is not (PlannedAction.Partition or PlannedAction.ShapedPartition))
        {
            SkipReason ??= FormatNoMatch(selector);
        }

        return nodes;
    }

    private static string FormatNoMatch(NodeSelector selector) => $"No node matches '{selector}'.";

    private void StartOrSchedulePart(FaultPart part)
    {
        if (part.StartDelay == TimeSpan.Zero)
        {
            Start(part);
            return;
        }

        _pendingStartCount++;
        world.Queue.Enqueue(new ScheduledEvent((world.Now + part.StartDelay).Microseconds, EventClass.Inject, Payload: new FaultPartTask(this, part, isEnd: false)));
    }

    private void Start(FaultPart part)
    {
        if (_isCanceled)
        {
            return;
        }

        if (TryApply(part.Name, part.StartAction) is { } problem)
        {
            SkipReason ??= problem;
            return;
        }

        _lastEndTime = world.Now;
        Activity.Windows.Add((world.Now, part.UndoAction is null ? world.Now : world.Now + part.Duration));
        world.Faults.Attribute(part.StartAction, Activity);
        if (part.UndoAction is null)
        {
            return;
        }

        part = part with { EndsAt = world.Now + part.Duration };
        _activeParts.Add(part);
        if (part.Duration is { } duration)
        {
            world.Queue.Enqueue(new ScheduledEvent((world.Now + duration).Microseconds, EventClass.Heal, Payload: new FaultPartTask(this, part, isEnd: true)));
        }
    }

    private void Heal(FaultPart part)
    {
        if (_activeParts.Remove(part) && !_isCanceled)
        {
            _lastEndTime = world.Now;
            HasEndedEarly |= TryApply(part.Name, part.UndoAction!) is not null && part.UndoAction is not HealAction;
        }
    }

    /// <summary>Applies an action, or returns the reason that it was skipped.</summary>
    private string? TryApply(string name, ScenarioAction action)
    {
        if (ValidateAction(action) is { } problem)
        {
            LogSkipped(name, action.ToScenarioLine(), problem);
            return problem;
        }

        if (TracksChanges && action is JoinAction or LeaveAction)
        {
            world.PlannedChanges.Request(fault.Id, action);
        }
        else
        {
            world.Apply(action);
        }

        return null;
    }

    private string? ValidateAction(ScenarioAction action) => ScenarioActionValidator.ValidateArguments(action, world.Nodes) ?? ScenarioActionValidator.ValidateCurrentState(action, world);

    // Check the current state, because another action may already have undone this effect.
    private bool IsPartActive(FaultPart part) =>
        part.UndoAction is HealAction heal ? world.Faults.IsActive(heal.Fault) : ScenarioActionValidator.ValidateCurrentState(part.UndoAction!, world) is null;

    private void LogSkipped(string name, string description, string reason) =>
        world.Log.Add(world.Now, null, 0, new WorldEvent.FaultPassedOver(name, description, reason));

    private void ScheduleNextRepetition(FaultStart.Every every, Instant from)
    {
        var gap = every.Gap.Draw(_timingRandom);
        // Ensures that simulated time advances.
        var next = from + (gap > TimeSpan.Zero ? gap : TimeSpan.FromMicroseconds(1));
        if (next < every.To)
        {
            Schedule(next, 0, 0);
        }
    }

    private void Schedule(Instant at, int eventNode, long cause)
    {
        _pendingStartCount++;
        _startTime = at;
        world.Queue.Enqueue(new ScheduledEvent(at.Microseconds, FaultExpander.GetEventClass(fault.What), eventNode, Cause: cause, Payload: this));
    }

    /// <summary>Starts or ends one of a fault's effects at a scheduled time.</summary>
    private sealed class FaultPartTask(PlannedFaultRunner runner, FaultPart part, bool isEnd) : IScheduledTask
    {
        public void Run(in ScheduledEvent due)
        {
            if (isEnd)
            {
                runner.Heal(part);
                return;
            }

            runner._pendingStartCount--;
            runner.Start(part);
        }
    }
}
