using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Validation;

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>Runs planned and manually injected faults, and heals them all at <see cref="Scenario.HealAllAt"/>.</summary>
internal sealed class FaultScheduler : IScheduledTask
{
    private readonly SimulationWorld _world;
    private readonly PlannedFaultRunner[] _scenarioFaults;
    private readonly List<PlannedFaultRunner> _manualFaults = [];

    public FaultScheduler(SimulationWorld world)
    {
        _world = world;
        var random = world.RootRandom.Stream("faults");
        _scenarioFaults =
        [
            .. world.Scenario.Faults.Select(fault => new PlannedFaultRunner(world, fault, random.Stream(fault.Id))
            {
                TracksChanges = !world.Scenario.TriesChangesOnce,
            }),
        ];
        foreach (var runner in _scenarioFaults)
        {
            runner.Schedule();
        }

        if (world.Scenario.HealAllAt is { } calm)
        {
            world.Queue.Enqueue(new ScheduledEvent(calm.Microseconds, EventClass.Heal, Payload: this));
        }

        // A fault added later may target a script step's coordinator, which is learned from events.
        var hasScript = world.Scenario.Clients is { Script.IsDefaultOrEmpty: false };
        if (RequiresEventListener(world.Scenario) || (world.Log.IsTracing && hasScript))
        {
            world.Log.Listener = OnEvent;
        }
    }

    /// <summary>The unfinished manual faults, in the order in which they were injected.</summary>
    public ImmutableArray<ActivePlannedFault> ActiveManualFaults => [.. _manualFaults.Where(runner => !runner.IsFinished).Select(runner => runner.State)];

    /// <summary>The active parts of the scenario's faults, each with its own end time.</summary>
    public ImmutableArray<ActivePlannedFault> ActiveScenarioParts =>
        [.. _scenarioFaults.Where(runner => !runner.IsFinished).SelectMany(runner => runner.PartStates)];

    /// <summary>True if a fault that cuts clients off is active or can still start.</summary>
    public bool HasUnfinishedClientCut =>
        _scenarioFaults.Concat(_manualFaults).Any(runner => runner.CutsClients && !runner.IsFinished);

    /// <summary>Returns when a scenario fault ended, or null if it has not started or finished.</summary>
    public Instant? GetEndTime(string fault) => Array.Find(_scenarioFaults, runner => runner.Name == fault)?.EndedAt;

    public IEnumerable<FaultActivity> Activities => _scenarioFaults.Select(runner => runner.Activity);

    public IEnumerable<string> UnstartedFaultNames => _scenarioFaults.Where(runner => !runner.HasStarted).Select(runner => runner.Name);

    /// <summary>The scenario's faults with an action that did not apply, each with the first reason.</summary>
    public IEnumerable<(string Fault, string Reason)> SkippedFaults =>
        from runner in _scenarioFaults
        where runner.SkipReason is not null
        select (runner.Name, runner.SkipReason!);

    /// <summary>The scenario's crashes and pauses that something else ended before their time.</summary>
    public IEnumerable<string> ShortenedFaults =>
        _scenarioFaults.Where(runner => runner.HasEndedEarly).Select(runner => runner.Name);

    /// <summary>The nodes that were still down when all faults were healed.</summary>
    public ImmutableArray<NodeId> RestartedNodes { get; private set; } = [];

    /// <summary>The keys with versions that only removed nodes held when all faults were healed.</summary>
    public IReadOnlyDictionary<Key, ForgottenKey> ForgottenKeys { get; private set; } = ImmutableDictionary<Key, ForgottenKey>.Empty;

    public static bool RequiresEventListener(Scenario scenario) =>
        scenario.Faults.Concat(scenario.ManualActions.Select(line => line.Action).OfType<PlanFaultAction>().Select(plan => plan.Fault))
            .Any(fault => fault.IsBoundToEvents);

    /// <summary>Heals every fault, restarts crashed nodes and resumes paused nodes.</summary>
    public void Run(in ScheduledEvent due)
    {
        RecordForgottenKeys();
        foreach (var runner in _scenarioFaults.Concat(_manualFaults))
        {
            runner.CancelFutureStarts();
        }

        foreach (var fault in _world.Faults.ActiveFaultNames)
        {
            _world.Apply(new HealAction(fault));
        }

        foreach (var process in _world.Processes)
        {
            if (!process.IsUp)
            {
                RestartedNodes = RestartedNodes.Add(process.Id);
                _world.Apply(new RestartAction(process.Id));
            }
            else if (process.IsPaused)
            {
                _world.Apply(new ResumeAction(process.Id));
            }
        }
    }

    // A removed node that is down or cut off has not learned of its removal, unlike one that has left.
    private void RecordForgottenKeys()
    {
        var former = _world.Membership.GetNewestPlacement()?.Former ?? [];
        var nodes = _world.Processes.ToLookup(node => former.Contains(node.Id) && node.Placement?.HasMember(node.Id) != false);
        if (nodes.Contains(true))
        {
            ForgottenKeys = ForgottenKey.Find(nodes[true].Select(ReadDisk), nodes[false].Select(ReadDisk));
        }

        static DiskState ReadDisk(SimulatedNode node) => new(node.Id, node.Disk.ReadRows(), node.Disk.ReadHints());
    }

    /// <summary>Returns the reason a manual fault cannot be injected now, or null if injection is allowed.</summary>
    public string? ValidateManualFault(PlannedFault fault) =>
        FaultPlanValidator.ValidateManualFault(fault, _world.Scenario, _world.Nodes)
        ?? (IsManualFaultActive(fault.Id) || _world.Faults.IsActive(fault.Id)
            ? $"A fault named '{fault.Id}' is already active. Heal it first, or choose a different name."
            : null)
        ?? fault.Start switch
        {
            FaultStart.Now => CreateRunner(fault).ValidateImmediateStart(),
            FaultStart.At at when at.Time < _world.Now =>
                $"{fault.Id}: The fault would start at {at.Time} s, but the run is already at {_world.Now} s. Specify a later time, or omit 'at' to start now.",
            FaultStart.Every every when every.To <= _world.Now =>
                $"{fault.Id}: The 'between' interval has already ended because the run is at {_world.Now} s. Specify a later end time.",
            FaultStart.On when !_world.Log.IsTracing =>
                $"{fault.Id}: The fault cannot be triggered by an event because this run does not record events. Specify a start time instead.",
            _ => null,
        };

    /// <summary>Injects a manual fault that has already been validated.</summary>
    public void InjectManualFault(PlannedFault fault)
    {
        _manualFaults.RemoveAll(runner => runner.IsFinished);
        var runner = CreateRunner(fault);
        _manualFaults.Add(runner);
        if (fault.Start is FaultStart.On)
        {
            _world.Log.Listener ??= OnEvent;
        }

        if (fault.Start is not FaultStart.Now)
        {
            _world.Log.Add(_world.Now, null, 0, new WorldEvent.FaultPlanned(fault.Id, fault.ToScenarioLine()));
        }

        runner.Schedule();
    }

    public bool IsManualFaultActive(string fault) => FindManualFault(fault) is not null;

    /// <summary>Returns true if the scenario has a fault with this ID that is active or can still start.</summary>
    public bool IsScenarioFaultUnfinished(string fault) => FindScenarioFault(fault) is not null;

    /// <summary>Heals a planned fault and cancels its future occurrences. Returns false if it is not found.</summary>
    public bool TryHeal(string fault)
    {
        // A scenario fault whose only part has the fault's ID is healed as that part, as saved runs replay it.
        var runner = FindManualFault(fault) ?? (_world.Faults.IsActive(fault) ? null : FindScenarioFault(fault));
        if (runner is null)
        {
            return false;
        }

        runner.Heal();
        return true;
    }

    /// <summary>Records that another action healed an effect, so that a manual fault does not undo it again.</summary>
    public void OnExternalHeal(ScenarioAction healAction)
    {
        foreach (var runner in _manualFaults)
        {
            runner.OnExternalHeal(healAction);
        }
    }

    private PlannedFaultRunner? FindManualFault(string fault) => _manualFaults.Find(runner => runner.Name == fault && !runner.IsFinished);

    private PlannedFaultRunner? FindScenarioFault(string fault) =>
        Array.Find(_scenarioFaults, runner => runner.Name == fault && !runner.IsFinished);

    // Seed with the current time so that reusing a fault name does not repeat the same random choices.
    private PlannedFaultRunner CreateRunner(PlannedFault fault) =>
        new(_world, fault, _world.RootRandom.Stream("faults by hand").Stream(fault.Id).Stream(_world.Now.ToString()));

    private void OnEvent(long entry, NodeId? node, TraceEvent traceEvent)
    {
        if (traceEvent is TraceEvent.Coordinating coordinating && node is { } coordinator)
        {
            _world.Clients.NamedClients?.ScriptRunner.OnCoordinating(coordinator, coordinating.Operation);
        }

        foreach (var runner in _scenarioFaults)
        {
            runner.OnEvent(entry, node, traceEvent);
        }

        foreach (var runner in _manualFaults)
        {
            runner.OnEvent(entry, node, traceEvent);
        }
    }
}
