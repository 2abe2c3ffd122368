using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// The shared state of a <see cref="SimulationSession"/>: the engine's run, its event log, and its paused, stopped and
/// closed flags. <see cref="Gate"/> guards this state and is held for at most half a tick.
/// </summary>
internal sealed class SimulationState
{
    private volatile NodeOptions _nodeOptions;

    public SimulationState(string name, RunCreationOptions plan, SimulationRun run)
    {
        (Name, Scenario, Run, Runner) = (name, plan.Scenario, run, new ScenarioRunner(plan.Scenario, run));
        Privacy = plan.Privacy;
        _nodeOptions = run.Scenario.Node with { Quorum = run.PlacementAt(long.MaxValue).Quorum };
        var founders = run.PlacementAt(0).Current.Members.Select(member => member.Id);
        Log = new ClusterEventLog(run.Log, plan.ParentCheckpoints ?? [ClusterSnapshot.Before(founders)], Gate, OnEvent);
    }

    public Lock Gate { get; } = new();

    public string Name { get; }

    public ScenarioFile Scenario { get; }

    public SimulationRun Run { get; }

    public ScenarioRunner Runner { get; }

    public ClusterEventLog Log { get; }

    public FaultPeriodCollector Faults { get; } = new();

    /// <summary>The scenario's node options with the current quorum. Safe to read without the lock.</summary>
    public NodeOptions NodeOptions => _nodeOptions;

    /// <summary>Safe to read without the lock.</summary>
    public RunPrivacy Privacy { get; set; }

    public bool IsPaused { get; set; }

    public bool IsClosed { get; set; }

    /// <summary>The user-facing reason why the run has stopped permanently, or null if it can continue.</summary>
    public string? StopReason { get; set; }

    /// <summary>Whether this is the main run, which all users share and which is replaced when it stops.</summary>
    public bool IsMain => Name == RunRegistry.MainName;

    public bool CanAdvance => !IsPaused && !IsClosed && StopReason is null;

    public bool HasReachedEnd => Run.Now >= Runner.End;

    public Progress Position => new(Run.Steps, Run.Interventions.Count, Run.Now);

    public string ClosedMessage => IsMain
        ? "This run has ended and was replaced by a new run. Reload the page to see the new run."
        : $"Run '{Name}' was closed. Start a new run, or use the shared run 'main'.";

    public T ReadUnderLock<T>(Func<T> read)
    {
        lock (Gate)
        {
            return read();
        }
    }

    /// <summary>Returns the condition of a node, or null if the node does not exist.</summary>
    public NodeCondition? GetNodeCondition(NodeId node) => Log.Head.Nodes.GetValueOrDefault(node)?.Condition;

    public void ThrowIfStopped()
    {
        if (IsClosed || StopReason is not null)
        {
            throw new RunStoppedException(StopReason ?? ClosedMessage) { IsRetryable = IsMain };
        }
    }

    public void ThrowIfPaused()
    {
        if (IsPaused)
        {
            throw new RunPausedException(
                $"Run '{Name}' is paused. Resume it with POST /api/v1/runs/{Name}/control "
                + "{\"action\":\"play\"}, or press Play on its page.");
        }
    }

    private void OnEvent(LogEntry entry)
    {
        Faults.Take(entry);
        if (entry.What is TraceEvent.PlacementChanged)
        {
            var quorum = Run.PlacementAt(long.MaxValue).Quorum;
            _nodeOptions = quorum == _nodeOptions.Quorum ? _nodeOptions : _nodeOptions with { Quorum = quorum };
        }
    }

    /// <summary>A run's position in the simulation. Equal values mean that the run has not changed.</summary>
    public readonly record struct Progress(long Steps, int Interventions, Instant Now);
}
