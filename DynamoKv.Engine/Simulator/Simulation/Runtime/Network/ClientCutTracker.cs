using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Tracks the faults that block traffic between clients and nodes.</summary>
internal sealed class ClientCutTracker(ClientRouter router)
{
    private readonly List<(ClientCutAction Cut, List<OperationId> Lost)> _activeCuts = [];
    private readonly Dictionary<OperationId, MissingResponse> _callerLosses = [];

    public bool IsActive => _activeCuts.Count > 0;

    /// <summary>Activates a client connection fault and returns an action that heals it.</summary>
    public Action Inject(ClientCutAction cut)
    {
        var lost = new List<OperationId>();
        _activeCuts.Add((cut, lost));
        return () =>
        {
            _activeCuts.RemoveAt(_activeCuts.FindIndex(one => ReferenceEquals(one.Lost, lost)));
            lost.ForEach(router.BreakConnection);
        };
    }

    /// <summary>Returns true and records the loss if a fault drops the operation's request or response.</summary>
    public bool TryDrop(OperationId operation, bool isResponse)
    {
        if (FindLosses(operation, isResponse) is not { } lost)
        {
            return false;
        }

        RecordLoss(operation, isResponse, lost);
        return true;
    }

    /// <summary>Returns true if a fault drops a response to the operation that is sent now.</summary>
    public bool DropsResponse(OperationId operation) => FindLosses(operation, isResponse: true) is not null;

    /// <summary>Returns true if a fault drops the client's requests to the node, or the node's responses.</summary>
    public bool Separates(string client, NodeId node) => _activeCuts.Exists(
        one => one.Cut.Nodes.Contains(node) && (one.Cut.Clients.IsEmpty || one.Cut.Clients.Contains(client)));

    /// <summary>Returns and forgets what a fault dropped for an external caller, or null if nothing.</summary>
    public MissingResponse? TakeLoss(OperationId operation) =>
        _callerLosses.Remove(operation, out var loss) ? loss : null;

    // Returns the lost operations of the fault that drops the message, or null if no fault does.
    private List<OperationId>? FindLosses(OperationId operation, bool isResponse)
    {
        foreach (var (cut, lost) in _activeCuts)
        {
            if (cut.IsOfAnswers == isResponse && cut.Nodes.Contains(operation.Entry) && (cut.Clients.IsEmpty
                || (router.FindClientName(operation) is { } client && cut.Clients.Contains(client))))
            {
                return lost;
            }
        }

        return null;
    }

    // An external caller's timeout is not simulated, so the log shows its loss at once instead of at the heal.
    private void RecordLoss(OperationId operation, bool isResponse, List<OperationId> lost)
    {
        if (router.FindClientName(operation) != WorldEvent.OfClient.ExternalCaller)
        {
            lost.Add(operation);
            return;
        }

        _callerLosses[operation] = isResponse ? MissingResponse.ResponseDropped : MissingResponse.RequestDropped;
        router.BreakConnection(operation);
    }
}
