namespace DynamoKv.Engine.Simulation;

/// <summary>Observes the actions that a run applies, without modifying the run. Works without tracing.</summary>
internal interface IActionObserver
{
    /// <summary>Receives an event. Events about faults are always reported, and others may be left out.</summary>
    void OnEvent(Instant at, NodeId? node, TraceEvent what);

    /// <summary>Receives an action after its events, and after any actions that it expanded to.</summary>
    void OnApplied(Instant at, ScenarioAction action);
}
