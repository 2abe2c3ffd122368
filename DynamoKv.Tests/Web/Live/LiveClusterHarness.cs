using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Live;

/// <summary>An in-process cluster of n1, n2 and n3 with N = R = W = 2 and one live session per member.</summary>
internal sealed class LiveClusterHarness : IAsyncDisposable
{
    private readonly MemoryStoreFactory _stores = new();
    private readonly NodeOptions _nodeOptions;
    private readonly LiveOptions _options;
    private readonly Func<NodeId, BuildInfo?> _getBuildInfo;
    private readonly SortedDictionary<NodeId, (InMemoryNodeHost Host, LiveSession Session)> _members = [];

    /// <summary>Starts the cluster with the default node options.</summary>
    /// <param name="options">The session options.</param>
    /// <param name="chaosEnabled">The members that have fault injection enabled.</param>
    public LiveClusterHarness(LiveOptions? options = null, params NodeId[] chaosEnabled)
        : this(_ => BuildInfo.Current, options, chaosEnabled)
    {
    }

    /// <summary>Starts the cluster with specific build information for each member.</summary>
    /// <param name="build">Returns a member's build, or null to mimic a version that does not report it.</param>
    /// <param name="options">The session options.</param>
    /// <param name="chaosEnabled">The members that have fault injection enabled.</param>
    public LiveClusterHarness(Func<NodeId, BuildInfo?> build, LiveOptions? options = null, params NodeId[] chaosEnabled)
        : this(build, DefaultNodeOptions, options, chaosEnabled)
    {
    }

    public LiveClusterHarness(NodeOptions nodeOptions, LiveOptions options)
        : this(_ => BuildInfo.Current, nodeOptions, options, [])
    {
    }

    private LiveClusterHarness(Func<NodeId, BuildInfo?> build, NodeOptions nodeOptions, LiveOptions? options, NodeId[] chaosEnabled)
    {
        (_getBuildInfo, _nodeOptions) = (build, nodeOptions);
        Faults = chaosEnabled.ToDictionary(node => node, _ => new FakeNodeFaults());
        _options = options ?? FastLiveOptions;
        InitialRing = HashRing.Build(new[] { N1, N2, N3 }.Select(id => new RingMember(id, 8)), new RingOptions());
        foreach (var id in new[] { N1, N2, N3 })
        {
            StartNode(id, InitialRing);
        }
    }

    public static NodeId N1 { get; } = new("n1");

    public static NodeId N2 { get; } = new("n2");

    public static NodeId N3 { get; } = new("n3");

    public static NodeId N4 { get; } = new("n4");

    public static LiveOptions FastLiveOptions { get; } = new()
    {
        ClusterName = "shop",
        TickInterval = TimeSpan.FromMilliseconds(20),
        PollInterval = TimeSpan.FromMilliseconds(50),
        SnapshotMaxAge = TimeSpan.Zero,
        RequestTimeout = Eventually.Timeout / 3, // Long enough for a busy machine, but shorter than a test waits.
        MemberWaitTimeout = Eventually.Timeout / 3,
    };

    public static NodeOptions DefaultNodeOptions { get; } = Hosting.NodeHostHelpers.FastOptions with
    {
        Quorum = new Quorum(2, 2, 2),
        Gossip = new GossipOptions { Every = TimeSpan.FromMilliseconds(25), DownAfter = TimeSpan.FromSeconds(60) },
        Handoff = new HandoffOptions { FallbackAfter = TimeSpan.FromMilliseconds(700), DeliverEvery = TimeSpan.FromSeconds(30) },
    };

    public HashRing InitialRing { get; }

    public IReadOnlyDictionary<NodeId, FakeNodeFaults> Faults { get; }

    public InMemoryNetwork Network { get; } = new();

    public LiveSession this[NodeId id] => _members[id].Session;

    public InMemoryNodeHost GetHost(NodeId id) => _members[id].Host;

    /// <summary>Starts a node. If <paramref name="founders"/> is null, the node starts outside any cluster.</summary>
    public void StartNode(NodeId id, HashRing? founders)
    {
        var host = new InMemoryNodeHost(id, _nodeOptions, new RingFactory(InitialRing).For(founders), _stores.Open(id), Network);
        var options = _options with { Address = $"http://{id}", Build = _getBuildInfo(id) };
        var limiter = new WorkLimiter(options.WorkBounds, TimeProvider.System);
        var client = new LocalMemberClient(
            host, limiter, options, TimeProvider.System, Faults.GetValueOrDefault(id), disk: host);
        Network.Register(id, new PeerRequestHandler(client));
        _members.Add(id, (host, new LiveSession(host, client, Network.CreateRpcClient(id), options, TimeProvider.System)));
    }

    /// <summary>Stops a founding member and restarts it with an empty disk.</summary>
    public async Task WipeAndRestartAsync(NodeId id)
    {
        _members.Remove(id, out var old);
        old.Session.Dispose();
        await WithTimeout(old.Host.DisposeAsync().AsTask());
        old.Host.Store.Dispose();
        _stores.Erase(id);
        StartNode(id, InitialRing);
    }

    public static ClientRequest Put(string key, string value, CausalContext? context = null) =>
        new ClientRequest.Put(default, Key.Of(key), RequestOptions.None, WriteContent.Text(value), context, false);

    public static ClientRequest Get(string key) => new ClientRequest.Get(default, Key.Of(key), RequestOptions.None);

    public static ClientRequest Delete(string key) => new ClientRequest.Delete(default, Key.Of(key), RequestOptions.None, null);

    public Task<ClientResponse> SubmitAsync(NodeId member, ClientRequest request, NodeId? via = null) =>
        WithTimeout(this[member].SubmitAsync(via, request, null, CancellationToken.None));

    public async Task<string[]> ReadValuesAsync(NodeId member, string key, NodeId? via = null) =>
        [.. Assert.IsType<ClientResponse.Read>(await SubmitAsync(member, Get(key), via)).Versions.Siblings
            .Where(one => !one.IsTombstone).Select(one => one.ValueAsText())];

    /// <summary>Returns a key's two replicas and the remaining node.</summary>
    public (NodeId First, NodeId Second, NodeId Stranger) GetPlacement(string key)
    {
        var list = InitialRing.PreferenceListOf(Key.Of(key), 3);
        return (list[0], list[1], list[2]);
    }

    public static Task<T> WithTimeout<T>(Task<T> task) => task.WaitAsync(Eventually.Timeout);

    public static Task WithTimeout(Task task) => task.WaitAsync(Eventually.Timeout);

    /// <summary>Polls a member's session until the condition holds, for at most <see cref="Eventually.Timeout"/>.</summary>
    public async Task<SessionTick> WaitUntilAsync(NodeId member, Func<SessionTick, bool> condition)
    {
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(10));
        while (true)
        {
            await this[member].RefreshAsync(timeout.Token);
            if (this[member].Current is var tick && condition(tick))
            {
                return tick;
            }

            await pollTimer.WaitForNextTickAsync(timeout.Token);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (host, session) in _members.Values)
        {
            session.Dispose();
            await WithTimeout(host.DisposeAsync().AsTask());
        }

        Network.Dispose();
        _stores.Dispose();
    }
}
