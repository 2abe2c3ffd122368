namespace DynamoKv.Engine.Simulation;

/// <summary>An observer that needs the exact time of a change, which periodic samples cannot provide.</summary>
internal interface IInstantWatch : IRunObserver
{
    /// <summary>Observes the run after all events at the current time, just before the clock advances.</summary>
    void OnInstantEnd();
}
