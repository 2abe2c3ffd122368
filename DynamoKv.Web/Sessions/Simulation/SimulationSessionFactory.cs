using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Creates simulated runs on new disks, and limits the number of concurrent replays. If a run cannot be created, its
/// disks are deleted. Thread-safe.
/// </summary>
/// <param name="owner">Adds a session's forks, and is notified when the session stops or closes.</param>
internal sealed class SimulationSessionFactory(
    SimulationOptions options, RunStorageManager stores, IRunLifecycleManager owner, TimeProvider time, ILogger logger) : IDisposable
{
    // Leave one CPU core free for other work.
    private readonly SemaphoreSlim _replaySlots = new(Math.Max(1, Environment.ProcessorCount - 1));

    /// <summary>Creates a session immediately, ignoring the limit on concurrent replays.</summary>
    public SimulationSession Create(string name, RunCreationOptions creationOptions, IOperationObserver? observer = null)
    {
        var disks = creationOptions.TestCase is null ? stores.Create(name) : RunStorage.CreateInMemory();
        SimulationRun? run = null;
        try
        {
            var runOptions = new RunOptions { MaxLogEntries = (int)options.MaxLogEntries };
            run = ScenarioRunner.CreateRun(creationOptions.Scenario, creationOptions.Seed, disks.Stores, runOptions);
            creationOptions.Replay?.Invoke(run);
            return new SimulationSession(name, creationOptions, run, disks.Folder, options, owner, time, logger, observer);
        }
        catch
        {
            Discard(run, disks);
            throw;
        }
    }

    /// <summary>Creates a session, waiting first if too many replays are in progress.</summary>
    public SimulationSession Replay(string name, RunCreationOptions creationOptions)
    {
        _replaySlots.Wait(creationOptions.Cancellation);
        using var slot = new RunLease(() => _replaySlots.Release());
        return Create(name, creationOptions);
    }

    /// <summary>Creates a session from a replay callback, waiting first if too many replays are in progress.</summary>
    public async Task<SimulationSession> ReplayAsync(
        string name, RunCreationOptions creationOptions, Func<IStoreFactory, Task<SimulationRun>> replay)
    {
        await _replaySlots.WaitAsync(creationOptions.Cancellation);
        using var slot = new RunLease(() => _replaySlots.Release());
        var disks = stores.Create(name);
        SimulationRun? run = null;
        try
        {
            run = await replay(disks.Stores);
            return new SimulationSession(name, creationOptions, run, disks.Folder, options, owner, time, logger);
        }
        catch
        {
            Discard(run, disks);
            throw;
        }
    }

    public void Dispose() => _replaySlots.Dispose();

    private static void Discard(SimulationRun? run, RunStorage storage)
    {
        run?.Dispose();
        storage.Stores.Dispose();
        RunStorageManager.Delete(storage.Folder);
    }
}
