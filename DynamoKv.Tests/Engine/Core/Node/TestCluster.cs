using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node;

/// <summary>
/// An in-memory cluster that lets a test control time and message delivery. The nodes are named A, B, C and so on.
/// </summary>
internal sealed class TestCluster : IDisposable
{
    private readonly MemoryStoreFactory _storeFactory = new();
    private readonly SortedDictionary<NodeId, DynamoNode> _nodes = [];
    private readonly Dictionary<NodeId, IReplicaStore> _stores = [];
    private readonly List<(Instant Due, NodeId Node, NodeTimer Timer)> _timers = [];
    private readonly NodeOptions _options;
    private readonly NodeEnvironment _environment;
    private long _lastOperationId;

    public TestCluster(int nodes = 5, NodeOptions? options = null, ProtocolFeatures features = ProtocolFeatures.None)
    {
        _options = options ?? new NodeOptions();
        _environment = NodeEnvironment.Plain with
        {
            Profile = new ProtocolProfile(features | ProtocolFeatures.BulkPuts), // Only a batch uses this feature.
            GetWireVersion = peer => DisconnectedNodes.Contains(peer) ? null
                : OldNodes.Contains(peer) ? WireVersion.Oldest
                : WireVersion.Current,
        };
        NodeIds = [.. Enumerable.Range(0, nodes).Select(i => new NodeId(((char)('A' + i)).ToString()))];
        Ring = HashRing.Build(NodeIds.Select(name => new RingMember(name, 8)), new RingOptions());
        foreach (var name in NodeIds)
        {
            Start(name);
        }
    }

    public ImmutableArray<NodeId> NodeIds { get; }

    public HashRing Ring { get; }

    public Instant Now { get; private set; }

    public List<(NodeId Sender, NodeId Receiver, Message Message)> InFlightMessages { get; } = [];

    public Dictionary<OperationId, ClientResponse> Responses { get; } = [];

    public List<(NodeId Node, TraceEvent What)> TraceEvents { get; } = [];

    public HashSet<NodeId> DeadNodes { get; } = [];

    /// <summary>The nodes whose wire version their peers do not know. Messages still reach them.</summary>
    public HashSet<NodeId> DisconnectedNodes { get; } = [];

    /// <summary>The nodes that their peers know to have the oldest wire version.</summary>
    public HashSet<NodeId> OldNodes { get; } = [];

    /// <summary>Returns true to make a node's next write fail with a disk-full error.</summary>
    public Func<NodeId, bool> IsDiskFull { get; set; } = _ => false;

    /// <summary>Returns the replicas of a key in preference list order.</summary>
    public ImmutableArray<NodeId> GetReplicas(string key) => Ring.PreferenceListOf(Key.Of(key), _options.Quorum.N);

    public NodeId GetNonReplica(string key) => NodeIds.First(name => !GetReplicas(key).Contains(name));

    public SiblingSet GetStoredVersions(NodeId node, string key) => _stores[node].Read(Key.Of(key)).Versions;

    public IReplicaStore GetStore(NodeId node) => _stores[node];

    public NodeSnapshot Snapshot(NodeId node) => _nodes[node].Snapshot();

    public OperationId Put(NodeId via, string key, string value, CausalContext? context = null, RequestOptions? options = null, bool onlyIfAbsent = false) =>
        Submit(via, new ClientRequest.Put(default, Key.Of(key), options ?? RequestOptions.None, WriteContent.Text(value), context, onlyIfAbsent));

    /// <summary>Submits the requests as one batch.</summary>
    public OperationId[] SubmitBatch(NodeId via, IEnumerable<ClientRequest> requests)
    {
        ImmutableArray<ClientRequest> named = [.. requests.Select(one => one with { Operation = new(via, ++_lastOperationId) })];
        Step(via, NodeInput.RequestsReceived(new RequestBatch(named)));
        return [.. named.Select(one => one.Operation)];
    }

    public OperationId Get(NodeId via, string key, RequestOptions? options = null) =>
        Submit(via, new ClientRequest.Get(default, Key.Of(key), options ?? RequestOptions.None));

    public OperationId Delete(NodeId via, string key, CausalContext? context = null) =>
        Submit(via, new ClientRequest.Delete(default, Key.Of(key), RequestOptions.None, context));

    /// <summary>
    /// Delivers matching messages, including newly sent messages, until none remain. Messages to dead nodes are
    /// dropped.
    /// </summary>
    public TestCluster Deliver(Func<Message, NodeId, bool>? filter = null)
    {
        while (InFlightMessages.FindIndex(m => filter is null || filter(m.Message, m.Receiver)) is >= 0 and var next)
        {
            var (sender, receiver, message) = InFlightMessages[next];
            InFlightMessages.RemoveAt(next);
            Step(receiver, NodeInput.MessageReceived(sender, message));
        }

        return this;
    }

    /// <summary>Delivers the pending forwarded requests as one batch per receiver.</summary>
    public TestCluster DeliverForwardedAsBatch()
    {
        var waiting = InFlightMessages.FindAll(sent => sent.Message is Message.OfForwarding);
        InFlightMessages.RemoveAll(waiting.Contains);
        foreach (var messages in waiting.GroupBy(sent => sent.Receiver, sent => sent.Message))
        {
            var requests = messages.Cast<Message.ForwardedRequest>();
            Step(messages.Key, NodeInput.RequestsReceived(new RequestBatch([]) { Forwarded = [.. requests] }));
        }

        return this;
    }

    /// <summary>Delivers the reads, and passes on their responses as a host does that receives them together.</summary>
    public TestCluster DeliverReadsAsBatch()
    {
        Deliver((message, _) => message is Message.ReplicaGet);
        var waiting = InFlightMessages.FindAll(sent => _nodes[sent.Receiver].ShouldBatch(sent.Message));
        InFlightMessages.RemoveAll(waiting.Contains);
        foreach (var responses in waiting.GroupBy(sent => sent.Receiver))
        {
            foreach (var (sender, receiver, message) in responses)
            {
                Step(receiver, NodeInput.ResponseReceived(sender, new BatchedReadResponse(message)));
            }

            Step(responses.Key, NodeInput.RequestsReceived(new RequestBatch([])));
        }

        return this;
    }

    /// <summary>Drops the in-flight messages that match the filter. By default, drops all of them.</summary>
    public TestCluster DropMessages(Func<Message, NodeId, bool>? filter = null)
    {
        InFlightMessages.RemoveAll(m => filter is null || filter(m.Message, m.Receiver));
        return this;
    }

    /// <summary>
    /// Advances time and fires due timers in order. Delivers messages only if <paramref name="deliverMessages"/> is true.
    /// </summary>
    public TestCluster AdvanceTime(TimeSpan time, bool deliverMessages = false)
    {
        var end = Now + time;
        while (_timers.Where(t => t.Due <= end).OrderBy(t => t.Due).FirstOrDefault() is { Timer: not null } due)
        {
            _timers.Remove(due);
            Now = due.Due;
            Step(due.Node, NodeInput.TimerFired(due.Timer));
            if (deliverMessages)
            {
                Deliver();
            }
        }

        Now = end;
        return this;
    }

    /// <summary>Restarts a node on the same disk, discarding its uncommitted writes and timers.</summary>
    public void Restart(NodeId node)
    {
        _stores[node].Dispose();
        _timers.RemoveAll(t => t.Node == node);
        Start(node);
    }

    public void Dispose()
    {
        foreach (var store in _stores.Values)
        {
            store.Dispose();
        }

        _storeFactory.Dispose();
    }

    public void Step(NodeId node, NodeInput input) => RunOnNode(node, outbox => _nodes[node].Step(input, Now, outbox));

    /// <summary>Makes a node treat a peer as unreachable, as if a request had timed out.</summary>
    public void Suspect(NodeId node, NodeId peer) => _nodes[node].Scope.PeerReachability.Missed(peer, Now);

    /// <summary>Gives a node a new placement, as if it had arrived by gossip.</summary>
    public void SetPlacement(NodeId node, Placement placement) => RunOnNode(node, outbox =>
    {
        _nodes[node].Scope.BeginStep(Now, outbox);
        _nodes[node].Scope.UpdatePlacement(placement);
    });

    private void RunOnNode(NodeId node, Action<Outbox> action)
    {
        if (DeadNodes.Contains(node))
        {
            return;
        }

        var outbox = new Outbox(isTracing: true);
        action(outbox);
        _stores[node].Commit();
        InFlightMessages.AddRange(outbox.Messages.Select(m => (node, m.Receiver, m.Message)));
        _timers.AddRange(outbox.Timers.Select(t => (Now + t.Delay, node, t.Timer)));
        TraceEvents.AddRange(outbox.Traced.Select(t => (node, t)));
        foreach (var response in outbox.Responses)
        {
            Responses.Add(response.Operation, response);
        }
    }

    private void Start(NodeId node)
    {
        _stores[node] = new InstrumentedReplicaStore(_storeFactory.Open(node), () => IsDiskFull(node));
        _nodes[node] = new DynamoNode(
            node, _options, new RingFactory(Ring), _stores[node], new DeterministicRandom(1), _environment);
        Step(node, NodeInput.Started);
    }

    public OperationId Submit(NodeId via, ClientRequest request)
    {
        var id = new OperationId(via, ++_lastOperationId);
        Step(via, NodeInput.RequestReceived(request with { Operation = id }));
        return id;
    }
}
