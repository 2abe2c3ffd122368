using DynamoKv.Engine.Node.FailureDetection;

namespace DynamoKv.Engine.Node.Routing;

/// <summary>Forwards client requests to their coordinators and relays each response or timeout.</summary>
internal sealed class RequestForwarder(NodeScope scope, PeerProber peers, ResponseRouter responses)
{
    private readonly Dictionary<OperationId, PendingForward> _pendingRequests = [];
    private readonly SharedTimeouts _sharedTimeouts = new();

    public int PendingCount => _pendingRequests.Count;

    /// <summary>
    /// Forwards a request. For a request in a batch, the caller must then call <see cref="EndBatch"/>.
    /// </summary>
    public void Forward(ClientRequest request, ImmutableArray<NodeId> primaries, NodeId coordinator, bool isInBatch)
    {
        var id = request.Operation;
        if (PendingCount >= scope.Options.MaxPendingOperations)
        {
            responses.RespondToClient(new ClientResponse.Overloaded(id, scope.Self, Participation.NotAsked(primaries, 0), scope.Options.MaxPendingOperations));
            return;
        }

        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(new TraceEvent.RequestForwarded(id, request.Key, coordinator));
        }

        _pendingRequests.Add(id, new PendingForward(request, primaries, coordinator, scope.Now, []));
        scope.Outbox.Send(coordinator, new Message.ForwardedRequest(id, request, scope.Now));
        if (!(isInBatch && request.Options.Timeout is null && _sharedTimeouts.TryShare(id)))
        {
            var timeout = scope.Options.GetTimeout(request.Options) + scope.Options.ForwardGrace;
            scope.Outbox.Schedule(timeout, new NodeTimer.ForwardTimeout(id, coordinator));
        }
    }

    public void EndBatch() => _sharedTimeouts.EndStep();

    public void Handle(Message.ForwardedResponse message)
    {
        if (_pendingRequests.Remove(message.Operation))
        {
            responses.RespondToClient(message.Response);
        }
        else if (message.Operation.Entry != scope.Self)
        {
            scope.Outbox.Send(message.Operation.Entry, message); // This node relayed the request.
        }
    }

    public PendingForward? Find(OperationId id) => _pendingRequests.TryGetValue(id, out var pending) ? pending : null;

    /// <summary>Sends a request that its replica has refused to another replica, with the same deadline.</summary>
    public void Redirect(PendingForward refused, NodeId next)
    {
        var id = refused.Request.Operation;
        var refusers = refused.Refusers.Add(refused.Coordinator);
        _pendingRequests[id] = refused with { Coordinator = next, Refusers = refusers };
        scope.Outbox.Send(next, new Message.ForwardedRequest(id, refused.Request, refused.ForwardedAt));
    }

    /// <summary>Stops waiting for a refused request, because this node coordinates it instead.</summary>
    public void Withdraw(OperationId id) => _pendingRequests.Remove(id);

    public void Handle(NodeTimer.ForwardTimeout timer)
    {
        FailWithTimeout(timer.Operation);
        foreach (var other in _sharedTimeouts.RemoveGroup(timer.Operation))
        {
            FailWithTimeout(other);
        }
    }

    // The coordinator may have executed the request. A retry on another node could write twice, so the outcome is
    // reported as unknown.
    private void FailWithTimeout(OperationId id)
    {
        if (_pendingRequests.Remove(id, out var forwarded))
        {
            peers.RecordTimeout(forwarded.Coordinator);
            var silent = new Participation(forwarded.Primaries, [], [], [forwarded.Coordinator], 0);
            responses.RespondToClient(new ClientResponse.TimedOut(id, forwarded.Coordinator, silent, forwarded.Request.Kind, scope.Now - forwarded.ForwardedAt));
        }
    }

    /// <summary>A forwarded request that has no response yet.</summary>
    /// <param name="Refusers">The full replicas that refused the request before it went to this coordinator.</param>
    public readonly record struct PendingForward(
        ClientRequest Request, ImmutableArray<NodeId> Primaries, NodeId Coordinator, Instant ForwardedAt,
        ImmutableArray<NodeId> Refusers);
}
