using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Routing;

namespace DynamoKv.Engine.Node.Writes;

/// <summary>Sends a put or delete to N replicas and waits for W acknowledgements (Dynamo paper, section 4.5).</summary>
/// <remarks>
/// With a sloppy quorum, fallback nodes replace failed replicas and count toward W (section 4.6).
/// <see cref="ReplicaSelector"/> replaces the replicas that are known to be down before the write starts, and
/// <see cref="SendToFallbackNode"/> replaces those that fail during the write.
/// </remarks>
internal sealed class WriteCoordinator(
    NodeScope scope, VersionFactory versionFactory, ReplicaSelector selector, PeerProber peers,
    ResponseRouter responses)
{
    internal const string KeyMovedMessage =
        "Nothing was written, because the key moved to other nodes after the request arrived and hinted handoff is "
        + "disabled. Retry the request.";

    private readonly Dictionary<OperationId, PendingWrite> _pendingWrites = [];
    private readonly StaleRingRetryQueue<PendingWrite> _staleRingRetries = new(scope);
    private readonly StragglerTracker<PendingWrite> _stragglerTracker = new(scope);

    public int PendingCount => _pendingWrites.Count;

    public int InFlightCount => _pendingWrites.Count - _stragglerTracker.Count;

    /// <summary>Creates the new version, stores it on this node, and sends it to the other replicas.</summary>
    public void Start(CoordinatedOperation operation, WriteIntent write)
    {
        var quorum = operation.CreateWriteQuorumCounter();
        if (FindImmediateFailure(operation, quorum) is { } failure)
        {
            responses.Complete(operation, failure);
            return;
        }

        // If the version cannot be stored, the factory responds to the client and returns null.
        var stored = versionFactory.CreateAndStore(operation.Request, operation, write);
        if (stored is { } version)
        {
            Replicate(new PendingWrite(operation, quorum, version), isStoredLocally: !version.IsHintRefused);
        }
    }

    public void Replicate(PendingWrite write, bool isStoredLocally = true)
    {
        var (id, replicas) = (write.Operation.Id, write.Operation.Replicas);
        _pendingWrites.Add(id, write);
        var put = new Message.ReplicaPut(id, write.Operation.Key, write.Version.Versions, scope.RingEpoch)
        {
            Replaces = write.Version.Replaces,
        };
        foreach (var replica in replicas.Nodes)
        {
            if (replica != scope.Self)
            {
                scope.Outbox.Send(replica, AdaptForReceiver(put, replica, replicas));
            }
        }

        if (write.Operation.IsSloppy)
        {
            scope.Outbox.Schedule(scope.Options.Handoff!.FallbackAfter, new NodeTimer.FallbackDue(id));
        }

        // The coordinator's own copy counts toward W.
        if (replicas.Nodes.Contains(scope.Self))
        {
            RecordResponse(id, scope.Self, isSuccess: isStoredLocally);
        }
    }

    public void Handle(Message.ReplicaPutAcknowledged message, NodeId sender) =>
        RecordResponse(message.Operation, sender, isSuccess: true);

    private void RecordResponse(OperationId id, NodeId replica, bool isSuccess)
    {
        if (!_pendingWrites.TryGetValue(id, out var write))
        {
            return; // The response is late.
        }

        var quorum = write.QuorumCounter;
        var isCounted = isSuccess ? quorum.Succeed(replica) : quorum.Fail(replica);
        if (!isCounted)
        {
            return; // The replica has already responded, or was not asked.
        }

        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(
                new TraceEvent.AnswerCounted(id, replica, isSuccess, quorum.SucceededCount, quorum.Needed));
        }

        var wasCompleted = write.IsCompleted;
        CompleteIfDecided(write);
        TrackRemainingReplicas(write, wasCompleted);
    }

    // The client gets its response as soon as W nodes have acknowledged, or too many have refused.
    private void CompleteIfDecided(PendingWrite write)
    {
        if (write.IsCompleted || write.QuorumCounter.State == QuorumState.Pending)
        {
            return;
        }

        write.IsCompleted = true;
        var replicas = Participation.Of(write.QuorumCounter);
        if (write.QuorumCounter.State == QuorumState.Reached)
        {
            write.QuorumCounter.AssertQuorum();
            responses.Complete(write.Operation, CreateSuccessResponse(write, replicas), write.Version.Discarded);
        }
        else
        {
            var missed = CreateQuorumMissedResponse(write.Operation, replicas, mayBeVisible: true);
            missed = missed with { IsDiskFull = write.HasFullReplica };
            responses.Complete(write.Operation, missed, write.Version.Discarded);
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
            // A fallback node gives the same reason at its limit of hints.
            var isReplica = write.QuorumCounter.Replicas.IntendedOf(sender) is null;
            write.HasFullReplica |= scope.HasDiskReserve && isReplica && message.Reason == RefusalReason.DiskFull;
            SendToFallbackNode(write, sender);
            RecordResponse(message.Operation, sender, isSuccess: false);
        }
    }

    // The put names the replica for which it was intended, so the fallback node stores it as a hint (section 4.6).
    private void SendToFallbackNode(PendingWrite write, NodeId failed)
    {
        var (operation, replicas) = (write.Operation, write.QuorumCounter.Replicas);
        var intended = replicas.IntendedOf(failed) ?? failed; // The failed node may itself be a fallback node.
        var isAlreadyReplaced = replicas.NewestStandInOf(intended) is { } newest && newest != failed;
        if (!operation.IsSloppy || isAlreadyReplaced)
        {
            return;
        }

        if (selector.FindNextFallback(replicas, operation.Key) is { } fallback && fallback != scope.Self)
        {
            write.QuorumCounter.Ask(new FallbackReplica(fallback, intended)); // Its acknowledgement counts toward W.
            scope.Outbox.Trace(new TraceEvent.FallbackAsked(operation.Id, operation.Key, fallback, intended));
            scope.Outbox.Send(fallback, new Message.ReplicaPut(
                operation.Id, operation.Key, write.Version.Versions, scope.RingEpoch, IntendedFor: intended));
        }
    }

    // A fallback node needs the intended replica (section 4.6), and a replica may buffer the write (section 6.1).
    private Message.ReplicaPut AdaptForReceiver(Message.ReplicaPut put, NodeId receiver, AskedReplicas replicas)
    {
        var intended = replicas.IntendedOf(receiver);
        var isDurable = selector.RequiresDurableWrite(receiver, replicas);
        var isOrdinary = intended is null && isDurable;
        return isOrdinary ? put : put with { IntendedFor = intended, IsDurable = isDurable };
    }

    /// <summary>Ends a write at its timeout. The replicas that have stored the write keep it.</summary>
    public void Handle(NodeTimer.OperationTimeout timer)
    {
        _pendingWrites.Remove(timer.Operation, out var write);
        if (write is null)
        {
            return;
        }

        ReportUnresponsiveReplicas(write);
        if (write.IsCompleted)
        {
            _stragglerTracker.DecrementCount();
            return;
        }

        responses.Complete(write.Operation, CreateTimeoutResponse(write));
    }

    // The write stays pending after the client's response, so that a slow replica can still be replaced or suspected.
    private void TrackRemainingReplicas(PendingWrite write, bool wasCompleted)
    {
        var haveAllResponded = write.QuorumCounter.IsComplete;
        if (haveAllResponded)
        {
            _pendingWrites.Remove(write.Operation.Id);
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

    private void AwaitSlowReplicas(PendingWrite write)
    {
        var evicted = _stragglerTracker.Add(write.Operation.Id, write.Version.Versions, _pendingWrites);
        foreach (var oldest in evicted)
        {
            ReportUnresponsiveReplicas(oldest);
        }
    }

    private void ReportUnresponsiveReplicas(PendingWrite write)
    {
        foreach (var silent in write.IsResent ? [] : write.QuorumCounter.Silent)
        {
            peers.RecordTimeout(silent);
        }
    }

    private ClientResponse? FindImmediateFailure(CoordinatedOperation operation, QuorumCounter quorum)
    {
        if (!quorum.CanBeReachedWith(scope.GetReachableMask(quorum.Asked)))
        {
            var unreachable = scope.CreateUnreachableParticipation(quorum);
            return CreateQuorumMissedResponse(operation, unreachable, mayBeVisible: false);
        }

        if (!CanStoreLocally(operation))
        {
            var notAsked = Participation.NotAsked(quorum.Asked, quorum.Needed);
            return new ClientResponse.Refused(operation.Id, scope.Self, notAsked, KeyMovedMessage);
        }

        return null;
    }

    // The membership may have changed since the operation started.
    private bool CanStoreLocally(CoordinatedOperation operation)
    {
        var canStoreHint = scope.Options.Handoff is not null;
        var needsNoCopy = scope.Options.Coordinator == CoordinatorChoice.EntryNode;
        return canStoreHint || needsNoCopy || operation.Replicas.IsOwner(scope.Self);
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

    /// <summary>Retries the writes that were rejected because this node's ring was out of date.</summary>
    public void OnPlacementChanged()
    {
        foreach (var write in _staleRingRetries.Drain(_pendingWrites))
        {
            RetryOnNewRing(write);
        }
    }

    // Retry even if the write has completed. Otherwise, the replica that rejected it stays stale until anti-entropy
    // runs.
    private void RetryOnNewRing(PendingWrite write)
    {
        _pendingWrites.Remove(write.Operation.Id);
        var retry = selector.ReselectReplicas(write.Operation);
        var isStoredLocally = versionFactory.StoreForRetry(write, retry.Replicas);
        var resent = new PendingWrite(retry, retry.CreateWriteQuorumCounter(), write.Version)
        {
            IsCompleted = write.IsCompleted,
            IsResent = write.IsCompleted,
        };
        Replicate(resent, isStoredLocally);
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

    private ClientResponse CreateSuccessResponse(PendingWrite write, Participation replicas) =>
        write.Version.ToResponse(write.Operation.Request, scope.Self, replicas);

    private ClientResponse.QuorumMissed CreateQuorumMissedResponse(
        CoordinatedOperation operation, Participation replicas, bool mayBeVisible) =>
        new(operation.Id, scope.Self, replicas, operation.Request.Kind, mayBeVisible);

    private ClientResponse.TimedOut CreateTimeoutResponse(PendingWrite write) => new(
        write.Operation.Id, scope.Self, Participation.Of(write.QuorumCounter), write.Operation.Request.Kind,
        scope.Now - write.Operation.StartedAt);
}
