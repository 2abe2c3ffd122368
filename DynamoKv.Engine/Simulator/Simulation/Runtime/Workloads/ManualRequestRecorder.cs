namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Logs the client-side events for requests that come from scenario actions.</summary>
internal sealed class ManualRequestRecorder(SimulationWorld world)
{
    private readonly List<(OperationId Operation, string Client)> _pendingRequests = [];
    private readonly HashSet<OperationId> _lostResponses = [];

    public void RecordRequest(RequestAction action)
    {
        if (action.Client is not { } client || !world.Log.IsTracing)
        {
            return;
        }

        var request = action.Request;
        _pendingRequests.Add((request.Operation, client));
        Log(new WorldEvent.ClientAsked(
            client, request.Operation.ToString(), request.Operation, request.Kind, request.Key, 1, world.Now));
    }

    public void RecordResponse(ClientResponse response)
    {
        if (_lostResponses.Remove(response.Operation))
        {
            RecordBrokenConnections(operation => operation == response.Operation);
        }

        var index = _pendingRequests.FindIndex(one => one.Operation == response.Operation);
        if (index < 0)
        {
            return;
        }

        var (operation, client) = _pendingRequests[index];
        _pendingRequests.RemoveAt(index);
        Log(new WorldEvent.ClientHeard(client, operation.ToString(), operation, ClientOutcomeClassifier.Classify(response)));
    }

    /// <summary>Returns the name of the client that sent the operation, or null if the client is unnamed.</summary>
    public string? FindClientName(OperationId operation) => _pendingRequests.Find(one => one.Operation == operation).Client;

    public void Disconnect(DisconnectAction action)
    {
        var operations = _pendingRequests.Where(one => one.Client == action.Client).Select(one => one.Operation).ToList();
        if (action.OnResponse)
        {
            _lostResponses.UnionWith(operations);
        }
        else
        {
            RecordBrokenConnections(operations.Contains);
        }
    }

    public void RecordBrokenConnections(Predicate<OperationId> isLost)
    {
        foreach (var (operation, client) in _pendingRequests.FindAll(one => isLost(one.Operation)))
        {
            Log(new WorldEvent.ClientLeft(client, operation.ToString(), operation, ClientLoss.ConnectionBroken));
            _pendingRequests.Remove((operation, client));
        }
    }

    private void Log(WorldEvent worldEvent) => world.Log.Add(world.Now, null, 0, worldEvent);
}
