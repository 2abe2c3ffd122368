namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>The planned and hand-injected faults between the clients and the nodes.</summary>
internal sealed class ClientFaultTable
{
    private readonly List<ClientFault> _planned = [];
    private readonly List<string> _responseLosses = [];
    private readonly HashSet<(string Client, NodeId Node)> _disconnected = [];

    public void StartPlan(ImmutableArray<ClientFault> planned) => _planned.AddRange(planned);

    public ClientFault? FindPlanned(ClientAttempt attempt) =>
        _planned.Find(fault => fault.Request == attempt.Number && fault.Client == attempt.Client);

    public void LoseNextResponse(string client) => _responseLosses.Add(client);

    /// <summary>Uses up one hand-injected loss, or returns false if the client has none.</summary>
    public bool TakeInjectedLoss(string client) => _responseLosses.Remove(client);

    /// <summary>Returns true if the response to this attempt is lost, and uses up one hand-injected loss.</summary>
    public bool TakeResponseLoss(ClientAttempt attempt) =>
        TakeInjectedLoss(attempt.Client) || FindPlanned(attempt) is { Kind: ClientFaultKind.LoseResponse };

    public void Disconnect(string client, NodeId node) => _disconnected.Add((client, node));

    public bool IsDisconnected(string client, NodeId node) => _disconnected.Contains((client, node));

    /// <summary>Reconnects all clients. Returns false if none was disconnected.</summary>
    public bool Reconnect()
    {
        var wasDisconnected = _disconnected.Count > 0;
        _disconnected.Clear();
        return wasDisconnected;
    }

    public void EndAll()
    {
        _planned.Clear();
        _responseLosses.Clear();
        _disconnected.Clear();
    }
}
