using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Tests.Node.Transfers;

/// <summary>An in-memory cluster for transfer tests. By default, each message arrives after 1 ms.</summary>
internal sealed partial class TransferTestCluster : IDisposable
{
    private static readonly TimeSpan DefaultLatency = TimeSpan.FromMilliseconds(1);

    private readonly MemoryStoreFactory _storeFactory = new();
    private readonly SortedSet<NodeId> _nodesWithFullDisk = [];
    private readonly SortedDictionary<NodeId, DynamoNode> _nodes = [];
    private readonly SortedDictionary<NodeId, IReplicaStore> _stores = [];
    private readonly PriorityQueue<(NodeId Node, NodeInput Input, long Life), (Instant At, long Number)> _eventQueue = new();
    private readonly SortedDictionary<NodeId, long> _incarnations = [];
    private readonly NodeOptions _options;
    private readonly ScanThrottle _scanThrottle;
    private Placement _placement;
    private long _sequenceNumber;

    public TransferTestCluster(string members, TransferOptions? transfers = null, ReapingOptions? reaping = null)
        : this(members, new NodeOptions { Transfers = transfers ?? new TransferOptions { BatchKeys = 10 }, Reaping = reaping }, ScanThrottle.Unbounded)
    {
    }

    public TransferTestCluster(string members, NodeOptions options, ScanThrottle scans)
    {
        (_options, _scanThrottle) = (options, scans);
        var ring = HashRing.Build(members.Select(CreateMember), new RingOptions());
        _placement = new Placement(ring, Next: null, Epoch: 1);
        foreach (var member in ring.Members)
        {
            Start(member.Id);
        }
    }

    public Instant Now { get; private set; }

    /// <summary>The protocol features of the nodes that start from now on.</summary>
    public ProtocolFeatures Features { get; set; }

    /// <summary>Reports how long each node has worked.</summary>
    public Func<NodeId, WorkTimes> GetWorkTimes { get; set; } = _ => default;

    /// <summary>The wire version that all nodes have in common.</summary>
    public int CommonWireVersion { get; set; } = WireVersion.Current;

    /// <summary>Reports how far the link from one node to another is behind. By default, links have no queues.</summary>
    public Func<NodeId, NodeId, TimeSpan?> GetLinkDelay { get; set; } = (_, _) => null;

    public Placement Placement => _placement;

    public List<(Instant At, NodeId Node, TraceEvent What)> TraceEvents { get; } = [];

    public List<(Instant At, NodeId Sender, NodeId Receiver, Message Message)> SentMessages { get; } = [];

    public List<CommandAnswer> CommandResponses { get; } = [];

    /// <summary>The pages that the nodes have scanned from disk.</summary>
    public List<(Instant At, NodeId Node, int Rows, long Bytes)> ScannedPages { get; } = [];

    /// <summary>The keys that the nodes looked up on disk. Excludes keys that were known to be absent.</summary>
    public List<Key> DiskLookups { get; } = [];

    /// <summary>The hints whose values the nodes have read from disk.</summary>
    public List<Hint> HintsRead { get; } = [];

    /// <summary>The keys whose hints are corrupt. The stores list these hints but cannot read them.</summary>
    public HashSet<Key> DamagedHintKeys { get; } = [];

    /// <summary>Returns one delay per delivered copy of a message. An empty array drops the message.</summary>
    public Func<Message, TimeSpan[]>? DeliveryDelays { get; set; }

    /// <summary>Called just before a message is delivered.</summary>
    public Action<NodeId, Message>? BeforeDelivery { get; set; }

    /// <summary>The failed nodes. These nodes process no input, and their peers consider them down.</summary>
    public SortedSet<NodeId> DeadNodes { get; } = [];

    public static NodeId ToNodeId(char name) => new(name.ToString());

    public static RingMember CreateMember(char name) => new(ToNodeId(name), 8);

    public static Key CreateKey(int number) => Key.Of($"key-{number:0000}");

    public static SiblingSet CreateVersions(string value, long counter = 1, string node = "W", Instant at = default) =>
        SiblingSet.Of([new Sibling(
            new Dot(new VersionActor(new NodeId(node), 1), counter), VectorClock.Empty, System.Text.Encoding.UTF8.GetBytes(value),
            WriteContent.TextContentType, at, false)]);

    /// <summary>Writes the given number of keys directly to the stores of all their replicas.</summary>
    public TransferTestCluster Populate(int keys) => Populate(keys, key => CreateVersions(key.Text));

    public TransferTestCluster Populate(int keys, Func<Key, SiblingSet> createVersions)
    {
        foreach (var key in Enumerable.Range(0, keys).Select(CreateKey))
        {
            foreach (var node in GetReplicas(key))
            {
                WriteToStore(node, key, createVersions(key));
            }
        }

        return this;
    }

    public void WriteToStore(NodeId node, Key key, SiblingSet versions)
    {
        _stores[node].Write(key, versions);
        _stores[node].Commit();
    }

    /// <summary>Writes a hint directly to a node's store, as if a previous incarnation had stored it.</summary>
    public void StoreHint(NodeId node, Hint hint)
    {
        _stores[node].WriteHint(hint);
        _stores[node].Commit();
    }

    public long CountHints(NodeId node) => _stores[node].HintTargets.Sum(kept => kept.Count);

    public ImmutableArray<NodeId> GetReplicas(Key key) => _placement.Current.PreferenceListOf(key, 3);

    public ImmutableArray<NodeId> GetNextReplicas(Key key) => (_placement.Next ?? _placement.Current).PreferenceListOf(key, 3);

    /// <summary>Starts a ring change and announces it to all live nodes.</summary>
    public TransferTestCluster StartRingChange(Func<HashRing, HashRing> change)
    {
        var next = change(_placement.Current);
        return SetPlacement(new Placement(_placement.Current, next, _placement.Epoch + 1));
    }

    /// <summary>Completes the ring change by replacing the current ring with the next ring.</summary>
    public TransferTestCluster CompleteRingChange() => SetPlacement(new Placement(_placement.Next!, Next: null, _placement.Epoch + 1));

    public TransferTestCluster SetPlacement(Placement placement)
    {
        var members = (placement.Next ?? placement.Current).Members.Select(member => member.Id);
        foreach (var newcomer in members.Where(member => !_nodes.ContainsKey(member)))
        {
            Start(newcomer);
        }

        _placement = placement;
        foreach (var node in _nodes.Keys.Except(DeadNodes))
        {
            ApplyPlacement(node);
        }

        return this;
    }

    /// <summary>Starts a node that is not on the ring.</summary>
    public void StartNonMember(NodeId node) => Start(node);

    public void Kill(char name)
    {
        DeadNodes.Add(ToNodeId(name));
        _incarnations[ToNodeId(name)]++;
    }

    public void SetDiskFull(NodeId node, bool isFull) => _ = isFull ? _nodesWithFullDisk.Add(node) : _nodesWithFullDisk.Remove(node);

    public InstrumentedReplicaStore GetStore(NodeId node) => (InstrumentedReplicaStore)_stores[node];

    public void Restart(NodeId node, bool wipeDisk = false)
    {
        if (DeadNodes.Remove(node))
        {
            _nodes.Values.ToList().ForEach(peer => peer.Scope.PeerReachability.Heard(node, Now));
        }

        _stores[node].Dispose();
        if (wipeDisk)
        {
            _storeFactory.Erase(node);
        }

        Start(node);
        ApplyPlacement(node);
    }

    public TransferSnapshot GetTransferSnapshot(NodeId node) => _nodes[node].Snapshot().Transfers;

    /// <summary>Delivers a message. By default, the node is also its sender.</summary>
    public void Deliver(NodeId node, Message message, NodeId? sender = null) =>
        Step(node, NodeInput.MessageReceived(sender ?? node, message));

    public NodeScope GetScope(NodeId node) => _nodes[node].Scope;

    public bool HasDataForNextRing(NodeId node) => _nodes[node].Scope.Roles.HasDataForNextRing;

    public bool AreAllTransfersComplete() => _nodes.Keys.Except(DeadNodes).All(HasDataForNextRing);

    public SiblingSet GetStoredVersions(NodeId node, Key key) => _stores[node].Read(key).Versions;

    public ImmutableArray<Key> GetStoredKeys(NodeId node) => [.. _stores[node].Scan(null, 100_000).Select(row => row.Key)];

    public IEnumerable<T> GetEvents<T>(NodeId? node = null)
        where T : TraceEvent => TraceEvents.Where(traced => node is null || traced.Node == node).Select(traced => traced.What).OfType<T>();

    /// <summary>Runs until the condition holds. Returns false if the time limit is reached first.</summary>
    public bool RunUntil(Func<bool> condition, double seconds = 60)
    {
        var end = Now + TimeSpan.FromSeconds(seconds);
        while (!condition())
        {
            if (!_eventQueue.TryPeek(out _, out var due) || due.At > end)
            {
                return false;
            }

            ProcessNextEvent();
        }

        return true;
    }

    public TransferTestCluster RunFor(double seconds)
    {
        var end = Now + TimeSpan.FromSeconds(seconds);
        while (_eventQueue.TryPeek(out _, out var due) && due.At <= end)
        {
            ProcessNextEvent();
        }

        Now = end;
        return this;
    }

    public void Dispose()
    {
        foreach (var store in _stores.Values)
        {
            store.Dispose();
        }

        _storeFactory.Dispose();
    }

    private void ProcessNextEvent()
    {
        _eventQueue.TryDequeue(out var next, out var due);
        Now = due.At;
        if (next.Life != 0 && next.Life != _incarnations[next.Node])
        {
            return; // The timer belongs to a previous incarnation.
        }

        if (next.Input.What is Message message)
        {
            BeforeDelivery?.Invoke(next.Node, message);
        }

        Step(next.Node, next.Input);
    }

    private void Start(NodeId node)
    {
        _incarnations[node] = _incarnations.GetValueOrDefault(node) + 1;
        _stores[node] = new InstrumentedReplicaStore(_storeFactory.Open(node), () => _nodesWithFullDisk.Contains(node))
        {
            OnKeyLookup = DiskLookups.Add,
            OnHintRead = HintsRead.Add,
            DamagedHintKeys = DamagedHintKeys,
            OnPageScanned = page => ScannedPages.Add((Now, node, page.Count, page.Sum(row => RowWeight.FromVersions(row.Key, row.Value).Bytes))),
        };
        var profile = new ProtocolProfile(Features | ProtocolFeatures.ScanThrottling) { ScanThrottle = _scanThrottle };
        var environment = NodeEnvironment.Plain with
        {
            Profile = profile,
            GetWorkTimes = () => GetWorkTimes(node),
            GetWireVersion = _ => CommonWireVersion,
            GetLinkDelay = peer => GetLinkDelay(node, peer),
        };
        _nodes[node] = new DynamoNode(
            node, _options, new RingFactory(null), _stores[node], new DeterministicRandom(1), environment);
        Step(node, NodeInput.Started);
        if (_placement.Next is null)
        {
            ApplyPlacement(node);
        }
    }

    private void ApplyPlacement(NodeId node) => RunOnNode(node, outbox =>
    {
        _nodes[node].Scope.BeginStep(Now, outbox);
        _nodes[node].Scope.UpdatePlacement(_placement);
    });

    private void Step(NodeId node, NodeInput input) => RunOnNode(node, outbox => _nodes[node].Step(input, Now, outbox));

    private void RunOnNode(NodeId node, Action<Outbox> action)
    {
        if (DeadNodes.Contains(node))
        {
            return;
        }

        // These nodes do not gossip, so the test stands in for their failure detectors.
        foreach (var dead in DeadNodes)
        {
            _nodes[node].Scope.PeerReachability.Missed(dead, Now);
        }

        var outbox = new Outbox(isTracing: true);
        action(outbox);
        _stores[node].Commit();
        TraceEvents.AddRange(outbox.Traced.Select(what => (Now, node, what)));
        CommandResponses.AddRange(outbox.Answers);
        Responses.AddRange(outbox.Responses);
        foreach (var timer in outbox.Timers)
        {
            _eventQueue.Enqueue((node, NodeInput.TimerFired(timer.Timer), _incarnations[node]), (Now + timer.Delay, ++_sequenceNumber));
        }

        foreach (var (receiver, message) in outbox.Messages)
        {
            SentMessages.Add((Now, node, receiver, message));
            foreach (var delay in DeliveryDelays?.Invoke(message) ?? [DefaultLatency])
            {
                _eventQueue.Enqueue((receiver, NodeInput.MessageReceived(node, message), 0), (Now + delay, ++_sequenceNumber));
            }
        }
    }
}
