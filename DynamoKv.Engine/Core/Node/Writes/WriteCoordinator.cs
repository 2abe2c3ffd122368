using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Routing;

namespace DynamoKv.Engine.Node.Writes;

/// <summary>Sends a put or delete to N replicas and waits for W acknowledgements (Dynamo paper, section 4.5).</summary>
internal sealed class WriteCoordinator(
    NodeScope scope, VersionFactory versionFactory, ReplicaSelector selector, PeerProber peers, ResponseRouter responses)
{
    // Do not change this text, because it affects the event log hash. LoggedText supplies the display text.
    private const string KeyMovedMessage =
        "The key has moved to other nodes since the request came, and this cluster keeps no hints: nothing was written, send it again.";

    private readonly Dictionary<OperationId, PendingWrite> _pendingWrites = [];
    private readonly StaleRingRetryQueue<PendingWrite> _staleRingRetries = new(scope);
    private readonly StragglerTracker<PendingWrite> _stragglerTracker = new(scope);

    public int PendingCount => _pendingWrites.Count;

    public int InFlightCount => _pendingWrites.Count - _stragglerTracker.Count;

    public void Start(CoordinatedOperation operation, WriteIntent write)
    {
        var tally = operation.CreateWriteQuorumCounter();
        if (!tally.CanBeReachedWith(scope.GetReachableMask(tally.Asked)))
        {
            responses.Complete(operation, CreateQuorumMissedResponse(operation, scope.CreateUnreachableParticipation(tally), mayBeVisible: false));
            return;
        }

        if (!CanStoreLocally(operation))
        {
            responses.Complete(operation, new ClientResponse.Refused(operation.Id, scope.Self, Participation.NotAsked(tally.Asked, tally.Needed), KeyMovedMessage));
            return;
        }

        if (versionFactory.CreateAndStore(operation.Request, operation, write) is { } version)
        {
            Replicate(new PendingWrite(operation, tally, version));
        }
    }

    /// <summary>Continues a write individually after its bulk write is split.</summary>
    public void TakeOver(PendingWrite write)
    {
        _pendingWrites.Add(write.Operation.Id, write);
        if (write.IsCompleted)
        {
            AwaitSlowReplicas(write);
        }
    }

    public void Handle(Message.ReplicaPutAcknowledged message, NodeId sender) => RecordResponse(message.Operation, sender, isSuccess: true);

    public void Handle(Message.ReplicaPutRefused message, NodeId sender)
    {
        if (!_pendingWrites.TryGetValue(message.Operation, out var write))
        {
            return;
        }

        if (message.Reason == RefusalReason.StaleRing)
        {
            HandleStaleRingRejection(write, sender);
            return;
        }

        // After a retry on a newer ring, the sender may no longer be a replica, so it needs no fallback node.
        if (write.QuorumCounter.Asked.Contains(sender))
        {
            SendToFallbackNode(write, sender);
            RecordResponse(message.Operation, sender, isSuccess: false);
        }
    }

    /// <summary>Retries the writes that were rejected because this node's ring was out of date.</summary>
    public void OnPlacementChanged()
    {
        foreach (var write in _staleRingRetries.Drain(_pendingWrites))
        {
            RetryOnNewRing(write);
        }
    }

    /// <summary>Sends the write to a fallback node for each replica that has not responded.</summary>
    public void Handle(NodeTimer.FallbackDue timer)
    {
        if (!_pendingWrites.TryGetValue(timer.Operation, out var write))
        {
            return;
        }

        foreach (var silent in write.QuorumCounter.Silent)
        {
            SendToFallbackNode(write, silent);
        }

        scope.Outbox.Schedule(scope.Options.Handoff!.FallbackAfter, timer); // A fallback node may also fail to respond.
    }

    public void Handle(NodeTimer.OperationTimeout timer)
    {
        if (!_pendingWrites.Remove(timer.Operation, out var write))
        {
            return;
        }

        ReportUnresponsiveReplicas(write);
        if (write.IsCompleted)
        {
            _stragglerTracker.DecrementCount();
            return;
        }

        responses.Complete(write.Operation, new ClientResponse.TimedOut(
            timer.Operation, scope.Self, Participation.Of(write.QuorumCounter), write.Operation.Request.Kind, scope.Now - write.Operation.StartedAt));
    }

    private void HandleStaleRingRejection(PendingWrite write, NodeId replica)
    {
        if (selector.IsOutdated(write.Operation))
        {
            RetryOnNewRing(write); // The newer ring arrived before the rejection did.
            return;
        }

        _staleRingRetries.Add(write.Operation.Id, write, replica);
    }

    // Retry even if the write has completed. Otherwise, the replica that rejected it stays stale until anti-entropy
    // runs.
    private void RetryOnNewRing(PendingWrite write)
    {
        _pendingWrites.Remove(write.Operation.Id);
        var retry = selector.ReselectReplicas(write.Operation);
        var isStoredLocally = versionFactory.StoreForRetry(write, retry.Replicas);
        Replicate(new PendingWrite(retry, retry.CreateWriteQuorumCounter(), write.Version) { IsCompleted = write.IsCompleted, IsResent = write.IsCompleted }, isStoredLocally);
    }

    private void ReportUnresponsiveReplicas(PendingWrite write)
    {
        foreach (var silent in write.IsResent ? [] : write.QuorumCounter.Silent)
        {
            peers.RecordTimeout(silent);
        }
    }

    // The membership may have changed since the operation started.
    private bool CanStoreLocally(CoordinatedOperation operation) =>
        scope.Options.Handoff is not null || scope.Options.Coordinator == CoordinatorChoice.EntryNode
        || operation.Replicas.IsOwner(scope.Self);

    public void Replicate(PendingWrite write, bool isStoredLocally = true)
    {
        var (id, replicas) = (write.Operation.Id, write.Operation.Replicas);
        _pendingWrites.Add(id, write);
        var message = new Message.ReplicaPut(id, write.Operation.Key, write.Version.Versions, scope.RingEpoch) { Replaces = write.Version.Replaces };
        foreach (var replica in replicas.Nodes)
        {
            if (replica != scope.Self)
            {
                var (intended, isDurable) = (replicas.IntendedOf(replica), selector.RequiresDurableWrite(replica, replicas));
                scope.Outbox.Send(replica, intended is null && isDurable ? message : message with { IntendedFor = intended, IsDurable = isDurable });
            }
        }

        if (write.Operation.IsSloppy)
        {
            scope.Outbox.Schedule(scope.Options.Handoff!.FallbackAfter, new NodeTimer.FallbackDue(id));
        }

        if (replicas.Nodes.Contains(scope.Self))
        {
            RecordResponse(id, scope.Self, isSuccess: isStoredLocally);
        }
    }

    private void SendToFallbackNode(PendingWrite write, NodeId replica)
    {
        var replicas = write.QuorumCounter.Replicas;
        var intended = replicas.IntendedOf(replica) ?? replica;
        var isReplaced = replicas.NewestStandInOf(intended) is { } newest && newest != replica;
        if (!write.Operation.IsSloppy || isReplaced || selector.FindNextFallback(replicas, write.Operation.Key) is not { } fallback || fallback == scope.Self)
        {
            return;
        }

        write.QuorumCounter.Ask(new StandIn(fallback, intended));
        scope.Outbox.Trace(new TraceEvent.FallbackAsked(write.Operation.Id, write.Operation.Key, fallback, intended));
        scope.Outbox.Send(fallback, new Message.ReplicaPut(
            write.Operation.Id, write.Operation.Key, write.Version.Versions, scope.RingEpoch, intended));
    }

    private void RecordResponse(OperationId id, NodeId replica, bool isSuccess)
    {
        if (!_pendingWrites.TryGetValue(id, out var write) || !(isSuccess ? write.QuorumCounter.Succeed(replica) : write.QuorumCounter.Fail(replica)))
        {
            return; // The response is late or a duplicate.
        }

        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(new TraceEvent.AnswerCounted(id, replica, isSuccess, write.QuorumCounter.SucceededCount, write.QuorumCounter.Needed));
        }

        var wasCompleted = write.IsCompleted;
        CompleteIfDecided(write);
        if (write.QuorumCounter.IsComplete)
        {
            _pendingWrites.Remove(id);
            if (wasCompleted)
            {
                _stragglerTracker.DecrementCount();
            }
        }
        else if (write.IsCompleted && !wasCompleted)
        {
            AwaitSlowReplicas(write);
        }
    }

    private void CompleteIfDecided(PendingWrite write)
    {
        if (write.IsCompleted || write.QuorumCounter.State == TallyState.Pending)
        {
            return;
        }

        if (write.QuorumCounter.State == TallyState.Reached)
        {
            write.QuorumCounter.AssertQuorum();
        }

        write.IsCompleted = true;
        var replicas = Participation.Of(write.QuorumCounter);
        var response = write.QuorumCounter.State == TallyState.Reached
            ? CreateSuccessResponse(write, replicas)
            : CreateQuorumMissedResponse(write.Operation, replicas, mayBeVisible: true);
        responses.Complete(write.Operation, response, write.Version.Discarded);
    }

    private ClientResponse CreateSuccessResponse(PendingWrite write, Participation replicas)
    {
        var (id, (versions, dot, _)) = (write.Operation.Id, write.Version);
        return write.Operation.Request is ClientRequest.Delete
            ? new ClientResponse.Deleted(id, scope.Self, replicas, versions, dot)
            : new ClientResponse.Written(id, scope.Self, replicas, versions, dot);
    }

    private ClientResponse.QuorumMissed CreateQuorumMissedResponse(CoordinatedOperation operation, Participation replicas, bool mayBeVisible) =>
        new(operation.Id, scope.Self, replicas, operation.Request.Kind, mayBeVisible);

    private void AwaitSlowReplicas(PendingWrite write)
    {
        foreach (var oldest in _stragglerTracker.Add(write.Operation.Id, write.Version.Versions, _pendingWrites))
        {
            ReportUnresponsiveReplicas(oldest);
        }
    }
}
