using System.Runtime.CompilerServices;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Recordings;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>
/// A read-only session that serves the log of a real run, or of an archived run that cannot be replayed exactly.
/// Thread-safe, because the recorded state is immutable.
/// </summary>
internal sealed class RecordedSession : IManagedRun
{
    public const string RealRunReason = "This is a recording of a real run, so it cannot be changed or forked.";

    private readonly StoredRun _storedRun;
    private readonly string _readOnlyReason;
    private readonly IReadOnlyList<LogEntry> _events;
    private readonly ClusterEventLog _log;
    private readonly PlacementHistory _placements;
    private readonly Action<string> _releaseName;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _closedSource = new();
    private int _viewerCount;
    private long _lastUsedTimestamp;

    /// <param name="readOnlyReason">A user-facing reason why the run is read-only.</param>
    /// <param name="release">Releases the run's name when the session closes.</param>
    /// <param name="placements">The run's placements, or null to rebuild them from a simulated log.</param>
    public RecordedSession(
        string name, StoredRun stored, ScenarioFile file, IReadOnlyList<LogEntry> log, string readOnlyReason,
        Action<string> release, TimeProvider time, PlacementHistory? placements = null)
    {
        (Name, _storedRun, Scenario, _events, _readOnlyReason, _releaseName, _time) = (name, stored, file, log, readOnlyReason, release, time);
        Privacy = RunPrivacy.Of(stored);
        _placements = placements ?? RecordedPlacements.FromSimulatedLog(file, stored.Seed, log);
        Options = file.Cluster.Node with { Quorum = _placements.Latest.Quorum };
        _log = new ClusterEventLog(log, [ClusterSnapshot.Before(file.Cluster.Members.Select(member => member.Id))]);
        FaultWindows = FaultPeriodCollector.Of(log, stored.Now);
        Restrictions = new SessionRestrictions(readOnlyReason, readOnlyReason, readOnlyReason, readOnlyReason)
        {
            ReadsDisabledReason = readOnlyReason,
        };
        Current = new SessionTick(1, new Playback(IsPaused: true, IsAdvancing: false, SimulationOptions.DefaultSpeed, stored.Now, log.Count, readOnlyReason), _log.Head, []);
        _lastUsedTimestamp = time.GetTimestamp();
    }

    /// <summary>Opens the recording of a real run. It is not archived, because the archive replays runs.</summary>
    public RecordedSession(string name, RunRecording recording, Action<string> release, TimeProvider time)
        : this(
            name, Describe(recording, time), recording.Scenario, recording.Log, RealRunReason, release, time,
            RecordedPlacements.FromLog(recording.Scenario, recording.Log))
    {
        (Recording, FaultWindows, Privacy) = (recording, recording.Outcome.Faults, RunPrivacy.Unclaimed);
        Current = Current with { Playback = Current.Playback with { HasReachedEnd = true } };
    }

    /// <summary>The real run that this session shows, or null if the run was simulated.</summary>
    public RunRecording? Recording { get; }

    public string Name { get; }

    public SessionMode Mode => SessionMode.Simulation;

    public string Title => _storedRun.Title;

    public ulong? Seed => _storedRun.Seed;

    public ScenarioFile Scenario { get; }

    public ImmutableArray<AssertionVerdict> Verdicts => _storedRun.Verdicts;

    public RunMetrics? Metrics => _storedRun.Figures;

    public ImmutableArray<FaultWindow> FaultWindows { get; }

    public ArchiveStatus ArchiveStatus => new(Recording is null ? _storedRun.Id : null, null);

    public RunPrivacy Privacy { get; set; }

    public HashRing Ring => _placements.Latest.Current;

    public NodeOptions Options { get; }

    public SessionRestrictions Restrictions { get; }

    public SessionTick Current { get; }

    public long FirstEvent => 1;

    public IClusterRowReader Rows => new SnapshotRowReader(_log.Head, Options.VersionMode);

    public long KeyCount => _log.Head.Nodes.Values.SelectMany(node => node.Rows.Keys).Distinct().LongCount();

    public string? DataFolder => null;

    public IRunControls? Controls => null;

    public TimeSpan IdleTime => Volatile.Read(ref _viewerCount) > 0 ? TimeSpan.Zero : _time.GetElapsedTime(Volatile.Read(ref _lastUsedTimestamp));

    /// <summary>Returns the recorded session behind any access restrictions, or null for another kind of run.</summary>
    public static RecordedSession? Unwrap(IRunInfo run) =>
        run is RestrictedRun restricted ? Unwrap(restricted.Inner) : run as RecordedSession;

    /// <summary>Returns the real run that a session shows, or null if it shows none.</summary>
    public static RunRecording? FindRecording(IRunInfo run) => Unwrap(run)?.Recording;

    public ImmutableArray<AssertionVerdict> CheckAssertions() => _storedRun.Verdicts;

    public RunOutcome EvaluateOutcome() => Recording?.Outcome ?? new()
    {
        Seed = _storedRun.Seed,
        Verdicts = _storedRun.Verdicts,
        History = HistoryReader.Read(_events, RunEvidence.GetHistoryReaderOptions(Scenario)),
        Faults = FaultWindows,
        Ran = _storedRun.Now.SinceStart,
        Steps = _storedRun.Steps,
        Lines = _storedRun.Events,
        Hash = _storedRun.LogHash,
    };

    public IDisposable KeepOpen() => KeepAwake();

    public Placement PlacementAt(long eventNumber) => _placements.GetAt(Math.Max(0, eventNumber));

    public async IAsyncEnumerable<SessionTick> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, _closedSource.Token);
        var end = new TaskCompletionSource();
        await using var registration = linked.Token.Register(end.SetResult);
        using var lease = KeepAwake();
        yield return Current;
        await end.Task;
        cancellation.ThrowIfCancellationRequested();
    }

    public IReadOnlyList<LogEntry> ReadLog(long first, int count) => _log.Read(first, count);

    public ClusterSnapshot SnapshotAt(long eventNumber)
    {
        Volatile.Write(ref _lastUsedTimestamp, _time.GetTimestamp());
        return _log.SnapshotAt(eventNumber);
    }

    public long EventAt(Instant time) => _log.EventAt(time);

    public Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) => throw new RunReadOnlyException(_readOnlyReason);

    public Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        throw new RunReadOnlyException(_readOnlyReason);

    public NodeSnapshot? GetNodeStatus(NodeId node) => null;

    public ValueTask<MerkleNode?> GetMerkleTreeAsync(NodeId node, RingPosition position, int levels, CancellationToken cancellation) => new((MerkleNode?)null);

    public string GetAddress(NodeId node) => Recording is null ? $"sim:{node}" : $"recorded:{node}";

    public Task RefreshAsync(CancellationToken cancellation) => Task.CompletedTask;

    public IDisposable KeepAwake()
    {
        Interlocked.Increment(ref _viewerCount);
        return new RunLease(() =>
        {
            Interlocked.Decrement(ref _viewerCount);
            Volatile.Write(ref _lastUsedTimestamp, _time.GetTimestamp());
        });
    }

    public NodeActivity GetActivity(NodeId node) => _log.GetActivity(node);

    public void Dispose()
    {
        if (!_closedSource.IsCancellationRequested)
        {
            _closedSource.Cancel();
            _releaseName(Name);
        }
    }

    private static StoredRun Describe(RunRecording recording, TimeProvider time) => new()
    {
        Title = recording.Scenario.Name,
        Seed = recording.Outcome.Seed,
        Engine = RunArchiveService.EngineVersion,
        BegunAt = time.GetUtcNow(),
        KeptAt = time.GetUtcNow(),
        Interventions = 0,
        Steps = recording.Outcome.Steps,
        Now = Instant.After(recording.Outcome.Ran) is var end && recording.Log is [.., var last] && last.At > end
            ? last.At
            : end,
        Events = recording.Outcome.Lines,
        LogHash = recording.Outcome.Hash,
        Verdicts = recording.Outcome.Verdicts,
        Figures = recording.Record.Figures,
    };
}
