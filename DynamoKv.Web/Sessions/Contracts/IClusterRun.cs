using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Manages a run: controls it, injects faults, forks it and keeps it open. Thread-safe.</summary>
public interface IClusterRun : IRunInfo
{
    /// <summary>The simulation's controls, or null if the run has none or the caller may not use them.</summary>
    IRunControls? Controls { get; }

    /// <summary>Fault injection for a real cluster. Null unless this member was started with --enable-chaos.</summary>
    IClusterFaultInjector? Faults => null;

    /// <summary>The active faults that users injected into this simulation using scenario syntax.</summary>
    ImmutableArray<ActivePlannedFault> ActivePlannedFaults => [];

    /// <summary>The active parts of the scenario's own faults, each with its end time.</summary>
    ImmutableArray<ActivePlannedFault> ActiveScenarioFaultParts => [];

    /// <summary>Returns true if a simulation has an active or scheduled fault with this ID.</summary>
    bool CanHeal(string fault) => false;

    /// <summary>Creates a run by replaying this one up to an event. Does not require control of this run.</summary>
    /// <param name="eventNumber">The last event that the two runs share.</param>
    /// <param name="monitor">Receives the progress of the replay and can cancel it.</param>
    /// <exception cref="RunLimitException">The server has reached its limit of open runs.</exception>
    /// <exception cref="SimulationRequiredException">The run is not a simulation that can be forked.</exception>
    /// <exception cref="RunReservedException">The run is reserved, and its holder does not allow forks.</exception>
    /// <exception cref="OperationCanceledException">The replay was canceled.</exception>
    Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null) =>
        (Controls ?? throw new SimulationRequiredException(Restrictions.RunsDisabledReason ?? "This run cannot be forked."))
            .ForkAsync(eventNumber, monitor);

    /// <summary>Prevents idle closing until the result is disposed. Does not advance the simulation.</summary>
    IDisposable KeepOpen() => new RunLease(() => { });

    /// <summary>Returns an editable scenario that reproduces the run so far, or null if none can.</summary>
    ScenarioFile? SaveAsScenario() => null;
}
