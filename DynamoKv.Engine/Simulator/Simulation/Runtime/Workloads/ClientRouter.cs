using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using DynamoKv.Engine.Simulation.Runtime.Network;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Assigns operation IDs and routes requests to nodes and responses to their clients.</summary>
internal sealed class ClientRouter
{
    private readonly SimulationWorld _world;
    private readonly WorkloadClients? _workload;
    private readonly NamedClientPool? _namedClients;
    private readonly ClientLink? _link; // Null if the client latency is zero.
    private readonly ManualRequestRecorder _manualRequests;
    private readonly ClientCutTracker _cuts;
    private readonly List<long> _lastOperationNumbers;
    private List<ClientResponse> _responses = [];

    public ClientRouter(SimulationWorld world)
    {
        _world = world;
        _lastOperationNumbers = [.. new long[world.Nodes.Count]];
        foreach (var planned in world.Scenario.Timeline)
        {
            if (planned.Action is RequestAction action && world.Nodes.Contains(action.Via))
            {
                ReserveOperationId(action.Request.Operation);
            }
        }

        _manualRequests = new ManualRequestRecorder(world);
        _cuts = new ClientCutTracker(this);
        _link = world.Scenario.Network.Client.IsZero ? null : new ClientLink(world, this);
        _workload = world.Scenario.Workload is { } options ? new WorkloadClients(world, this, options) : null;
        _namedClients = world.Scenario.Clients is { } clients
            ? new NamedClientPool(new SimulatedClientHost(world, this), clients, world.Options.MaxClientRecords)
            : null;
    }

    /// <summary>Raised for each response to a manual request, even if the client has disconnected.</summary>
    public event Action<ClientResponse>? ResponseDelivered;

    public void AddNode(NodeId node)
    {
        _lastOperationNumbers.Add(0);
        foreach (var planned in _world.Scenario.Timeline)
        {
            if (planned.Action is RequestAction action && action.Via == node)
            {
                ReserveOperationId(action.Request.Operation);
            }
        }

        _workload?.AddNode(node);
    }

    public WorkloadReport Report => _workload?.Report ?? _namedClients?.Report ?? default;

    /// <inheritdoc cref="WorkloadClients.UnservedRequests"/>
    public IReadOnlyList<(Instant At, OperationKind Kind, Key Key)> UnservedRequests => _workload?.UnservedRequests ?? [];

    /// <summary>A warning if undelivered attempts were omitted because of the record limit; otherwise, null.</summary>
    public string? RecordLimitWarning => (_workload?.DroppedUnservedCount ?? 0) + (_namedClients?.AttemptRecorder.DroppedUndeliveredCount ?? 0) is var count and > 0
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"The run reached its limit of {_world.Options.MaxClientRecords:N0} client records, so the metrics omit {count:N0} later attempts that did not reach a node. Lower the request rate.")
        : null;

    public ClientCutTracker Cuts => _cuts;

    /// <summary>The named clients, or null if the scenario has none.</summary>
    public NamedClientPool? NamedClients => _namedClients;

    public WorkloadLatencies Latencies => _workload?.Latencies ?? _namedClients?.Latencies ?? new WorkloadLatencies(default, default);

    /// <summary>Returns the ID that the node's next operation will have, without reserving the ID.</summary>
    public OperationId PeekNextOperationId(int node) => new(_world.Nodes[node], _lastOperationNumbers[node] + 1);

    public bool IsUnusedOperationId(OperationId operation) => operation.Number > _lastOperationNumbers[_world.Nodes[operation.Entry]];

    /// <summary>Marks this operation ID and all earlier IDs of the same node as used.</summary>
    public void ReserveOperationId(OperationId operation)
    {
        var node = _world.Nodes[operation.Entry];
        _lastOperationNumbers[node] = Math.Max(_lastOperationNumbers[node], operation.Number);
    }

    public void Submit(RequestAction action)
    {
        _manualRequests.RecordRequest(action);
        Submit(action.Request);
    }

    public void Submit(ClientRequest request)
    {
        ReserveOperationId(request.Operation);
        if (_link is null)
        {
            DeliverRequest(request);
        }
        else if (!_cuts.TryDrop(request.Operation, isResponse: false))
        {
            _link.Send(request);
        }
    }

    public void DeliverRequest(ClientRequest request)
    {
        if (_cuts.TryDrop(request.Operation, isResponse: false))
        {
            return;
        }

        var node = request.Operation.Entry;
        var process = _world.GetProcess(node);
        if (process.IsUp && process.HasCapacityFor(request))
        {
            process.Receive(NodeInput.RequestReceived(request), 0);
        }
        else
        {
            _namedClients?.OnRequestRejected(
                request.Operation, SampleClientLatency(node), process.IsUp ? AttemptFailure.QueueFull : null);
        }
    }

    public TimeSpan SampleClientLatency(NodeId node) => _link?.SampleLatency(node) ?? TimeSpan.Zero;

    public void OnWorkloadArrival(long rateVersion) => _workload!.OnArrival(rateVersion);

    public void SetWorkloadRate(double rate) => _workload!.SetRate(rate);

    public void SendResponse(ClientResponse response)
    {
        if (_link is null)
        {
            DeliverResponse(response);
        }
        else if (!_cuts.TryDrop(response.Operation, isResponse: true))
        {
            _link.Send(response);
        }
    }

    public void DeliverResponse(ClientResponse response)
    {
        if (_cuts.TryDrop(response.Operation, isResponse: true) || _namedClients?.TryHandleResponse(response) == true || _workload?.TryHandleResponse(response) == true)
        {
            return;
        }

        _manualRequests.RecordResponse(response);
        _responses.Add(response);
        ResponseDelivered?.Invoke(response);
    }

    /// <summary>Fails a crashed node's pending requests.</summary>
    public void OnNodeCrashed(NodeId node)
    {
        _workload?.OnNodeCrashed(node);
        _namedClients?.OnNodeCrashed(node);
        _manualRequests.RecordBrokenConnections(operation => operation.Entry == node);
    }

    /// <summary>Blocks traffic between clients and nodes, and returns an action that heals the fault.</summary>
    public Action InjectCut(ClientCutAction cut) => _cuts.Inject(cut);

    /// <summary>Returns the name of the client waiting for the operation, or null if the client is unnamed.</summary>
    public string? FindClientName(OperationId operation) => _namedClients?.FindClientName(operation) ?? _manualRequests.FindClientName(operation);

    /// <summary>Reports a broken connection to the client when its operation can no longer get a response.</summary>
    public void BreakConnection(OperationId operation)
    {
        _workload?.BreakConnection(operation);
        _namedClients?.BreakConnection(operation);
        _manualRequests.RecordBrokenConnections(one => one == operation);
    }

    public void Disconnect(DisconnectAction action) => _manualRequests.Disconnect(action);

    public IReadOnlyList<ClientResponse> DrainResponses()
    {
        if (_responses.Count == 0)
        {
            return [];
        }

        var taken = _responses;
        _responses = [];
        return taken;
    }
}
