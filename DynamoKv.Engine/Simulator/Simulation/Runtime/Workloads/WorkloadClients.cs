using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>
/// Generates the background workload. Each request draws its random values in a fixed order from a dedicated stream, so
/// faults can change its context and entry node, but not its content or timing.
/// </summary>
internal sealed class WorkloadClients
{
    /// <summary>The maximum rate in operations per second, which is one per microsecond.</summary>
    public const int MaxRate = 1_000_000;

    private readonly SimulationWorld _world;
    private readonly ClientRouter _router;
    private readonly WorkloadOptions _options;
    private readonly DeterministicRandom _random;
    private readonly CausalContext?[,] _lastReadContexts;
    private readonly WriteContent[] _values;
    private readonly List<Dictionary<long, PendingRequest>> _pendingByNode = [];
    private readonly List<(Instant At, OperationKind Kind, Key Key)> _unservedRequests = [];
    private readonly int _initialNodeCount;
    private readonly LatencyRecorder _getLatencies = new();
    private readonly LatencyRecorder _putLatencies = new();
    private WorkloadReport _report;
    private long _putCount;
    private double _rate;
    private long _rateVersion;

    public WorkloadClients(SimulationWorld world, ClientRouter router, WorkloadOptions options)
    {
        (_world, _router, _options, _rate) = (world, router, options, options.OperationsPerSecond);
        _random = world.RootRandom.Stream("workload");
        _values = options.Values.IsDefaultOrEmpty ? [] : [.. options.Values.Select(WriteContent.Text)];
        _lastReadContexts = new CausalContext?[options.Clients, options.Keys.Length];
        _initialNodeCount = world.Nodes.Count;
        for (var node = 0; node < _initialNodeCount; node++)
        {
            _pendingByNode.Add([]);
        }

        ScheduleNextArrival(options.Start);
    }

    public WorkloadReport Report => _report;

    /// <summary>The requests that arrived while no node was up and are therefore absent from the log.</summary>
    public IReadOnlyList<(Instant At, OperationKind Kind, Key Key)> UnservedRequests => _unservedRequests;

    /// <summary>The number of unserved requests that were not recorded because the list was full.</summary>
    public long DroppedUnservedCount { get; private set; }

    /// <summary>Registers a new node. Clients use the node only when failing over from the initial nodes.</summary>
    public void AddNode(NodeId node) => _pendingByNode.Add([]);

    public WorkloadLatencies Latencies => new(_getLatencies.Summarize(), _putLatencies.Summarize());

    /// <summary>Replaces the next arrival with one that is drawn at the new rate.</summary>
    public void SetRate(double rate)
    {
        (_rate, _rateVersion) = (rate, _rateVersion + 1);
        if (rate > 0)
        {
            ScheduleNextArrival(_world.Now > _options.Start ? _world.Now : _options.Start);
        }
    }

    /// <summary>Sends one request and schedules the next arrival, unless the rate has changed since.</summary>
    public void OnArrival(long rateVersion)
    {
        if (rateVersion != _rateVersion)
        {
            return;
        }

        var client = _random.NextInt32(_options.Clients);
        var key = _random.NextInt32(_options.Keys.Length);
        var kindSample = _random.NextDouble();
        var entry = SelectEntryNode(_random.NextInt32(_initialNodeCount), key);
        ScheduleNextArrival(_world.Now);

        var request = CreateRequest(entry ?? 0, client, key, kindSample);
        _report = _report with { Asked = _report.Asked + 1 };
        if (entry is not { } node)
        {
            if (_unservedRequests.Count < _world.Options.MaxClientRecords)
            {
                _unservedRequests.Add((_world.Now, request.Kind, request.Key));
            }
            else
            {
                DroppedUnservedCount++;
            }

            return;
        }

        _pendingByNode[node][request.Operation.Number] = new PendingRequest(client, key, request.Kind, _world.Now);
        _router.Submit(request);
    }

    /// <summary>Handles a response. Returns false if no workload client sent the request.</summary>
    public bool TryHandleResponse(ClientResponse response)
    {
        if (!_pendingByNode[_world.Nodes[response.Operation.Entry]].Remove(response.Operation.Number, out var pending))
        {
            return false;
        }

        if (response is not (ClientResponse.Refused or ClientResponse.Overloaded))
        {
            (pending.Kind == OperationKind.Get ? _getLatencies : _putLatencies).Add(_world.Now - pending.StartTime);
        }

        switch (response)
        {
            case ClientResponse.Read read:
                _lastReadContexts[pending.Client, pending.Key] = read.Context;
                _report = _report with { Reads = _report.Reads + 1 };
                break;
            case ClientResponse.Stored:
                _report = _report with { Writes = _report.Writes + 1 };
                break;
            default:
                _report = _report with { Others = _report.Others + 1 };
                break;
        }

        return true;
    }

    public void OnNodeCrashed(NodeId node) => _pendingByNode[_world.Nodes[node]].Clear();

    public void BreakConnection(OperationId operation) => _pendingByNode[_world.Nodes[operation.Entry]].Remove(operation.Number);

    private ClientRequest CreateRequest(int entry, int client, int key, double kindSample)
    {
        var operation = _router.PeekNextOperationId(entry);
        var context = _lastReadContexts[client, key];
        if (kindSample < _options.GetShare)
        {
            return new ClientRequest.Get(operation, _options.Keys[key], RequestOptions.None);
        }

        if (kindSample < _options.GetShare + _options.DeleteShare)
        {
            return new ClientRequest.Delete(operation, _options.Keys[key], RequestOptions.None, context);
        }

        return new ClientRequest.Put(operation, _options.Keys[key], RequestOptions.None, NextValue(), context, OnlyIfAbsent: false);
    }

    private WriteContent NextValue()
    {
        var put = _putCount++;
        return _values.Length == 0
            ? WriteContent.Text(string.Create(CultureInfo.InvariantCulture, $"v{put + 1}"))
            : _values[put % _values.Length];
    }

    private void ScheduleNextArrival(Instant from)
    {
        var gap = -Math.Log(LatencySampling.NextPositive(_random)) / _rate;
        var next = from + LatencySampling.FromMicroseconds(gap * 1_000_000);
        if (_options.Stop is not { } stop || next < stop)
        {
            _world.Queue.Enqueue(new ScheduledEvent(next.Microseconds, EventClass.Client, Number: _rateVersion));
        }
    }

    // With client-driven coordination, prefer a live replica. Otherwise use any live node (Dynamo paper, section 6.4).
    private int? SelectEntryNode(int preferredNode, int key)
    {
        if (_options.Coordination == Coordination.ClientDriven)
        {
            foreach (var primary in _world.Ring.PreferenceListOf(_options.Keys[key], _world.Scenario.Node.Quorum.N))
            {
                if (_world.GetProcess(primary).IsUp)
                {
                    return _world.Nodes[primary];
                }
            }
        }

        return FindFirstLiveNode(preferredNode);
    }

    // A client whose node is down tries the following nodes in order, and gives up if all are down.
    private int? FindFirstLiveNode(int first)
    {
        for (var tried = 0; tried < _world.Nodes.Count; tried++)
        {
            var node = (first + tried) % _world.Nodes.Count;
            if (_world.AllowsFailoverTo(node))
            {
                return node;
            }
        }

        return null;
    }

    private readonly record struct PendingRequest(int Client, int Key, OperationKind Kind, Instant StartTime);
}
