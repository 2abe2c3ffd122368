namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>The planned and hand-injected faults between the clients and the nodes.</summary>
internal sealed class ClientFaultTable
{
    private readonly List<ClientFault> _planned = [];
    private readonly List<string> _responseLosses = [];
    private readonly List<string> _writeResponseLosses = [];
    private readonly HashSet<(string Client, NodeId Node)> _disconnected = [];

    public void StartPlan(ImmutableArray<ClientFault> planned) => _planned.AddRange(planned);

    public ClientFault? FindPlanned(ClientAttempt attempt) =>
        _planned.Find(fault => fault.Request == attempt.Number && fault.Client == attempt.Client);

    public void LoseNextResponse(string client) => _responseLosses.Add(client);

    public void LoseNextWriteResponse(string client) => _writeResponseLosses.Add(client);

    /// <summary>Uses up one hand-injected loss that applies to a write, or returns false if there is none.</summary>
    public bool TakeInjectedWriteLoss(string client) =>
        _responseLosses.Remove(client) || _writeResponseLosses.Remove(client);

    /// <summary>Uses up one hand-injected loss that applies to an attempt, or returns false if there is none.</summary>
    public bool TakeInjectedLoss(ClientAttempt attempt) => attempt.Operation == OperationKind.Get
        ? _responseLosses.Remove(attempt.Client)
        : TakeInjectedWriteLoss(attempt.Client);

    /// <summary>Returns true if the response to this attempt is lost, and uses up one hand-injected loss.</summary>
    public bool TakeResponseLoss(ClientAttempt attempt) =>
        TakeInjectedLoss(attempt) || FindPlanned(attempt) is { Kind: ClientFaultKind.LoseResponse };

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
        _writeResponseLosses.Clear();
        _disconnected.Clear();
    }
}
