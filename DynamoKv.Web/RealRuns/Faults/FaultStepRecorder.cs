using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>Records the concrete actions of a simulation, each with the events that it logged.</summary>
internal sealed class FaultStepRecorder : IActionObserver
{
    private readonly List<LogEntry> _events = [];
    private readonly HashSet<NodeId> _crashed = [];

    public List<FaultStep> Steps { get; } = [];

    public void OnEvent(Instant at, NodeId? node, TraceEvent what)
    {
        if (what is WorldEvent.FaultPlanned or WorldEvent.SelectorResolved or WorldEvent.FaultPassedOver)
        {
            Steps.Add(new FaultStep(at, null, [new LogEntry(0, at, node, 0, what)]));
        }
        else if (what is WorldEvent.FaultInjected or WorldEvent.FaultHealed or WorldEvent.NodeCrashed
            or WorldEvent.NodeRestarted or WorldEvent.NodePaused or WorldEvent.NodeResumed)
        {
            _events.Add(new LogEntry(0, at, node, 0, what));
        }
    }

    public void OnApplied(Instant at, ScenarioAction action)
    {
        // A simulated node can also stop after an error, such as a full disk. A real node recovers without a restart.
        ImmutableArray<LogEntry> events = [.. _events.Where(entry => entry.What is not WorldEvent.NodeCrashed crashed
            || (action is CrashAction crash && crash.Node == crashed.Node))];
        _events.Clear();
        var isConcrete = action switch
        {
            CrashAction crash => _crashed.Add(crash.Node),
            RestartAction restart => _crashed.Remove(restart.Node),
            HealAction => !events.IsEmpty, // The heal of a manual fault expands to actions that are already recorded.
            PlanFaultAction or RequestAction => false,
            _ => true,
        };
        if (isConcrete)
        {
            Steps.Add(new FaultStep(at, action, events));
        }
    }
}
