using System.Diagnostics;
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

    /// <summary>The rules for choosing a coordinator. The first three are the paper's.</summary>
    private enum Route
    {
        /// <summary>One of the first N nodes in the key's preference list coordinates (section 4.5).</summary>
        PreferenceList,

        /// <summary>The replica that responded first to the client's read coordinates its write (section 5).</summary>
        FastestReplica,

        /// <summary>The node that received the request coordinates, replica or not (section 6.4).</summary>
        EntryNode,

        /// <summary>All conditional writes to a key go to the same replica, which can then order them.</summary>
        ConditionalWrite,

        /// <summary>Another replica coordinates while this node audits the key after a disk rollback.</summary>
        AroundWithheldKey,
    }

    public RequestForwarder Forwarder { get; } = new(scope, peers, responses);

    /// <summary>Routes a client request.</summary>
    public void Handle(ClientRequest request)
    {
        RecordArrival(request);
        var primaries = GetRequestedPrimaries(request);
        if (Validate(request, primaries) is { } refusal)
        {
            responses.RespondToClient(refusal);
            return;
        }

        var selected = SelectCoordinator(request, primaries);
        if (selected == scope.Self && ShouldPassOn(request, primaries))
        {
            selected = FindFirstAvailable(primaries.Remove(scope.Self)) ?? scope.Self;
        }

        if (selected == scope.Self)
        {
            Coordinate(request, scope.Self, primaries);
        }
        else if (request is ClientRequest.Put { OnlyIfNew: true })
        {
            responses.RespondToClient(new ClientResponse.Refused(
                request.Operation, scope.Self, NotAsked(primaries), "This node cannot coordinate the new key."));
        }
        else if (selected is { } peer)
        {
            Forwarder.Forward(request, primaries, peer, isInBatch: coordinator.IsBatchOpen);
        }
        else
        {
            responses.RespondToClient(CreateNoCoordinatorResponse(request, primaries));
        }
    }

    private NodeId? SelectCoordinator(ClientRequest request, ImmutableArray<NodeId> primaries) =>
        GetRoute(request, primaries) switch
        {
            Route.PreferenceList => SelectFromPreferenceList(request, primaries),
            Route.FastestReplica => GetFastestReplica(request),
            Route.EntryNode => scope.Self,
            Route.ConditionalWrite => FindFirstReachable(primaries),
            Route.AroundWithheldKey => FindFirstReachable(primaries.Remove(scope.Self)),
            _ => throw new UnreachableException(),
        };

    // A replica of the key coordinates the request itself. Any other node passes the request to a replica.
    private NodeId? SelectFromPreferenceList(ClientRequest request, ImmutableArray<NodeId> primaries)
    {
        if (primaries.Contains(scope.Self))
        {
            return scope.Self;
        }

        return SelectAvailablePrimary(primaries) ?? SelectFallbackCoordinator(request);
    }

    private NodeId? SelectAvailablePrimary(ImmutableArray<NodeId> primaries)
    {
        var first = scope.Options.Coordinator == CoordinatorChoice.AnyReplica ? _random.NextInt32(primaries.Length) : 0;
        for (var tried = 0; tried < primaries.Length; tried++)
        {
            var primary = primaries[(first + tried) % primaries.Length];
            if (IsAvailable(primary))
            {
                return primary;
            }
        }

        return FindFirstReachable(primaries);
    }

    // If no replica is reachable, a sloppy quorum lets this node act as a fallback node (Dynamo paper, section 4.6).
    private NodeId? SelectFallbackCoordinator(ClientRequest request) =>
        scope.Options.IsSloppy(request.Options) ? scope.Self : null;

    /// <summary>Coordinates a request that another node forwarded.</summary>
    public void Handle(Message.ForwardedRequest message, NodeId sender)
    {
        if (IsExpired(message))
        {
            return; // No response is needed, because the forwarding node has its own timeout.
        }

        var primaries = scope.GetPrimaryReplicas(message.Request.Key);
        var isWithheld = IsWithheld(message.Request);
        if (isWithheld)
        {
            Relay(message, FindFirstReachable(GetLaterPrimaries(primaries)), primaries, sender);
        }
        else if (ShouldHandBack(message.Request))
        {
            HandBack(message, primaries);
        }
        else if (FindReplicaToPassOnTo(message.Request) is { } next)
        {
            Relay(message, next, primaries, sender);
        }
        else if (CanCoordinate(message.Request))
        {
            Coordinate(message.Request, sender, primaries);
        }
        else
        {
            var refusal = RejectionText.RingMismatch(message.Operation, sender, scope.Self, NotAsked(primaries));
            scope.Outbox.Send(sender, new Message.ForwardedResponse(message.Operation, refusal));
        }
    }

    /// <summary>Delivers a response, or tries another replica if a full one has handed the request back.</summary>
    public void Handle(Message.ForwardedResponse message)
    {
        // A replica that hands a request back has not coordinated it, so it reports no required responses.
        if (message.Response is ClientResponse.QuorumMissed { IsDiskFull: true, Replicas.Required: 0 } refusal
            && Forwarder.Find(message.Operation) is { } pending && MayStartAtAnyReplica(pending.Request))
        {
            var isDuplicate = pending.Refusers.Contains(refusal.Coordinator);
            if (isDuplicate || (refusal.Coordinator == pending.Coordinator && TryAnotherReplica(pending)))
            {
                return;
            }

            var tried = new Participation(pending.Primaries, [], pending.Refusers.Add(pending.Coordinator), [], 1);
            message = message with { Response = refusal with { Replicas = tried } };
        }

        Forwarder.Handle(message);
    }

    /// <summary>Routes requests that arrived together, so that writes can share messages (docs/adr/0036).</summary>
    public void Handle(RequestBatch batch)
    {
        coordinator.BeginBatch(batch);
        foreach (var message in batch.Forwarded)
        {
            peers.RecordMessageFrom(message.Operation.Entry);
            Handle(message, message.Operation.Entry);
        }

        foreach (var request in batch.Requests)
        {
            Handle(request);
        }

        coordinator.SendBulkWrites();
        Forwarder.EndBatch();
    }

    /// <summary>Routes a forwarded batch that the host did not merge with its other requests.</summary>
    public void Handle(Message.ForwardedBatch message) => Handle(new RequestBatch([]) { Forwarded = message.Unpack() });

    private void Coordinate(ClientRequest request, NodeId entry, ImmutableArray<NodeId> primaries)
    {
        var isInBulkWrite = coordinator.IsBatchOpen && coordinator.TryAddToBulkWrite(request, entry, primaries);
        if (!isInBulkWrite)
        {
            coordinator.Start(request, entry);
        }
    }

    // The special cases are listed in order of precedence.
    private Route GetRoute(ClientRequest request, ImmutableArray<NodeId> primaries) => GetPolicy(request) switch
    {
        _ when IsWithheld(request) => Route.AroundWithheldKey,
        CoordinatorChoice.EntryNode => Route.EntryNode,
        _ when IsConditionalWrite(request) && scope.CountReachable(primaries) > 0 => Route.ConditionalWrite,
        CoordinatorChoice.FastestOfLastRead when CanUseFastestReplica(request, primaries) => Route.FastestReplica,
        _ => Route.PreferenceList,
    };

    private CoordinatorChoice GetPolicy(ClientRequest request) => request.Kind == OperationKind.Get
        ? scope.Options.GetReadCoordinator(scope.Environment.Profile)
        : scope.Options.Coordinator;

    private bool IsWithheld(ClientRequest request) => !scope.Recovery.CanCoordinate(request);

    private static bool IsConditionalWrite(ClientRequest request) =>
        request is { Kind: not OperationKind.Get, Options.OnlyIfUnchanged: true };

    private bool CanUseFastestReplica(ClientRequest request, ImmutableArray<NodeId> primaries) =>
        GetFastestReplica(request) is { } fastest && primaries.Contains(fastest) && IsAvailable(fastest);

    private static NodeId? GetFastestReplica(ClientRequest request) => request switch
    {
        ClientRequest.Put put => put.Context?.FastestReplica,
        ClientRequest.Delete delete => delete.Context?.FastestReplica,
        _ => null,
    };

    private bool IsAvailable(NodeId node) => scope.IsReachable(node) && !scope.IsPeerDisconnecting(node);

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

    // With hinted handoff, any node can coordinate. A node that is not a replica stores its copy as a hint, which does
    // not count toward a strict quorum.
    private bool CanCoordinate(ClientRequest request)
    {
        var group = scope.GetReplicaGroup(request.Key);
        var canStoreHint = scope.Options.Handoff is not null && !group.Primaries.IsEmpty;
        return group.Contains(scope.Self) || canStoreHint;
    }

    // A coordinator must store its version before it replicates it, so a replica with a full disk passes a put on
    // before it creates one. Conditional deletes follow, because they must meet the conditional puts of their key.
    // Any other delete is passed on only if this replica could not store it.
    private bool ShouldPassOn(ClientRequest request, ImmutableArray<NodeId> primaries) =>
        request.Kind != OperationKind.Get && coordinator.IsDiskFull && primaries.Contains(scope.Self)
        && (request is not ClientRequest.Delete delete || IsConditionalWrite(request)
            || coordinator.LacksSpaceFor(delete));

    // These policies may start in the middle of the preference list, where a relay to later replicas would miss the
    // earlier ones. Only the entry node knows which replicas it has tried, so a full replica hands the request back.
    private bool MayStartAtAnyReplica(ClientRequest request) => !IsConditionalWrite(request)
        && scope.Options.Coordinator is CoordinatorChoice.AnyReplica or CoordinatorChoice.FastestOfLastRead;

    private bool ShouldHandBack(ClientRequest forwarded) =>
        MayStartAtAnyReplica(forwarded) && ShouldPassOn(forwarded, GetRequestedPrimaries(forwarded));

    // The claim keeps this node from executing a duplicate once it has space, after another replica has coordinated.
    private void HandBack(Message.ForwardedRequest message, ImmutableArray<NodeId> primaries)
    {
        if (coordinator.TryClaim(message.Request))
        {
            var self = new Participation(primaries, [], [scope.Self], [], 0);
            var refusal = new ClientResponse.QuorumMissed(
                message.Operation, scope.Self, self, message.Request.Kind, MayBeSeen: false);
            scope.Outbox.Send(
                message.Operation.Entry,
                new Message.ForwardedResponse(message.Operation, refusal with { IsDiskFull = true }));
        }
    }

    // Each replica is tried at most once, so the request cannot circle.
    private bool TryAnotherReplica(RequestForwarder.PendingForward refused)
    {
        var (request, primaries) = (refused.Request, refused.Primaries);
        var untried = primaries.Remove(refused.Coordinator).RemoveAll(node => refused.Refusers.Contains(node));
        if (untried.Contains(scope.Self) && !IsWithheld(request) && !ShouldPassOn(request, primaries))
        {
            Forwarder.Withdraw(request.Operation);
            coordinator.Start(request, scope.Self);
            return true;
        }

        if (FindFirstAvailable(untried.Remove(scope.Self)) is not { } next)
        {
            return false;
        }

        Forwarder.Redirect(refused, next);
        return true;
    }

    private NodeId? FindReplicaToPassOnTo(ClientRequest forwarded) =>
        GetRequestedPrimaries(forwarded) is var primaries && ShouldPassOn(forwarded, primaries)
            ? FindFirstAvailable(GetLaterPrimaries(primaries))
            : null;

    private NodeId? FindFirstAvailable(ImmutableArray<NodeId> primaries) =>
        primaries.Where(IsAvailable).Cast<NodeId?>().FirstOrDefault();

    // Only later primary replicas are candidates, so that a request cannot circle among nodes that pass it on.
    // The entry node is a candidate too, because all conditional writes to a key must reach the same coordinator.
    private ImmutableArray<NodeId> GetLaterPrimaries(ImmutableArray<NodeId> primaries) =>
        primaries[(primaries.IndexOf(scope.Self) + 1)..];

    private void Relay(Message.ForwardedRequest message, NodeId? next, ImmutableArray<NodeId> primaries, NodeId sender)
    {
        var isDuplicate = !coordinator.TryClaim(message.Request);
        if (isDuplicate)
        {
            return;
        }

        if (next is { } peer)
        {
            scope.Outbox.Send(peer, message);
            return;
        }

        var missed = CreateNoCoordinatorResponse(message.Request, primaries);
        scope.Outbox.Send(sender, new Message.ForwardedResponse(message.Operation, missed));
    }

    // A duplicate request may arrive after the operation has timed out or the node has restarted. Executing it again
    // could overwrite a later write.
    private bool IsExpired(Message.ForwardedRequest message)
    {
        var hasTimedOut = scope.Now >= message.EnteredAt + scope.Options.GetTimeout(message.Request.Options);
        var predatesRestart = message.EnteredAt < scope.StartedAt;
        return hasTimedOut || predatesRestart;
    }

    // A request may use fewer than N replicas.
    private ImmutableArray<NodeId> GetRequestedPrimaries(ClientRequest request)
    {
        var all = scope.GetPrimaryReplicas(request.Key);
        var count = request.Options.Replicas ?? all.Length;
        return count > 0 && count < all.Length ? all[..count] : all;
    }

    private void RecordArrival(ClientRequest request)
    {
        scope.StartedRequestCount++;
        var isLoggedWrite = scope.Outbox.IsNotingChanges && request.Kind != OperationKind.Get;
        if (scope.Outbox.IsTracing || isLoggedWrite)
        {
            scope.Outbox.Trace(new TraceEvent.RequestEntered(request));
        }
    }

    private ClientResponse.Refused? Validate(ClientRequest request, ImmutableArray<NodeId> primaries) =>
        scope.Options.ValidateRequest(scope.Quorum, request.Options) is { } problem
            ? new(request.Operation, scope.Self, NotAsked(primaries), problem)
        : scope.Placement is null ? RejectionText.NotInCluster(request.Operation, scope.Self, NotAsked(primaries))
        : null;

    private static Participation NotAsked(ImmutableArray<NodeId> primaries) => Participation.NotAsked(primaries, 0);

    private ClientResponse.QuorumMissed CreateNoCoordinatorResponse(
        ClientRequest request, ImmutableArray<NodeId> primaries)
    {
        var isWithheld = IsWithheld(request);
        var replicas = isWithheld
            ? new Participation(
                [.. primaries.Union([scope.Self])], [], [scope.Self], primaries.RemoveAll(scope.IsReachable), 1)
            : new Participation(primaries, [], [], primaries, 1);
        return new(request.Operation, scope.Self, replicas, request.Kind, MayBeSeen: false)
        {
            IsKeyWithheld = isWithheld,
        };
    }
}
