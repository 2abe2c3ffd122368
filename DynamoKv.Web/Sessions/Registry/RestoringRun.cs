using System.Runtime.CompilerServices;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// A placeholder for the main run while that run is re-simulated after a restart. Reports progress and rejects requests
/// with a retryable error. Thread-safe.
/// </summary>
/// <param name="file">The scenario, including all user interventions.</param>
internal sealed class RestoringRun(StoredRun stored, ScenarioFile file, TimeProvider time) : IManagedRun
{
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _cancellation = new();
    private readonly HashRing _ring = HashRing.Build(file.Cluster.Members, file.GetRingOptions(stored.Seed));
    private readonly long _startTimestamp = time.GetTimestamp();
    private double _progress;
    private long _sequence;

    public StoredRun Stored => stored;

    public ScenarioFile File => file;

    /// <summary>Completes when another run replaces this placeholder as the main run.</summary>
    public Task Completion => _completion.Task;

    public ReplayMonitor Monitor => new(progress => Volatile.Write(ref _progress, progress), _cancellation.Token);

    /// <summary>The estimated time until the run is restored. Always at least one second.</summary>
    public TimeSpan EstimatedTimeRemaining
    {
        get
        {
            var progress = Volatile.Read(ref _progress);
            var remaining = progress > 0 ? time.GetElapsedTime(_startTimestamp) * ((1 - progress) / progress) : TimeSpan.Zero;
            return remaining > TimeSpan.FromSeconds(1) ? remaining : TimeSpan.FromSeconds(1);
        }
    }

    public string Name => RunRegistry.MainName;

    public SessionMode Mode => SessionMode.Simulation;

    public RunPrivacy Privacy => RunPrivacy.Public;

    public string Title => stored.Title;

    public ulong? Seed => stored.Seed;

    public ScenarioFile? Scenario => file;

    public ArchiveStatus ArchiveStatus => new(stored.Id, null);

    public HashRing Ring => _ring;

    public NodeOptions Options => file.Cluster.Node;

    public SessionRestrictions Restrictions => new(StatusMessage, StatusMessage, StatusMessage, StatusMessage);

    public SessionTick Current => new(
        Interlocked.Increment(ref _sequence),
        new Playback(
            IsPaused: false, IsAdvancing: false, SimulationOptions.DefaultSpeed, stored.Now, 0,
            StatusMessage)
        { HasReachedEnd = true },
        SnapshotAt(0), []);

    public long FirstEvent => 1;

    public IClusterRowReader Rows => throw NotReadyException;

    public long KeyCount => 0;

    public string? DataFolder => null;

    public IRunControls? Controls => null;

    public TimeSpan IdleTime => TimeSpan.Zero;

    /// <summary>Cancels the restore so that a new run starts instead. The stored run stays in the archive.</summary>
    public void CancelRestore() => _cancellation.Cancel();

    public void MarkCompleted() => _completion.TrySetResult();

    public Placement PlacementAt(long eventNumber) => new(_ring, Next: null, Epoch: 0) { Quorum = Options.Quorum };

    public async IAsyncEnumerable<SessionTick> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        yield return Current;
        await Completion.WaitAsync(cancellation);
    }

    public IReadOnlyList<LogEntry> ReadLog(long first, int count) => [];

    public ClusterSnapshot SnapshotAt(long eventNumber) => ClusterSnapshot.Before(_ring.Members.Select(member => member.Id));

    public long EventAt(Instant time) => 0;

    public Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        Task.FromException<ClientResponse>(NotReadyException);

    public Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        Task.FromException<CommandAnswer>(NotReadyException);

    public NodeSnapshot? GetNodeStatus(NodeId node) => null;

    public ValueTask<MerkleNode?> GetMerkleTreeAsync(NodeId node, RingPosition position, int levels, CancellationToken cancellation) => new((MerkleNode?)null);

    public string GetAddress(NodeId node) => $"sim:{node}";

    public Task RefreshAsync(CancellationToken cancellation) => Task.CompletedTask;

    public IDisposable KeepAwake() => new RunLease(() => { });

    public NodeActivity GetActivity(NodeId node) => default;

    /// <summary>Cancels the restore on shutdown without changing the stored run.</summary>
    public void Dispose()
    {
        CancelRestore();
        MarkCompleted();
    }

    public RunRestoringException NotReadyException => new(StatusMessage, EstimatedTimeRemaining);

    private string StatusMessage => string.Create(
        CultureInfo.InvariantCulture,
        $"Restoring the cluster and its keys after a server restart ({Volatile.Read(ref _progress):0%} of {stored.Events:N0} events replayed). Try again in a moment.");
}
