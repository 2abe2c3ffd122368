namespace DynamoKv.Engine.Node;

/// <summary>Passes requests that entered here to their coordinators, and answers them when those do or their time is over.</summary>
internal sealed class RequestForwarder(NodeScope scope, PeerProber peers, ResponseRouter answers)
{
    private readonly Dictionary<OperationId, Forwarded> _pending = [];
    private readonly SharedTimeouts _shared = new();

    public int PendingCount => _pending.Count;

    /// <param name="isInBatch">Whether it has come with others; then <see cref="EndBatch"/> follows.</param>
    public void Forward(ClientRequest request, ImmutableArray<NodeId> primaries, NodeId coordinator, bool isInBatch)
    {
        var id = request.Operation;
        if (PendingCount >= scope.Options.MaxPendingOperations)
        {
            answers.Answer(new ClientResponse.Overloaded(id, scope.Self, Participation.NotAsked(primaries, 0), scope.Options.MaxPendingOperations));
            return;
        }

        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(new TraceEvent.RequestForwarded(id, request.Key, coordinator));
        }

        _pending.Add(id, new Forwarded(request.Kind, primaries, coordinator, scope.Now));
        scope.Outbox.Send(coordinator, new Message.ForwardedRequest(id, request, scope.Now));
        if (!(isInBatch && request.Options.Timeout is null && _shared.TryShare(id)))
        {
            var patience = scope.Options.TimeoutFor(request.Options) + scope.Options.ForwardGrace;
            scope.Outbox.Schedule(patience, new NodeTimer.ForwardTimeout(id, coordinator));
        }
    }

    public void EndBatch() => _shared.EndStep();

    public void On(Message.ForwardedResponse message)
    {
        if (_pending.Remove(message.Operation))
        {
            answers.Answer(message.Response);
        }
    }

    public void On(NodeTimer.ForwardTimeout timer)
    {
        TimeOut(timer.Operation);
        foreach (var other in _shared.Take(timer.Operation))
        {
            TimeOut(other);
        }
    }

    // The coordinator may have done it: a second try elsewhere could write twice, so the outcome stays unknown.
    private void TimeOut(OperationId id)
    {
        if (_pending.Remove(id, out var forwarded))
        {
            peers.Missed(forwarded.Coordinator);
            var silent = new Participation(forwarded.Primaries, [], [], [forwarded.Coordinator], 0);
            answers.Answer(new ClientResponse.TimedOut(id, forwarded.Coordinator, silent, forwarded.Kind, scope.Now - forwarded.Since));
        }
    }

    private readonly record struct Forwarded(OperationKind Kind, ImmutableArray<NodeId> Primaries, NodeId Coordinator, Instant Since);
}
