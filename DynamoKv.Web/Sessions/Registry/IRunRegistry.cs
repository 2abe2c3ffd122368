using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>Finds, opens and closes the runs on this server. A new run is private until it is claimed.</summary>
public interface IRunRegistry
{
    IClusterSession Main { get; }

    IReadOnlyList<IClusterSession> All { get; }

    /// <summary>The archive of stored runs, including open runs, or null if this server does not store runs.</summary>
    RunArchiveService? StoredRuns => null;

    IClusterSession? Find(string name);

    /// <summary>Starts a run of the default scenario, which already has data to show.</summary>
    /// <exception cref="RunLimitException">The server has reached its limit of open runs.</exception>
    /// <exception cref="SimulationRequiredException">This server is a node of a real cluster.</exception>
    IClusterSession Create(ulong? seed);

    /// <summary>Starts a run of the demo, which programs rely on to be empty and at time 0.</summary>
    /// <inheritdoc cref="Create(ulong?)" path="/exception"/>
    IClusterSession CreateDemo(ulong? seed) => Create(seed);

    /// <summary>Starts a single run of a scenario, ignoring its sweep and repeats.</summary>
    /// <param name="seed">The seed, or null to use the scenario's seed.</param>
    /// <exception cref="RunLimitException">Too many runs are open, or the cluster is too large to display.</exception>
    /// <exception cref="SimulationRequiredException">This server is a node of a real cluster.</exception>
    IClusterSession Create(ScenarioFile file, ulong? seed);

    /// <summary>Starts a run of a scenario and advances it by the given number of events, or to its end.</summary>
    /// <exception cref="RunLimitException">Too many runs are open, or the cluster is too large to display.</exception>
    /// <exception cref="SimulationRequiredException">This server is a node of a real cluster.</exception>
    /// <exception cref="OperationCanceledException">The replay was canceled.</exception>
    IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor);

    /// <summary>
    /// Replays a stored run so that it can continue, which takes about as long as the original simulation. If the
    /// replay diverges, the recorded log is opened read-only and <see cref="IRunInfo.Restrictions"/> explains why.
    /// </summary>
    /// <exception cref="KeyNotFoundException">The run does not exist.</exception>
    /// <exception cref="RunReadOnlyException">This version cannot read the run's scenario, or its log.</exception>
    /// <exception cref="RunLimitException">The server has reached its limit of open runs.</exception>
    /// <exception cref="OperationCanceledException">The replay was canceled.</exception>
    IClusterSession Open(long archiveId, ReplayMonitor? monitor = null) =>
        throw new KeyNotFoundException("This server does not store runs.");

    /// <summary>Starts a test cluster. It is kept in memory, and the server does not store it.</summary>
    /// <inheritdoc cref="Create(ScenarioFile, ulong?)" path="/exception"/>
    internal SimulationSession CreateTestCluster(WorldCase worldCase, TestSuiteSession? suite = null) =>
        throw new SimulationRequiredException(
            "This server cannot create test clusters. Start DynamoKv without the 'node' command.");

    /// <summary>
    /// Closes a test cluster and returns an empty one with the same name. A request in progress never reaches the new
    /// cluster, and the limit on open runs does not apply.
    /// </summary>
    /// <exception cref="RunStoppedException">The test cluster has been closed.</exception>
    internal SimulationSession ReplaceTestCluster(string name, WorldCase worldCase, TestSuiteSession? suite = null) =>
        throw new SimulationRequiredException("This server has no test clusters.");

    /// <summary>Opens the recording of a real run, read-only. The server does not store it.</summary>
    /// <exception cref="RunLimitException">Too many runs are open, or the cluster is too large to display.</exception>
    /// <exception cref="SimulationRequiredException">This server is a node of a real cluster.</exception>
    internal IClusterSession OpenRecording(RunRecording recording) => throw new SimulationRequiredException(
        "This server cannot open recordings. Start DynamoKv without the 'node' command.");

    /// <summary>
    /// Reserves a run until the returned object is disposed. Meanwhile, <see cref="Find"/> and <see cref="All"/> return
    /// a restricted session, and only the original session has full access.
    /// </summary>
    /// <param name="run">An open run that is not reserved.</param>
    /// <param name="getRestrictions">Returns the current restrictions for other users.</param>
    IDisposable Reserve(IClusterSession run, Func<SessionRestrictions> getRestrictions) => new RunLease(() => { });

    /// <summary>Prevents other users from closing or deleting a run until the result is disposed.</summary>
    /// <param name="run">An open run that is not reserved.</param>
    /// <param name="reason">A message that tells those users who can close the run.</param>
    IDisposable Protect(IClusterSession run, string reason) => new RunLease(() => { });

    /// <summary>
    /// Prevents a stored run from being deleted or expiring until the result is disposed, even while the run is closed.
    /// </summary>
    /// <param name="reason">A message for users who try to delete the run.</param>
    /// <param name="onOpened">Called whenever the run is opened from the archive, so that it can be reserved.</param>
    internal IDisposable PinStored(long archiveId, string reason, Action<IClusterSession> onOpened) =>
        new RunLease(() => { });

    /// <summary>Closes a run other than the main run. The run stays in the archive.</summary>
    /// <exception cref="ArgumentException">The run is the main run or does not exist.</exception>
    /// <exception cref="RunReservedException">Only another user can close the run.</exception>
    void Close(string name) =>
        throw new ArgumentException("This server does not support opening or closing additional runs.");

    /// <summary>Deletes a run from the archive without closing it. Returns false if it is not in the archive.</summary>
    /// <exception cref="RunReservedException">The run is open, and only another user can close it.</exception>
    bool DeleteStored(long archiveId) => false;
}
