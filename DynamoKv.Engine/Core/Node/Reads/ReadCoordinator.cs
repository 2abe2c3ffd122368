// Coordinates reads: queries the replicas and merges their responses.
using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Routing;

namespace DynamoKv.Engine.Node.Reads;

/// <summary>The result of a read that reached its quorum.</summary>
internal readonly record struct ReadOutcome(
    CoordinatedOperation Operation, Participation Replicas, SiblingSet Merged, CausalContext Context, ImmutableArray<NodeId> Repaired);

/// <summary>Sends a read to N replicas and completes it after R responses (Dynamo paper, section 4.5).</summary>
/// <param name="onQuorumReached">Responds to the client or starts the write that follows the read.</param>
internal sealed class ReadCoordinator(
    NodeScope scope, LocalReplica local, HintManager hints, ReplicaSelector selector, PeerProber peers, ResponseRouter responses,
    ReplicaRebuild rebuild, Action<ReadOutcome> onQuorumReached)
{
    private static readonly TimeSpan MaxAbsenceWait = TimeSpan.FromMilliseconds(250);

    private readonly Dictionary<OperationId, PendingRead> _pendingReads = [];
    private readonly StaleRingRetryQueue<PendingRead> _staleRingRetries = new(scope);
    private readonly StragglerTracker<PendingRead> _stragglerTracker = new(scope);
    private readonly ReadRepairer _repairer = new(scope, local, hints);

    public ReadFanOut FanOut { get; } = new(scope);

    public int PendingCount => _pendingReads.Count;

    public int InFlightCount => _pendingReads.Count - _stragglerTracker.Count;

    public void Start(CoordinatedOperation operation) => Start(new PendingRead(operation));

    private void Start(PendingRead read)
    {
        var operation = read.Operation;
        if (!read.QuorumCounter.CanBeReachedWith(scope.GetReachableMask(operation.Replicas.Nodes)))
        {
            responses.Complete(operation, CreateQuorumMissedResponse(operation, scope.CreateUnreachableParticipation(read.QuorumCounter)));
            return;
        }

        _pendingReads.Add(operation.Id, read);
        var isReplica = operation.Replicas.Nodes.Contains(scope.Self);
        var isStrict = scope.RebuildsReplicas && !operation.IsSloppy;
        var isRebuilding = scope.Recovery.IsWithheld(operation.Key) || (isStrict && rebuild.MayHaveLostWrites(operation.Key, scope.RingEpoch));
        var localRow = isReplica && !isRebuilding ? local.Read(operation.Key) : null;
        read.RowSentAsDigest = scope.SendsDigests ? localRow : null;
        var message = new Message.ReplicaGet(operation.Id, operation.Key, scope.RingEpoch)
        {
            Digest = read.RowSentAsDigest?.Digest ?? 0,
            IsStrict = isStrict,
        };
        FanOut.Start(read, message);
        if (isReplica)
        {
            var versions = localRow is null ? null : hints.MergeWithHints(localRow, operation.Key);
            ProcessResponse(operation.Id, scope.Self, versions, scope.Recovery.IsWithheld(operation.Key));
            CoreInvariant.Assert(
                !isRebuilding || read.QuorumCounter.SucceededCount == 0,
                "a rebuilding replica must not count toward a strict read", read.QuorumCounter.SucceededCount);
        }
    }

    public void Handle(Message.ReplicaGetAnswered message, NodeId sender) =>
        ProcessResponse(message.Operation, sender, message.Versions);

    // After a retry, the response may refer to an earlier row, so compare the digests.
    public void Handle(Message.ReplicaGetMatched message, NodeId sender)
    {
        if (_pendingReads.TryGetValue(message.Operation, out var read) && !read.TryDiscardObsoleteResponse(sender) && read.RowSentAsDigest is { } row && row.Digest == message.Digest)
        {
            ProcessResponse(message.Operation, sender, row);
        }
    }

    public void Handle(Message.ReplicaGetRefused message, NodeId sender)
    {
        if (message.Reason != RefusalReason.StaleRing)
        {
            ProcessResponse(message.Operation, sender, versions: null, message.IsWithheld);
        }
        else if (_pendingReads.TryGetValue(message.Operation, out var read) && !read.TryDiscardObsoleteResponse(sender) && !read.IsCompleted)
        {
            HandleStaleRingRejection(read, sender);
        }
    }

    /// <summary>Retries the reads that were rejected because this node's ring was out of date.</summary>
    public void OnPlacementChanged()
    {
        foreach (var read in _staleRingRetries.Drain(_pendingReads).Where(read => read is { IsCompleted: false, RepairQuorumCounter: null }))
        {
            RetryOnNewRing(read);
        }
    }

    public void Handle(Message.ReadRepairAcknowledged message, NodeId sender)
    {
        if (_pendingReads.TryGetValue(message.Operation, out var read) && read.RepairQuorumCounter is { } repair && repair.Succeed(sender))
        {
            CompleteIfRepaired(read, repair);
        }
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

    public void Handle(NodeTimer.StragglersDue timer)
    {
        if (_pendingReads.Remove(timer.Operation, out var read))
        {
            _stragglerTracker.DecrementCount();
            RepairAfterResponse(read);
        }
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

        responses.Complete(read.Operation, new ClientResponse.TimedOut(
            timer.Operation, scope.Self, Participation.Of(read.RepairQuorumCounter ?? read.QuorumCounter, read.Unasked), read.Operation.Request.Kind,
            scope.Now - read.Operation.StartedAt));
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

    private void RetryOnNewRing(PendingRead read)
    {
        _pendingReads.Remove(read.Operation.Id);
        Start(read.CreateRetry(selector.ReselectReplicas(read.Operation)));
    }

    private void ProcessResponse(OperationId id, NodeId replica, SiblingSet? versions, bool isWithheld = false)
    {
        // A lower epoch means that the read's replicas came from a founders list that the cluster has overruled.
        if (_pendingReads.TryGetValue(id, out var read) && read.Operation.RingEpoch > scope.RingEpoch)
        {
            versions = null;
        }

        if (read is null || read.TryDiscardObsoleteResponse(replica)
            || read.TryDeferResponse(replica, versions) || !read.TryRecordResponse(replica, versions, local.Rules))
        {
            return; // The response is late, deferred or a duplicate.
        }

        if (isWithheld)
        {
            read.RecordWithheld(replica);
        }

        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(new TraceEvent.AnswerCounted(id, replica, versions is not null, read.QuorumCounter.SucceededCount, read.QuorumCounter.Needed));
        }

        FanOut.ReplaceFailedReplicas(read);
        CompleteIfDecided(read);
        RepairIfAllResponded(read);
    }

    private void RepairIfAllResponded(PendingRead read)
    {
        if (read.IsCompleted && read.HaveAllResponded && _pendingReads.Remove(read.Operation.Id))
        {
            if (read.IsAwaitingSlowReplicas)
            {
                _stragglerTracker.DecrementCount();
            }

            RepairAfterResponse(read);
        }
    }

    private void CompleteIfDecided(PendingRead read)
    {
        if (read.IsCompleted || read.RepairQuorumCounter is not null || read.QuorumCounter.State == TallyState.Pending)
        {
            return;
        }

        if (read.QuorumCounter.State == TallyState.Reached && TryAwaitConfirmation(read))
        {
            return;
        }

        if (read.IsNotFound(scope.WallTime))
        {
            CompleteRead(read, repaired: []);
            AwaitSlowReplicas(read);
        }
        else if (read.QuorumCounter.State == TallyState.Missed || read.IsInconclusive)
        {
            read.IsCompleted = true;
            var missed = CreateQuorumMissedResponse(read.Operation, Participation.Of(read.QuorumCounter, read.Unasked));
            responses.Complete(read.Operation, missed with { IsKeyWithheld = read.IsKeyWithheld });
            // Repair even after a failed read, or a damaged row could block all reads of the key.
            AwaitSlowReplicas(read);
        }
        else if (UsesRepairMode(ReadRepairMode.Sync, read))
        {
            FanOut.PrepareSynchronousRepair(read);
            read.RepairQuorumCounter = _repairer.StartSynchronousRepair(read);
            CompleteIfRepaired(read, read.RepairQuorumCounter);
        }
        else
        {
            read.QuorumCounter.AssertQuorum();
            CompleteRead(read, repaired: []);
            AwaitSlowReplicas(read);
        }
    }

    // A replica that has not responded yet may hold the key, or withhold it after a rollback.
    private bool TryAwaitConfirmation(PendingRead read)
    {
        if (read.IsInconclusive)
        {
            FanOut.AskRemaining(read);
            return read.Silent.Any(scope.IsReachable);
        }

        if (read.HasAbsenceWaitEnded || !read.MayMissUndecidedKey || !SuspectsRollback(read))
        {
            return false;
        }

        FanOut.AskRemaining(read);
        var isWaiting = read.Silent.Where(read.IsPrimary).Any(scope.IsReachable);
        if (isWaiting && !read.HasAbsenceWaitStarted)
        {
            read.HasAbsenceWaitStarted = true;
            var share = scope.Options.GetTimeout(read.Operation.Request.Options) / 4;
            var wait = share < MaxAbsenceWait ? share : MaxAbsenceWait;
            scope.Outbox.Schedule(wait, new NodeTimer.AbsenceWaitEnded(read.Operation.Id));
        }

        return isWaiting;
    }

    // A complete primary replica need not wait, because an audit accepts its word that the key is absent.
    private bool SuspectsRollback(PendingRead read) => scope.RebuildsReplicas
        && (rebuild.MayHaveLostWrites(read.Operation.Key, scope.RingEpoch)
            || !read.Operation.Replicas.Primaries.Contains(scope.Self));

    private void CompleteIfRepaired(PendingRead read, Tally repair)
    {
        if (repair.State == TallyState.Reached && !read.IsCompleted)
        {
            repair.AssertQuorum();
            CompleteRead(read, read.GetStaleReplicas());
            AwaitSlowReplicas(read);
            foreach (var (replica, versions) in read.DeferredResponses)
            {
                ProcessResponse(read.Operation.Id, replica, versions);
            }

            RepairIfAllResponded(read);
        }
    }

    private void CompleteRead(PendingRead read, ImmutableArray<NodeId> repaired)
    {
        CoreInvariant.Assert(!read.IsCompleted, "a read must complete only once", read.IsCompleted);
        read.IsCompleted = true;
        var context = new CausalContext(read.MergedVersions.Context, read.FastestReplica);
        onQuorumReached(new ReadOutcome(read.Operation, Participation.Of(read.QuorumCounter, read.Unasked), read.MergedVersions.AsOf(scope.WallTime), context, repaired));
    }

    private void AwaitSlowReplicas(PendingRead read)
    {
        if (!ShouldRepairAfterResponse(read))
        {
            _pendingReads.Remove(read.Operation.Id);
        }
        else if (!read.HaveAllResponded)
        {
            scope.Outbox.Schedule(scope.Options.StragglerWait, new NodeTimer.StragglersDue(read.Operation.Id));
            read.IsAwaitingSlowReplicas = true;
            foreach (var oldest in _stragglerTracker.Add(read.Operation.Id, read.MergedVersions, _pendingReads))
            {
                RepairAfterResponse(oldest);
            }
        }
    }

    private void RepairAfterResponse(PendingRead read)
    {
        // If the quorum was not reached, repair is safe only after every replica has responded.
        if (ShouldRepairAfterResponse(read) && !IsTooOldToRepair(read) && (read.QuorumCounter.State == TallyState.Reached || read.HaveAllResponded))
        {
            _repairer.RepairReplicas(read.GetStaleReplicas(), read);
        }
    }

    private bool ShouldRepairAfterResponse(PendingRead read) => read.QuorumCounter.State == TallyState.Missed
        ? scope.Options.ReadRepair != ReadRepairMode.Off && read.Operation.Request.Kind == OperationKind.Get
        : UsesRepairMode(ReadRepairMode.Async, read) || UsesRepairMode(ReadRepairMode.Sync, read);

    // A paused node may resume with a very old read. Repairing from that read could resurrect values whose tombstones
    // have since been removed (docs/adr/0014).
    private bool IsTooOldToRepair(PendingRead read) =>
        scope.Now - read.Operation.StartedAt > scope.Options.GetTimeout(read.Operation.Request.Options) + scope.Options.StragglerWait;

    /// <summary>Only gets trigger read repair. A read that precedes a write needs no repair.</summary>
    private bool UsesRepairMode(ReadRepairMode mode, PendingRead read) =>
        scope.Options.ReadRepair == mode && read.Operation.Request.Kind == OperationKind.Get;

    private ClientResponse.QuorumMissed CreateQuorumMissedResponse(CoordinatedOperation operation, Participation replicas) =>
        new(operation.Id, scope.Self, replicas, operation.Request.Kind, MayBeSeen: false);
}
