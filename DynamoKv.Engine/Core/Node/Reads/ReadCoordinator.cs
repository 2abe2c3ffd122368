using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Routing;

namespace DynamoKv.Engine.Node.Reads;

/// <summary>Sends a read to N replicas and completes it after R responses (Dynamo paper, section 4.5).</summary>
/// <remarks>
/// The coordinator merges the responses and returns the versions that no other version supersedes. It then sends those
/// versions to the replicas that lacked them, which is called read repair (section 5).
/// </remarks>
/// <param name="onQuorumReached">Responds to the client or starts the write that follows the read.</param>
internal sealed class ReadCoordinator(
    NodeScope scope, LocalReplica local, HintManager hints, ReplicaSelector selector, PeerProber peers,
    ResponseRouter responses, ReplicaRebuild rebuild, Action<ReadOutcome> onQuorumReached)
{
    private readonly Dictionary<OperationId, PendingRead> _pendingReads = [];
    private readonly StaleRingRetryQueue<PendingRead> _staleRingRetries = new(scope);
    private readonly StragglerTracker<PendingRead> _stragglerTracker = new(scope);
    private readonly ReadRepairer _repairer = new(scope, local, hints);

    public ReadFanOut FanOut { get; } = new(scope);

    public int PendingCount => _pendingReads.Count;

    public int InFlightCount => _pendingReads.Count - _stragglerTracker.Count;

    private AbsenceConfirmation Absence => field ??= new(scope, FanOut, rebuild);

    public bool PrecedesBulkWrite(OperationId id) =>
        _pendingReads.TryGetValue(id, out var read) && read.Operation.MayJoinBulkWrite;

    /// <summary>Requests the key's versions from the other replicas, and counts this node's own copy.</summary>
    public void Start(CoordinatedOperation operation) =>
        Start(new PendingRead(operation, scope.Environment.Profile.DoubtsFutureReplicas));

    private void Start(PendingRead read)
    {
        var operation = read.Operation;
        if (!read.QuorumCounter.CanBeReachedWith(scope.GetReachableMask(operation.Replicas.Nodes)))
        {
            var unreachable = scope.CreateUnreachableParticipation(read.QuorumCounter);
            responses.Complete(operation, CreateQuorumMissedResponse(operation, unreachable));
            return;
        }

        _pendingReads.Add(operation.Id, read);
        var isReplica = operation.Replicas.Nodes.Contains(scope.Self);
        var isTrusted = CanTrustLocalRow(operation);
        var localRow = isReplica && isTrusted ? local.Read(operation.Key) : null;
        AskOtherReplicas(read, localRow);
        if (isReplica)
        {
            var versions = localRow is null ? null : hints.MergeWithHints(localRow, operation.Key);
            ProcessResponse(operation.Id, scope.Self, versions, scope.Recovery.IsWithheld(operation.Key));
            CoreInvariant.Assert(
                isTrusted || read.QuorumCounter.SucceededCount == 0,
                "a rebuilding replica must not count toward a strict read", read.QuorumCounter.SucceededCount);
        }
    }

    // A replica whose row has the digest of the local row responds without sending the row (docs/adr/0036).
    private void AskOtherReplicas(PendingRead read, SiblingSet? localRow)
    {
        read.RowSentAsDigest = scope.SendsDigests ? localRow : null;
        FanOut.Start(read, new Message.ReplicaGet(read.Operation.Id, read.Operation.Key, scope.RingEpoch)
        {
            Digest = read.RowSentAsDigest?.Digest ?? 0,
            IsStrict = NeedsCompleteReplicas(read.Operation),
        });
    }

    public void Handle(Message.ReplicaGetAnswered message, NodeId sender) =>
        ProcessResponse(message.Operation, sender, message.Versions);

    // Null versions mean that the replica failed.
    private void ProcessResponse(OperationId id, NodeId replica, SiblingSet? versions, bool isWithheld = false)
    {
        var read = AcceptOrDiscardResponse(id, replica);
        if (read is null)
        {
            return;
        }

        var isCounted = TryMergeAndCount(read, replica, UsesOverruledRing(read) ? null : versions, isWithheld);
        if (isCounted)
        {
            FanOut.ReplaceFailedReplicas(read);
            CompleteIfDecided(read);
            RepairIfAllResponded(read);
        }
    }

    // Merging drops the versions that others supersede, and keeps concurrent versions as siblings (section 4.4).
    private bool TryMergeAndCount(PendingRead read, NodeId replica, SiblingSet? versions, bool isWithheld)
    {
        var awaitsSynchronousRepair = read.TryDeferResponse(replica, versions);
        if (awaitsSynchronousRepair)
        {
            return false;
        }

        var isRecorded = read.TryRecordResponse(replica, versions, local.Rules);
        if (!isRecorded)
        {
            return false; // The replica has already responded, or was not asked.
        }

        if (isWithheld)
        {
            read.RecordWithheld(replica);
        }

        if (scope.Outbox.IsTracing)
        {
            var quorum = read.QuorumCounter;
            scope.Outbox.Trace(new TraceEvent.AnswerCounted(
                read.Operation.Id, replica, versions is not null, quorum.SucceededCount, quorum.Needed));
        }

        return true;
    }

    private void CompleteIfDecided(PendingRead read)
    {
        if (!IsCollectingResponses(read))
        {
            return;
        }

        if (read.QuorumCounter.State == QuorumState.Reached)
        {
            CompleteWithQuorum(read);
        }
        else if (read.IsNotFound(scope.WallTime))
        {
            Succeed(read, repaired: []); // The request specified that empty responses do not count toward R.
        }
        else if (read.QuorumCounter.State == QuorumState.Missed)
        {
            Fail(read);
        }
    }

    private void CompleteWithQuorum(PendingRead read)
    {
        var isConfirmingAbsence = Absence.TryWait(read);
        if (isConfirmingAbsence)
        {
            return;
        }

        var canRespondNow = !read.IsInconclusive && GetRepairMode(read) != ReadRepairMode.Sync;
        if (canRespondNow)
        {
            read.QuorumCounter.AssertQuorum();
            Succeed(read, repaired: []);
        }
        else if (read.IsInconclusive)
        {
            Fail(read);
        }
        else
        {
            RepairBeforeResponse(read);
        }
    }

    // The client gets the merged versions, and a context that lets its next write supersede them.
    private void Succeed(PendingRead read, ImmutableArray<NodeId> repaired)
    {
        CoreInvariant.Assert(!read.IsCompleted, "a read must complete only once", read.IsCompleted);
        read.IsCompleted = true;
        var versions = read.MergedVersions.AsOf(scope.WallTime);
        var context = new CausalContext(read.MergedVersions.Context, read.FastestReplica);
        var replicas = Participation.Of(read.QuorumCounter, read.Unasked);
        onQuorumReached(new ReadOutcome(read.Operation, replicas, versions, context, repaired));
        AwaitSlowReplicas(read);
    }

    private void Fail(PendingRead read)
    {
        read.IsCompleted = true;
        var missed = CreateQuorumMissedResponse(read.Operation, Participation.Of(read.QuorumCounter, read.Unasked));
        responses.Complete(read.Operation, missed with { IsKeyWithheld = read.IsKeyWithheld });
        AwaitSlowReplicas(read); // Repair even after a failed read, or a damaged row could block all reads of the key.
    }

    public void Handle(NodeTimer.OperationTimeout timer)
    {
        if (!_pendingReads.TryGetValue(timer.Operation, out var read) || read.IsCompleted)
        {
            return; // The read has finished or is only waiting for slow replicas.
        }

        _pendingReads.Remove(timer.Operation);
        foreach (var silent in read.Silent)
        {
            peers.RecordTimeout(silent);
        }

        var replicas = Participation.Of(read.RepairQuorumCounter ?? read.QuorumCounter, read.Unasked);
        responses.Complete(read.Operation, new ClientResponse.TimedOut(
            timer.Operation, scope.Self, replicas, read.Operation.Request.Kind, scope.Now - read.Operation.StartedAt));
    }

    // After it responds, the coordinator waits briefly for the other replicas, so that it can repair them (section 5).
    private void AwaitSlowReplicas(PendingRead read)
    {
        if (GetRepairMode(read) == ReadRepairMode.Off)
        {
            _pendingReads.Remove(read.Operation.Id);
        }
        else if (!read.HaveAllResponded)
        {
            scope.Outbox.Schedule(scope.Options.StragglerWait, new NodeTimer.StragglersDue(read.Operation.Id));
            read.IsAwaitingSlowReplicas = true;
            var evicted = _stragglerTracker.Add(read.Operation.Id, read.MergedVersions, _pendingReads);
            foreach (var oldest in evicted)
            {
                RepairAfterResponse(oldest);
            }
        }
    }

    private void RepairIfAllResponded(PendingRead read)
    {
        if (!read.IsCompleted || !read.HaveAllResponded)
        {
            return;
        }

        var wasPending = _pendingReads.Remove(read.Operation.Id);
        if (!wasPending)
        {
            return;
        }

        if (read.IsAwaitingSlowReplicas)
        {
            _stragglerTracker.DecrementCount();
        }

        RepairAfterResponse(read);
    }

    public void Handle(NodeTimer.StragglersDue timer)
    {
        _pendingReads.Remove(timer.Operation, out var read);
        if (read is not null)
        {
            _stragglerTracker.DecrementCount();
            RepairAfterResponse(read);
        }
    }

    private void RepairAfterResponse(PendingRead read)
    {
        if (GetRepairMode(read) == ReadRepairMode.Off || IsTooOldToRepair(read))
        {
            return;
        }

        // If the quorum was not reached, repair is safe only after every replica has responded.
        if (read.QuorumCounter.State == QuorumState.Reached || read.HaveAllResponded)
        {
            _repairer.RepairReplicas(read.GetStaleReplicas(), read);
        }
    }

    // A read that precedes a write needs no repair.
    private ReadRepairMode GetRepairMode(PendingRead read) =>
        read.Operation.Request.Kind == OperationKind.Get ? scope.Options.ReadRepair : ReadRepairMode.Off;

    // A paused node may resume with a very old read. Repairing from that read could resurrect values whose tombstones
    // have since been removed (docs/adr/0014).
    private bool IsTooOldToRepair(PendingRead read)
    {
        var maxAge = scope.Options.GetTimeout(read.Operation.Request.Options) + scope.Options.StragglerWait;
        return scope.Now - read.Operation.StartedAt > maxAge;
    }

    // Synchronous read repair, which is not in the paper, responds only after W replicas hold the result.
    private void RepairBeforeResponse(PendingRead read)
    {
        FanOut.PrepareSynchronousRepair(read);
        read.RepairQuorumCounter = _repairer.StartSynchronousRepair(read);
        CompleteIfRepaired(read, read.RepairQuorumCounter);
    }

    public void Handle(Message.ReadRepairAcknowledged message, NodeId sender)
    {
        var read = _pendingReads.GetValueOrDefault(message.Operation);
        if (read?.RepairQuorumCounter is not { } repair)
        {
            return;
        }

        var isCounted = repair.Succeed(sender);
        if (isCounted)
        {
            CompleteIfRepaired(read, repair);
        }
    }

    private void CompleteIfRepaired(PendingRead read, QuorumCounter repair)
    {
        if (repair.State == QuorumState.Reached && !read.IsCompleted)
        {
            repair.AssertQuorum();
            Succeed(read, read.GetStaleReplicas());
            foreach (var (replica, versions) in read.DeferredResponses)
            {
                ProcessResponse(read.Operation.Id, replica, versions);
            }

            RepairIfAllResponded(read);
        }
    }

    // After a retry, the response may refer to an earlier row, so compare the digests.
    public void Handle(Message.ReplicaGetMatched message, NodeId sender)
    {
        var read = AcceptOrDiscardResponse(message.Operation, sender);
        if (read?.RowSentAsDigest is { } row && row.Digest == message.Digest)
        {
            ProcessResponse(message.Operation, sender, row);
        }
    }

    public void Handle(Message.ReplicaGetRefused message, NodeId sender)
    {
        if (message.Reason != RefusalReason.StaleRing)
        {
            ProcessResponse(message.Operation, sender, versions: null, message.IsWithheld);
            return;
        }

        var read = AcceptOrDiscardResponse(message.Operation, sender);
        if (read is { IsCompleted: false })
        {
            HandleStaleRingRejection(read, sender);
        }
    }

    private void HandleStaleRingRejection(PendingRead read, NodeId replica)
    {
        read.RecordStaleRingRejection(replica);
        if (read.RepairQuorumCounter is null && selector.IsOutdated(read.Operation))
        {
            RetryOnNewRing(read); // The newer ring arrived before the rejection did.
            return;
        }

        _staleRingRetries.Add(read.Operation.Id, read, replica);
        FanOut.ReplaceFailedReplicas(read);
    }

    /// <summary>Retries the reads that were rejected because this node's ring was out of date.</summary>
    public void OnPlacementChanged()
    {
        foreach (var read in _staleRingRetries.Drain(_pendingReads).Where(IsCollectingResponses))
        {
            RetryOnNewRing(read);
        }
    }

    private void RetryOnNewRing(PendingRead read)
    {
        _pendingReads.Remove(read.Operation.Id);
        Start(read.CreateRetry(selector.ReselectReplicas(read.Operation)));
    }

    public void Handle(NodeTimer.HedgeDue timer)
    {
        if (_pendingReads.TryGetValue(timer.Operation, out var read))
        {
            FanOut.OnHedgeDue(read);
        }
    }

    public void Handle(NodeTimer.AbsenceWaitEnded timer)
    {
        if (_pendingReads.TryGetValue(timer.Operation, out var read) && read.HasAbsenceWaitStarted)
        {
            read.HasAbsenceWaitEnded = true;
            CompleteIfDecided(read);
        }
    }

    // Returns null if the read has ended, or if the response belongs to an attempt before a retry and is discarded.
    private PendingRead? AcceptOrDiscardResponse(OperationId id, NodeId replica)
    {
        if (!_pendingReads.TryGetValue(id, out var read))
        {
            return null;
        }

        var isObsolete = read.TryDiscardObsoleteResponse(replica);
        return isObsolete ? null : read;
    }

    private static bool IsCollectingResponses(PendingRead read) =>
        read is { IsCompleted: false, RepairQuorumCounter: null };

    // The node's epoch decreases if the cluster overrules the list of founders from which the replicas were chosen.
    private bool UsesOverruledRing(PendingRead read) => read.Operation.RingEpoch > scope.RingEpoch;

    // A disk that was rolled back or replaced may lack writes that this node acknowledged (docs/adr/0052).
    private bool CanTrustLocalRow(CoordinatedOperation operation)
    {
        if (scope.Recovery.IsWithheld(operation.Key))
        {
            return false;
        }

        return !NeedsCompleteReplicas(operation) || !rebuild.MayHaveLostWrites(operation.Key, scope.RingEpoch);
    }

    private bool NeedsCompleteReplicas(CoordinatedOperation operation) => scope.RebuildsReplicas && !operation.IsSloppy;

    private ClientResponse.QuorumMissed CreateQuorumMissedResponse(
        CoordinatedOperation operation, Participation replicas) =>
        new(operation.Id, scope.Self, replicas, operation.Request.Kind, MayBeSeen: false);
}
