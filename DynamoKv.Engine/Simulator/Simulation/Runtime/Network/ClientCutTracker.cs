using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Tracks the faults that block traffic between clients and nodes.</summary>
internal sealed class ClientCutTracker(ClientRouter router)
{
    private readonly List<(ClientCutAction Cut, List<OperationId> Lost)> _activeCuts = [];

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
        foreach (var (cut, lost) in _activeCuts)
        {
            if (cut.IsOfAnswers == isResponse && cut.Nodes.Contains(operation.Entry) && (cut.Clients.IsEmpty || (router.FindClientName(operation) is { } client && cut.Clients.Contains(client))))
            {
                lost.Add(operation);
                return true;
            }
        }

        return false;
    }
}
