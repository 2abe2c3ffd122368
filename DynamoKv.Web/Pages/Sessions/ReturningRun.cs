using System.Runtime.CompilerServices;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions;

/// <summary>
/// The main run while it is simulated again after a restart. It shows no more than how far that has come; whoever asks
/// it for something is told to come back, since what it holds is not there yet. Thread-safe.
/// </summary>
/// <param name="stored">The run as it was kept.</param>
/// <param name="file">Its scenario with all that people did.</param>
/// <param name="time">Of the wall.</param>
internal sealed class ReturningRun(StoredRun stored, ScenarioFile file, TimeProvider time) : IOwnRun
{
    private readonly TaskCompletionSource _returned = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _givenUp = new();
    private readonly HashRing _ring = HashRing.Build(file.Cluster.Members, file.Cluster.Ring);
    private readonly long _begun = time.GetTimestamp();
    private double _share;
    private long _sequence;

    /// <summary>The run as it was kept.</summary>
    public StoredRun Stored => stored;

    /// <summary>Its scenario with all that people did.</summary>
    public ScenarioFile File => file;

    /// <summary>Ends when another run is the main one.</summary>
    public Task Returned => _returned.Task;

    /// <summary>Who is told how far it is, and ends it when it is given up.</summary>
    public OpeningWatch Watch => new(share => Volatile.Write(ref _share, share), _givenUp.Token);

    /// <summary>How long it will take from now on, as far as anybody can tell: at least a second.</summary>
    public TimeSpan Rest
    {
        get
        {
            var share = Volatile.Read(ref _share);
            var rest = share > 0 ? time.GetElapsedTime(_begun) * ((1 - share) / share) : TimeSpan.Zero;
            return rest > TimeSpan.FromSeconds(1) ? rest : TimeSpan.FromSeconds(1);
        }
    }

    public string Name => RunRegistry.MainName;

    public SessionMode Mode => SessionMode.Simulation;

    public string Title => stored.Title;

    public ulong? Seed => stored.Seed;

    public ScenarioFile? Scenario => file;

    public ArchiveStatus Keeping => new(stored.Id, null);

    public HashRing Ring => _ring;

    public NodeOptions Options => file.Cluster.Node;

    public SessionLimits Limits => new(Sentence, Sentence, Sentence, Sentence);

    public SessionTick Current => new(
        Interlocked.Increment(ref _sequence), new Playback(IsPaused: false, IsMoving: false, SimulationOptions.DefaultSpeed, stored.Now, 0, Sentence) { IsOver = true }, SnapshotAt(0), []);

    public long FirstEvent => 1;

    public IClusterRows Rows => throw NotYet;

    public long KeyCount => 0;

    public string? DataFolder => null;

    public IRunControls? Controls => null;

    public TimeSpan IdleTime => TimeSpan.Zero;

    /// <summary>Begins anew instead; what was kept stays in the archive.</summary>
    public void GiveUp() => _givenUp.Cancel();

    /// <summary>Another run is the main one.</summary>
    public void End() => _returned.TrySetResult();

    public Placement PlacementAt(long eventNumber) => new(_ring, Next: null, Epoch: 0);

    public async IAsyncEnumerable<SessionTick> WatchAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        yield return Current;
        await Returned.WaitAsync(cancellation);
    }

    public IReadOnlyList<LogEntry> ReadLog(long first, int count) => [];

    public ClusterSnapshot SnapshotAt(long eventNumber) => ClusterSnapshot.Before(_ring.Members.Select(member => member.Id));

    public long EventAt(Instant time) => 0;

    public Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        Task.FromException<ClientResponse>(NotYet);

    public Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        Task.FromException<CommandAnswer>(NotYet);

    public NodeSnapshot? Inspect(NodeId node) => null;

    public ValueTask<MerkleNode?> MerkleTreeAsync(NodeId node, RingPosition position, int levels, CancellationToken cancellation) => new((MerkleNode?)null);

    public string AddressOf(NodeId node) => $"sim:{node}";

    public Task RefreshAsync(CancellationToken cancellation) => Task.CompletedTask;

    public IDisposable KeepAwake() => new RunHold(() => { });

    public NodeActivity ActivityOf(NodeId node) => default;

    /// <summary>The server stops: what was kept stays as it is.</summary>
    public void Dispose()
    {
        GiveUp();
        End();
    }

    /// <summary>What whoever asks for something is told.</summary>
    public RunReturningException NotYet => new(Sentence, Rest);

    private string Sentence => string.Create(
        CultureInfo.InvariantCulture,
        $"Restoring the cluster and its keys after a server restart ({Volatile.Read(ref _share):0%} of {stored.Events:N0} events replayed). Try again in a moment.");
}
