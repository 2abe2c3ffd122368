using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>Adds forks, and archives, replaces and releases simulated runs. Thread-safe.</summary>
internal interface IRunLifecycleManager
{
    /// <summary>Adds a run that is created by replaying earlier events.</summary>
    /// <param name="replay">Replays the run on new disks, up to the point from which it continues.</param>
    /// <exception cref="RunLimitException">The server has reached its limit of open runs.</exception>
    /// <exception cref="OperationCanceledException">The replay was canceled.</exception>
    Task<IClusterSession> AddAsync(RunCreationOptions options, Func<IStoreFactory, Task<SimulationRun>> replay);

    /// <summary>The run archive, or null if runs are not saved.</summary>
    RunArchiveService? StoredRuns { get; }

    /// <summary>Releases the name and the disks of a run that was closed.</summary>
    void Release(SimulationSession session);

    /// <summary>Starts a new main run if the stopped run was the main run. Safe to call repeatedly.</summary>
    void OnRunStopped(SimulationSession session);

    void SaveBeforeClose(SimulationSession session);
}
