namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Observes a run at requested simulated times, without modifying the run. The observer is called just before the clock
/// passes each time, so it sees the same state at any speed and in every replay.
/// </summary>
public interface IRunObserver
{
    /// <summary>Returns the next observation time after the given time.</summary>
    Instant NextAfter(Instant time);

    /// <summary>Observes the run at the requested time, after all events due by then have been processed.</summary>
    void Look();
}
