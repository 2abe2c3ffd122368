using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Controls a simulation. Changes other than speed and pausing are recorded for replay. Thread-safe.</summary>
public interface IRunControls
{
    /// <summary>The latest request that a user or API client sent. Excludes generated workload requests.</summary>
    OperationId? LatestRequest { get; }

    /// <summary>The recorded changes as scenario lines, such as "- { at: 12.300000s, crash: { node: C } }".</summary>
    IReadOnlyList<string> ScenarioLines { get; }

    /// <summary>The time of the first change in <see cref="ScenarioLines"/>, or null if there is none.</summary>
    Instant? FirstActionTime { get; }

    /// <summary>
    /// Returns the key of the last request that a user or API client sent up to a time, or null if there is none.
    /// Includes the requests that a fork or a restored run has replayed.
    /// </summary>
    Key? FindRequestedKey(Instant until);

    /// <summary>Keeps the simulation advancing for a viewer until the returned object is disposed.</summary>
    IDisposable KeepAwake();

    void SetSpeed(double virtualSecondsPerSecond);

    void Pause();

    void Resume();

    /// <summary>Simulates until at least one event is logged. Intended for a run that is not advancing.</summary>
    void StepForward();

    /// <summary>Simulates as fast as possible until the given time, or until the run stops.</summary>
    /// <exception cref="ArgumentException">The time is in the past.</exception>
    /// <exception cref="OperationCanceledException">The call was canceled. The run keeps its progress.</exception>
    void AdvanceTo(Instant time, CancellationToken cancellation = default);

    /// <exception cref="ArgumentException">The action is invalid in the current state.</exception>
    void Apply(ScenarioAction action);

    /// <summary>Injects a scenario-style fault and returns its immediate effect.</summary>
    /// <exception cref="ArgumentException">The fault is invalid in the current state.</exception>
    ActivePlannedFault Apply(PlannedFault fault);

    /// <summary>Creates a run that shares this run's history up to an event.</summary>
    /// <exception cref="RunLimitException">The server has reached its limit of open runs.</exception>
    Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null);
}
