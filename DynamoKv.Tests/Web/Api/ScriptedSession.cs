using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Api;

/// <summary>
/// Wraps a real run but returns scripted responses to client requests. Also acts as a single-run registry.
/// </summary>
internal sealed class ScriptedSession(IClusterSession inner, Func<ClientRequest, ClientResponse> respond) : IClusterSession, IRunRegistry
{
    public IClusterSession Main => this;

    public IReadOnlyList<IClusterSession> All => [this];

    public string Name => inner.Name;

    public SessionMode Mode => inner.Mode;

    public RunPrivacy Privacy => inner.Privacy;

    public string Title => inner.Title;

    public ulong? Seed => inner.Seed;

    public HashRing Ring => inner.Ring;

    public NodeOptions Options { get => field ?? inner.Options; set; }

    public SessionTick Current => inner.Current;

    public string? DataFolder => inner.DataFolder;

    public IRunControls? Controls => null;

    public IAsyncEnumerable<SessionTick> WatchAsync(CancellationToken cancellation) => inner.WatchAsync(cancellation);

    public IReadOnlyList<LogEntry> ReadLog(long first, int count) => inner.ReadLog(first, count);

    public ClusterSnapshot SnapshotAt(long eventNumber) => inner.SnapshotAt(eventNumber);

    public long EventAt(Instant time) => inner.EventAt(time);

    public NodeActivity GetActivity(NodeId node) => inner.GetActivity(node);

    public Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        Task.FromResult(respond(request with { Operation = new OperationId(new NodeId("A"), 1) }));

    public Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        Task.FromResult<CommandAnswer>(new CommandAnswer.Refused(1, "This session does not accept commands."));

    public ValueTask<DynamoKv.Engine.AntiEntropy.MerkleNode?> GetMerkleTreeAsync(NodeId node, RingPosition position, int levels, CancellationToken cancellation) =>
        inner.GetMerkleTreeAsync(node, position, levels, cancellation);

    public SessionRestrictions Restrictions => inner.Restrictions;

    public long FirstEvent => inner.FirstEvent;

    public IClusterRowReader Rows { get; init; } = inner.Rows;

    public long KeyCount => inner.KeyCount;

    public string GetAddress(NodeId node) => inner.GetAddress(node);

    public Task RefreshAsync(CancellationToken cancellation) => inner.RefreshAsync(cancellation);

    public IDisposable KeepAwake() => inner.KeepAwake();

    public Placement PlacementAt(long eventNumber) => inner.PlacementAt(eventNumber);

    public NodeSnapshot? GetNodeStatus(NodeId node) => inner.GetNodeStatus(node);

    public IClusterSession? Find(string name) => name == Name ? this : null;

    public IClusterSession Create(ulong? seed) => throw new RunLimitException("None.");

    public IClusterSession Create(ScenarioFile file, ulong? seed) => this;

    public IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor) => this;
}
