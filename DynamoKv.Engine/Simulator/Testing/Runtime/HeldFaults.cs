using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Simulation.Runtime.Validation;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Keeps the test's node and network faults active, whatever the planned faults do in the meantime.</summary>
internal sealed class HeldFaults
{
    private const string PartitionName = "test-partition";

    private readonly SimulationWorld _engine;
    private readonly List<ScenarioAction> _nodeFaults = [];
    private readonly List<NodeId> _slowNodes = [];
    private ImmutableArray<PlannedFault> _plan = [];
    private bool _isPlanOverdue;

    public HeldFaults(SimulationWorld engine) => _engine = engine;

    /// <summary>Starts the clock of the planned faults. Returns true if a partition is already established.</summary>
    public bool StartPlan(WorldCase worldCase)
    {
        _plan = worldCase.File.Faults;
        ScheduledCallback.Schedule(_engine, worldCase.File.Until, () => _isPlanOverdue = true);
        foreach (var fault in worldCase.HasSetup ? worldCase.File.Faults : [])
        {
            _engine.FaultScheduler.InjectManualFault(fault.Start is FaultStart.At at
                ? fault with { Start = new FaultStart.At(_engine.Now + at.Time.SinceStart) }
                : fault);
        }

        var pairs = (
            from fault in worldCase.IsPartitionEstablished ? worldCase.File.Faults : []
            where fault.EarliestStart == Instant.Zero
            let sides = (fault.What as PlannedAction.Partition)?.Groups.Select(FaultSelectors.GetNames) ?? []
            from side in sides
            from node in _engine.Processes.Where(process => side.Contains(process.Id))
            from peer in sides.SelectMany(other => other).Except(side)
            select (Node: node, Peer: peer)).ToList();
        pairs.ForEach(pair => pair.Node.Suspect(pair.Peer));
        return pairs.Count > 0;
    }

    public void Crash(NodeId node)
    {
        _nodeFaults.Remove(new PauseAction(node));
        Hold(new CrashAction(node, CrashLoss.Memory));
    }

    public void Restart(NodeId node)
    {
        _nodeFaults.Remove(new CrashAction(node, CrashLoss.Memory));
        ApplyIfPossible(new RestartAction(node));
    }

    public void Pause(NodeId node) => Hold(new PauseAction(node));

    public void Resume(NodeId node)
    {
        _nodeFaults.Remove(new PauseAction(node));
        ApplyIfPossible(new ResumeAction(node));
    }

    /// <exception cref="ArgumentException">The cluster has no service time to multiply.</exception>
    public void Slow(NodeId node, TimeSpan by, double? times)
    {
        if (ScenarioActionValidator.ValidateSlowdown(times, _engine.Scenario) is { } problem)
        {
            throw new ArgumentException(problem, nameof(times));
        }

        EndSlow(node);
        _slowNodes.Add(node);
        _engine.Apply(new SlowNodeAction(GetSlowName(node), node, Latency.Constant(by)) { Times = times });
    }

    public void EndSlow(NodeId node)
    {
        _slowNodes.Remove(node);
        ApplyIfPossible(new HealAction(GetSlowName(node)));
    }

    public void Partition(ImmutableArray<ImmutableArray<NodeId>> groups)
    {
        HealPartition();
        _engine.Apply(new PartitionAction(PartitionName, groups));
    }

    public void HealPartition() => ApplyIfPossible(new HealAction(PartitionName));

    /// <summary>Ends the test's faults and the planned faults, including those that have not started.</summary>
    public void EndAll()
    {
        _nodeFaults.Clear();
        _slowNodes.Clear();
        _isPlanOverdue = false;
        _engine.FaultScheduler.Run(default);
    }

    /// <summary>Reapplies a fault that the end of a planned fault has undone, and ends the plan when due.</summary>
    public void Enforce()
    {
        foreach (var fault in _nodeFaults)
        {
            ApplyIfPossible(fault);
        }

        // The engine can only end all faults at once, so this waits until the test holds none.
        if (_isPlanOverdue && _nodeFaults.Count + _slowNodes.Count == 0 && !_engine.Faults.IsActive(PartitionName)
            && _engine.FaultScheduler.ActiveManualFaults.All(active => _plan.Any(fault => fault.Id == active.Fault.Id)))
        {
            EndAll();
        }
    }

    private static string GetSlowName(NodeId node) => $"test-slow-{node}";

    private void Hold(ScenarioAction fault)
    {
        if (!_nodeFaults.Contains(fault))
        {
            _nodeFaults.Add(fault);
        }

        ApplyIfPossible(fault);
    }

    private void ApplyIfPossible(ScenarioAction action)
    {
        if (ScenarioActionValidator.ValidateCurrentState(action, _engine) is null)
        {
            _engine.Apply(action);
        }
    }
}
