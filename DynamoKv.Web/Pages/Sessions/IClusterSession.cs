// What a page or an endpoint sees of a cluster, simulated or live.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Stored;

namespace DynamoKv.Web.Sessions;

public enum SessionMode { Simulation, Live }

/// <summary>
/// Where a run's head stands. Holder of a request or a playing viewer keeps it awake; nobody: it sleeps.
/// </summary>
/// <param name="IsPaused">Held by somebody through the API: nothing moves, requests are refused with 409.</param>
/// <param name="IsMoving">Virtual time is passing right now (not paused, not asleep, not stopped).</param>
/// <param name="Speed">Virtual seconds per real second.</param>
/// <param name="StoppedBecause">A limit that was hit (stated to people); null: none.</param>
public sealed record Playback(bool IsPaused, bool IsMoving, double Speed, Instant Now, long LastEvent, string? StoppedBecause)
{
    /// <summary>The engine can't keep up with <see cref="Speed"/>: the run is slower than asked.</summary>
    public bool IsBehind { get; init; }

    /// <summary>The scenario has come to its end: that is why it stopped, and nothing is wrong.</summary>
    public bool IsOver { get; init; }
}

/// <summary>At most ten a second: the newest state and what is new since the last tick.</summary>
public sealed record SessionTick(long Sequence, Playback Playback, ClusterSnapshot Head, IReadOnlyList<LogEntry> NewEntries);

/// <summary>
/// A cluster as a page sees it, simulated or live. Whoever needs only a part of it asks for that part.
/// </summary>
public interface IClusterSession : IClusterLog, IClusterMembers, IClusterClient, IRunVerdicts, IClusterRun;

/// <summary>
/// What can be done to a simulated run. Thread-safe. Everything but speed and pause is recorded as an intervention.
/// </summary>
public interface IRunControls
{
    /// <summary>A playing viewer: while at least one is held, the head moves. Dispose to let go.</summary>
    IDisposable KeepAwake();
    void SetSpeed(double virtualSecondsPerSecond);
    void Pause();
    void Resume();
    /// <summary>
    /// Takes engine steps until at least one new log entry is written. Only sensible when the head does not move by
    /// itself.
    /// </summary>
    void StepForward();
    /// <summary>Runs on to a later time, or until the run stops, as fast as the engine can.</summary>
    /// <exception cref="ArgumentException">When the time is past.</exception>
    /// <exception cref="OperationCanceledException">When it was ended on the way: the run stands where it is.</exception>
    void MoveTo(Instant time, CancellationToken cancellation = default);
    /// <exception cref="ArgumentException">When it makes no sense now; the message says why, for people.</exception>
    void Apply(ScenarioAction action);
    /// <summary>Puts a fault in as a scenario would have it, and tells what came of it at once.</summary>
    /// <exception cref="ArgumentException">When it makes no sense now; the message says why, for people.</exception>
    FaultInCourse Apply(PlannedFault fault);
    /// <summary>
    /// The newest request that somebody made by hand or by a program, and not a client of the scenario; null: there was
    /// none since the run was opened.
    /// </summary>
    OperationId? NewestRequest { get; }
    /// <summary>
    /// Interventions so far as scenario lines with their times, e.g. "- { at: 12.300000s, crash: { node: C, lose:
    /// memory } }".
    /// </summary>
    IReadOnlyList<string> ScenarioLines { get; }
    /// <summary>A run of one's own that shares the past up to an event. Returns its session.</summary>
    /// <exception cref="RunLimitException">When the server holds its most runs already.</exception>
    Task<IClusterSession> ForkAsync(long eventNumber, OpeningWatch? watch = null);
}

/// <summary>All runs of this server.</summary>
public interface IRunRegistry
{
    IClusterSession Main { get; }
    IClusterSession? Find(string name);
    /// <summary>
    /// Holds a run for oneself: until it is let go, <see cref="Find"/> and <see cref="All"/> give others a session that
    /// refuses what the terms refuse, and only who has the run's own session acts in it. Dispose to let go.
    /// </summary>
    /// <param name="run">An open run that nobody holds.</param>
    /// <param name="terms">What others can't do in it now, and why.</param>
    IDisposable Hold(IClusterSession run, Func<SessionLimits> terms) => new RunHold(() => { });
    /// <summary>
    /// Keeps others from closing a run and from deleting it, while they may do everything else in it. Dispose to let
    /// go.
    /// </summary>
    /// <param name="run">An open run that nobody holds.</param>
    /// <param name="why">Who may, in a sentence for people.</param>
    IDisposable Protect(IClusterSession run, string why) => new RunHold(() => { });
    IReadOnlyList<IClusterSession> All { get; }
    /// <summary>A fresh run of the demo scenario.</summary>
    /// <exception cref="RunLimitException">When the server holds its most runs already.</exception>
    /// <exception cref="NotSimulatedException">When this server is a node of a real cluster.</exception>
    IClusterSession Create(ulong? seed);
    /// <summary>A fresh run of a scenario: its sweep and its repeats are left out, one run is shown.</summary>
    /// <param name="file">What is run.</param>
    /// <param name="seed">Of this run; null: the file's own.</param>
    /// <exception cref="RunLimitException">When the server holds its most runs already, or the cluster is too large
    /// to be watched.</exception>
    /// <exception cref="NotSimulatedException">When this server is a node of a real cluster.</exception>
    IClusterSession Create(ScenarioFile file, ulong? seed);
    /// <summary>A run of a scenario that has so many events when it opens, or has come to its end.</summary>
    /// <exception cref="RunLimitException">As when one is created.</exception>
    /// <exception cref="NotSimulatedException">When this server is a node of a real cluster.</exception>
    /// <exception cref="OperationCanceledException">When it was given up.</exception>
    IClusterSession MakeAgain(ScenarioFile file, long events, OpeningWatch watch);
    /// <summary>
    /// The runs that are kept for good, those that are open among them; null: this server keeps none.
    /// </summary>
    StoredRuns? StoredRuns => null;
    /// <summary>
    /// Opens a stored run: it is simulated again to where it stood, and goes on from there. Where it takes another
    /// course now, what was recorded is shown read-only, and the limits of the session say why. It takes about as long
    /// as the run itself took.
    /// </summary>
    /// <exception cref="KeyNotFoundException">When there is no such run.</exception>
    /// <exception cref="RunRecordedException">When this version understands neither its scenario nor, therefore, its
    /// log.</exception>
    /// <exception cref="RunLimitException">When the server holds its most runs already.</exception>
    /// <param name="stored">Its number in the archive.</param>
    /// <param name="watch">Who is told how far it is, and may end it; null: nobody.</param>
    /// <exception cref="OperationCanceledException">When it was ended.</exception>
    IClusterSession Open(long stored, OpeningWatch? watch = null) => throw new KeyNotFoundException("This server does not store runs.");
    /// <summary>Ends a run of one's own; it stays in the archive.</summary>
    /// <exception cref="ArgumentException">When it is not one's own, or there is none.</exception>
    /// <exception cref="RunReservedException">When only somebody else may end it.</exception>
    void Close(string name) => throw new ArgumentException("This server does not support opening or closing additional runs.");
    /// <summary>Deletes a run from the archive; false: there is none. One that is open stays open.</summary>
    /// <exception cref="RunReservedException">When it is open, and only somebody else may end it.</exception>
    bool DeleteStored(long stored) => false;
}

public sealed class RunPausedException(string message) : Exception(message);
public sealed class RunLimitException(string message) : Exception(message);
