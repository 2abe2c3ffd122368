namespace DynamoKv.Benchmarks;

/// <summary>
/// A cluster that delivers every message immediately and in order, for measuring the cost of the protocol alone. Timers
/// never fire.
/// </summary>
internal sealed class ZeroLatencyCluster : IDisposable
{
    private static readonly Key[] PreallocatedKeys = [.. Enumerable.Range(0, 1_000).Select(number => Key.Of($"key-{number}"))];

    private readonly MemoryStoreFactory _storeFactory = new();
    private readonly Dictionary<NodeId, (DynamoNode Node, IReplicaStore Store)> _nodesById = [];
    private readonly Queue<(NodeId Receiver, NodeInput Input)> _pendingInputs = new();
    private readonly Outbox _outbox = new(isTracing: false);
    private readonly NodeId[] _nodeIds;
    private long _now;

    public ZeroLatencyCluster(int nodes, NodeOptions? options = null)
    {
        _nodeIds = [.. Enumerable.Range(1, nodes).Select(number => new NodeId($"node-{number}"))];
        var ring = HashRing.Build(_nodeIds.Select(name => new RingMember(name)), new RingOptions());
        var rings = new RingFactory(ring);
        foreach (var name in _nodeIds)
        {
            var store = _storeFactory.Open(name);
            _nodesById.Add(name, (new DynamoNode(name, options ?? new NodeOptions(), rings, store, new DeterministicRandom(1)), store));
            _pendingInputs.Enqueue((name, NodeInput.Started));
        }

        ProcessPendingInputs();
    }

    /// <summary>The number of requests that received a response.</summary>
    public long ResponseCount { get; private set; }

    /// <summary>Returns one of 1,000 preallocated keys.</summary>
    public static Key GetKey(int number) => PreallocatedKeys[number];

    /// <summary>Sends a request to the next node in round-robin order and delivers all resulting messages.</summary>
    public void Execute(Func<OperationId, Key, int, ClientRequest> request, int number, Key key)
    {
        var entry = _nodeIds[number % _nodeIds.Length];
        _pendingInputs.Enqueue((entry, NodeInput.RequestReceived(request(new OperationId(entry, number + 1), key, number))));
        ProcessPendingInputs();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var (_, store) in _nodesById.Values)
        {
            store.Dispose();
        }

        _storeFactory.Dispose();
    }

    private void ProcessPendingInputs()
    {
        while (_pendingInputs.TryDequeue(out var next))
        {
            var (node, store) = _nodesById[next.Receiver];
            node.Step(next.Input, new Instant(++_now), _outbox);
            store.Commit();
            DispatchOutbox(next.Receiver);
        }
    }

    private void DispatchOutbox(NodeId sender)
    {
        for (var index = 0; index < _outbox.Messages.Count; index++)
        {
            var message = _outbox.Messages[index];
            _pendingInputs.Enqueue((message.Receiver, NodeInput.MessageReceived(sender, message.Message)));
        }

        ResponseCount += _outbox.Responses.Count;
        _outbox.Clear();
    }
}
