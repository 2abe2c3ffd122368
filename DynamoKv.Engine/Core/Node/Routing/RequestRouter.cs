using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.FailureDetection;

namespace DynamoKv.Engine.Node.Routing;

/// <summary>Routes each client request to a coordinator (Dynamo paper, sections 4.5 and 5).</summary>
/// <remarks>
/// Any node accepts any request. By default, a replica of the key coordinates the request itself, and any other node
/// forwards it once to the first reachable primary replica. In the production profile, only writes are forwarded
/// (section 6.4), so that a read never depends on a single peer.
/// </remarks>
internal sealed class RequestRouter(
    NodeScope scope, Coordinator coordinator, PeerProber peers, ResponseRouter responses)
{
    private readonly DeterministicRandom _random = scope.Random.Stream("coordinator");

    public RequestForwarder Forwarder { get; } = new(scope, peers, responses);

    public void Handle(RequestBatch batch)
    {
        foreach (var message in batch.Forwarded)
        {
            peers.RecordMessageFrom(message.Operation.Entry);
            Handle(message, message.Operation.Entry, batch.KnowsBulk);
        }

        foreach (var request in batch.Requests)
        {
            Handle(request, batch.KnowsBulk);
        }

        coordinator.SendBulkWrites();
        Forwarder.EndBatch();
    }

    /// <summary>Routes a client request.</summary>
    /// <param name="supportsBulk">
    /// Reports whether a peer supports bulk writes. Null if the request is not part of a <see cref="RequestBatch"/>.
    /// </param>
    public void Handle(ClientRequest request, Func<NodeId, bool>? supportsBulk = null)
    {
        scope.StartedRequestCount++;
        if (scope.Outbox.IsTracing || (scope.Outbox.IsNotingChanges && request.Kind != OperationKind.Get))
        {
            scope.Outbox.Trace(new TraceEvent.RequestEntered(request));
        }

        var primaries = GetRequestedPrimaries(request);
        if ((scope.Options.ValidateRequest(scope.Quorum, request.Options) ?? NotInClusterError) is { } problem)
        {
            responses.RespondToClient(new ClientResponse.Refused(request.Operation, scope.Self, Participation.NotAsked(primaries, 0), problem));
        }
        else if (SelectCoordinator(request, primaries) is not { } coordinating)
        {
            responses.RespondToClient(CreateNoCoordinatorResponse(request, primaries));
        }
        else if (coordinating != scope.Self)
        {
            Forwarder.Forward(request, primaries, coordinating, isInBatch: supportsBulk is not null);
        }
        else
        {
            Coordinate(request, scope.Self, primaries, supportsBulk);
        }
    }

    public void Handle(Message.ForwardedRequest message, NodeId sender, Func<NodeId, bool>? supportsBulk = null)
    {
        if (IsExpired(message))
        {
            return; // No response is needed, because the forwarding node has its own timeout.
        }

        var primaries = scope.GetPrimaryReplicas(message.Request.Key);
        if (!scope.Recovery.CanCoordinate(message.Request))
        {
            Relay(message, primaries, sender);
            return;
        }

        if (CanCoordinate(message.Request))
        {
            Coordinate(message.Request, sender, primaries, supportsBulk);
            return;
        }

        var reason = RejectionText.EncodeRingMismatch(sender, scope.Self);
        var refused = new ClientResponse.Refused(message.Operation, scope.Self, Participation.NotAsked(primaries, 0), reason);
        scope.Outbox.Send(sender, new Message.ForwardedResponse(message.Operation, refused));
    }

    // Only later primary replicas are candidates, so that a request cannot circle among nodes that withhold the key.
    // The entry node is a candidate too, because all conditional writes to a key must reach the same coordinator.
    private void Relay(Message.ForwardedRequest message, ImmutableArray<NodeId> primaries, NodeId sender)
    {
        if (!coordinator.TryClaim(message.Request))
        {
            return;
        }

        if (FindFirstReachable(primaries[(primaries.IndexOf(scope.Self) + 1)..]) is { } next)
        {
            scope.Outbox.Send(next, message);
            return;
        }

        var missed = CreateNoCoordinatorResponse(message.Request, primaries);
        scope.Outbox.Send(sender, new Message.ForwardedResponse(message.Operation, missed));
    }

    private ClientResponse.QuorumMissed CreateNoCoordinatorResponse(
        ClientRequest request, ImmutableArray<NodeId> primaries)
    {
        var isWithheld = !scope.Recovery.CanCoordinate(request);
        var replicas = isWithheld
            ? new Participation(
                [.. primaries.Union([scope.Self])], [], [scope.Self], primaries.RemoveAll(scope.IsReachable), 1)
            : new Participation(primaries, [], [], primaries, 1);
        return new(request.Operation, scope.Self, replicas, request.Kind, MayBeSeen: false)
        {
            IsKeyWithheld = isWithheld,
        };
    }

    private void Coordinate(
        ClientRequest request, NodeId entry, ImmutableArray<NodeId> primaries, Func<NodeId, bool>? supportsBulk)
    {
        if (supportsBulk is null || !coordinator.TryAddToBulkWrite(request, entry, primaries, supportsBulk))
        {
            coordinator.Start(request, entry);
        }
    }

    // A duplicate request may arrive after the operation has timed out or the node has restarted. Executing it again
    // could overwrite a later write.
    private bool IsExpired(Message.ForwardedRequest message) =>
        scope.Now >= message.EnteredAt + scope.Options.GetTimeout(message.Request.Options) || message.EnteredAt < scope.StartedAt;

    private ImmutableArray<NodeId> GetRequestedPrimaries(ClientRequest request) =>
        scope.GetPrimaryReplicas(request.Key) is var all && request.Options.Replicas is { } count && count > 0 && count < all.Length ? all[..count] : all;

    private string? NotInClusterError => scope.Placement is null ? RejectionText.EncodeNotInCluster(scope.Self) : null;

    // With hinted handoff, any node can coordinate. A node that is not a replica stores its copy as a hint, which does
    // not count toward a strict quorum.
    private bool CanCoordinate(ClientRequest request)
    {
        var group = scope.GetReplicaGroup(request.Key);
        return group.Contains(scope.Self) || (scope.Options.Handoff is not null && !group.Primaries.IsEmpty);
    }

    private NodeId? SelectCoordinator(ClientRequest request, ImmutableArray<NodeId> primaries)
    {
        if (!scope.Recovery.CanCoordinate(request))
        {
            return FindFirstReachable(primaries.Remove(scope.Self));
        }

        if (request is { Kind: not OperationKind.Get, Options.OnlyIfUnchanged: true } && scope.Options.Coordinator != CoordinatorChoice.EntryNode && FindFirstReachable(primaries) is { } firstPrimary)
        {
            return firstPrimary;
        }

        if (scope.Options.Coordinator == CoordinatorChoice.FastestOfLastRead
            && GetContext(request)?.FastestReplica is { } fastest && primaries.Contains(fastest) && scope.IsReachable(fastest) && !scope.IsPeerDisconnecting(fastest))
        {
            return fastest;
        }

        if (GetPolicy(request) == CoordinatorChoice.EntryNode)
        {
            return scope.Self;
        }

        return primaries.Contains(scope.Self) ? scope.Self : SelectAvailablePrimary(primaries) ?? SelectFallbackCoordinator(request);
    }

    private CoordinatorChoice GetPolicy(ClientRequest request) => request.Kind == OperationKind.Get
        ? scope.Options.GetReadCoordinator(scope.Environment.Profile)
        : scope.Options.Coordinator;

    private NodeId? FindFirstReachable(ImmutableArray<NodeId> primaries)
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

    private NodeId? SelectAvailablePrimary(ImmutableArray<NodeId> primaries)
    {
        var first = scope.Options.Coordinator == CoordinatorChoice.AnyReplica ? _random.NextInt32(primaries.Length) : 0;
        for (var tried = 0; tried < primaries.Length; tried++)
        {
            var primary = primaries[(first + tried) % primaries.Length];
            if (scope.IsReachable(primary) && !scope.IsPeerDisconnecting(primary))
            {
                return primary;
            }
        }

        return FindFirstReachable(primaries);
    }

    // If no replica is reachable, a sloppy quorum lets this node act as a fallback node (Dynamo paper, section 4.6).
    private NodeId? SelectFallbackCoordinator(ClientRequest request) => scope.Options.IsSloppy(request.Options) ? scope.Self : null;

    private static CausalContext? GetContext(ClientRequest request) => request switch
    {
        ClientRequest.Put put => put.Context,
        ClientRequest.Delete delete => delete.Context,
        _ => null,
    };
}
