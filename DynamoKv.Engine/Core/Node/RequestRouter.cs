namespace DynamoKv.Engine.Node;

/// <summary>
/// Any node takes any request (Dynamo 4.5, 5). A replica of the key coordinates it; another node forwards it, once, to
/// the first primary that it can reach.
/// </summary>
internal sealed class RequestRouter(
    NodeScope scope, LocalReplica local, Coordinator coordinator, PeerProber peers, ResponseRouter answers)
{
    private readonly DeterministicRandom _chance = scope.Random.Stream("coordinator");
    private readonly Key[] _keys = new Key[LocalReplica.Ahead];
    private readonly RingPosition[] _positions = new RingPosition[LocalReplica.Ahead];

    public RequestForwarder Forwarder { get; } = new(scope, peers, answers);

    public void On(RequestBatch batch)
    {
        var (forwarded, requests) = (batch.Forwarded, batch.Requests);
        var passedOn = ImmutableArray.CreateRange(forwarded, static message => message.Request);
        for (var index = 0; index < forwarded.Length; index++)
        {
            Prepare(passedOn.AsSpan(), index);
            peers.Heard(forwarded[index].Operation.Entry);
            On(forwarded[index], forwarded[index].Operation.Entry, batch.KnowsBulk);
        }

        for (var index = 0; index < requests.Length; index++)
        {
            Prepare(requests.AsSpan(), index);
            On(requests[index], batch.KnowsBulk);
        }

        coordinator.SendGathered();
        Forwarder.EndBatch();
    }

    /// <param name="knowsBulk">As in <see cref="RequestBatch"/>; null: the request has come alone.</param>
    public void On(ClientRequest request, Func<NodeId, bool>? knowsBulk = null)
    {
        scope.RequestsBegun++;
        if (scope.Outbox.IsTracing || (scope.Outbox.IsNotingChanges && request.Kind != OperationKind.Get))
        {
            scope.Outbox.Trace(new TraceEvent.RequestEntered(request));
        }

        var primaries = AskedOf(request);
        if ((scope.Options.ProblemWith(scope.Quorum, request.Options) ?? StrangerProblem) is { } problem)
        {
            answers.Answer(new ClientResponse.Refused(request.Operation, scope.Self, Participation.NotAsked(primaries, 0), problem));
        }
        else if (CoordinatorOf(request, primaries) is not { } coordinating)
        {
            var missed = new Participation(primaries, [], [], primaries, 1);
            answers.Answer(new ClientResponse.QuorumMissed(request.Operation, scope.Self, missed, request.Kind, MayBeSeen: false));
        }
        else if (coordinating != scope.Self)
        {
            Forwarder.Forward(request, primaries, coordinating, isInBatch: knowsBulk is not null);
        }
        else
        {
            Coordinate(request, scope.Self, primaries, knowsBulk);
        }
    }

    public void On(Message.ForwardedRequest message, NodeId sender, Func<NodeId, bool>? knowsBulk = null)
    {
        if (IsOver(message))
        {
            return; // what entered it gives up by itself
        }

        var primaries = scope.PrimariesOf(message.Request.Key);
        if (CanCoordinate(message.Request))
        {
            Coordinate(message.Request, sender, primaries, knowsBulk);
            return;
        }

        var reason = PassingRefusal.OfOtherRing(sender, scope.Self);
        var refused = new ClientResponse.Refused(message.Operation, scope.Self, Participation.NotAsked(primaries, 0), reason);
        scope.Outbox.Send(sender, new Message.ForwardedResponse(message.Operation, refused));
    }

    private void Coordinate(
        ClientRequest request, NodeId entry, ImmutableArray<NodeId> primaries, Func<NodeId, bool>? knowsBulk)
    {
        if (knowsBulk is null || !coordinator.TryGather(request, entry, primaries, knowsBulk))
        {
            coordinator.Begin(request, entry);
        }
    }

    private void Prepare(ReadOnlySpan<ClientRequest> requests, int index)
    {
        if (index % LocalReplica.Ahead == 0)
        {
            LookAhead(requests[index..Math.Min(requests.Length, index + LocalReplica.Ahead)]);
        }

        scope.Rings.Positions.Know(requests[index].Key, _positions[index % LocalReplica.Ahead]);
    }

    private void LookAhead(ReadOnlySpan<ClientRequest> requests)
    {
        for (var index = 0; index < requests.Length; index++)
        {
            _keys[index] = requests[index].Key;
            CacheLine.FetchStart(requests[index] is ClientRequest.Put put ? put.Content.Value.Span : []); // another thread has made it
        }

        var keys = _keys.AsSpan(0, requests.Length);
        scope.Rings.Positions.Of(keys, _positions);
        local.Expect(keys, _positions.AsSpan(0, keys.Length));
    }

    // A copy of a request may come when the operation is long over, or in the life after the one that carried it out.
    // Carrying it out again could write over what came between.
    private bool IsOver(Message.ForwardedRequest message) =>
        scope.Now >= message.EnteredAt + scope.Options.TimeoutFor(message.Request.Options) || message.EnteredAt < scope.LifeBegan;

    private ImmutableArray<NodeId> AskedOf(ClientRequest request) =>
        scope.PrimariesOf(request.Key) is var all && request.Options.Replicas is { } count && count > 0 && count < all.Length ? all[..count] : all;

    private string? StrangerProblem => scope.Placement is null ? PassingRefusal.OfStranger(scope.Self) : null;

    // Whoever keeps hints may coordinate anything: it keeps its own copy as a hint, which a strict quorum does not
    // count.
    private bool CanCoordinate(ClientRequest request)
    {
        var group = scope.GroupOf(request.Key);
        return group.Contains(scope.Self) || (scope.Options.Handoff is not null && !group.Primaries.IsEmpty);
    }

    private NodeId? CoordinatorOf(ClientRequest request, ImmutableArray<NodeId> primaries)
    {
        if (request is { Kind: not OperationKind.Get, Options.OnlyIfUnchanged: true } && scope.Options.Coordinator != CoordinatorChoice.EntryNode && FirstReachable(primaries) is { } meeting)
        {
            return meeting;
        }

        if (scope.Options.Coordinator == CoordinatorChoice.FastestOfLastRead
            && ContextOf(request)?.FastestReplica is { } fastest && primaries.Contains(fastest) && scope.IsReachable(fastest) && !scope.IsAway(fastest))
        {
            return fastest;
        }

        if (scope.Options.Coordinator == CoordinatorChoice.EntryNode)
        {
            return scope.Self;
        }

        return primaries.Contains(scope.Self) ? scope.Self : ChooseAmong(primaries) ?? FallbackFor(request);
    }

    private NodeId? FirstReachable(ImmutableArray<NodeId> primaries)
    {
        foreach (var primary in primaries)
        {
            if (scope.IsReachable(primary))
            {
                return primary;
            }
        }

        return null;
    }

    private NodeId? ChooseAmong(ImmutableArray<NodeId> primaries)
    {
        var first = scope.Options.Coordinator == CoordinatorChoice.AnyReplica ? _chance.NextInt32(primaries.Length) : 0;
        for (var tried = 0; tried < primaries.Length; tried++)
        {
            var primary = primaries[(first + tried) % primaries.Length];
            if (scope.IsReachable(primary) && !scope.IsAway(primary))
            {
                return primary;
            }
        }

        return FirstReachable(primaries);
    }

    // None of the replicas can be reached: with a sloppy quorum this node itself may stand in for one (Dynamo 4.6).
    private NodeId? FallbackFor(ClientRequest request) => scope.Options.IsSloppy(request.Options) ? scope.Self : null;

    private static CausalContext? ContextOf(ClientRequest request) => request switch
    {
        ClientRequest.Put put => put.Context,
        ClientRequest.Delete delete => delete.Context,
        _ => null,
    };
}
