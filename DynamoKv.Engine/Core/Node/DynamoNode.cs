using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Engine.Node.Routing;
using DynamoKv.Engine.Node.Transfers;
using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Engine.Node;

/// <summary>A cluster node, implemented as a state machine with no threads, clock or I/O of its own.</summary>
/// <remarks>
/// The host passes in one input at a time and carries out the actions in the outbox. The host must: (1) send
/// <see cref="NodeInput.Started"/> first, once per incarnation; (2) step one or more inputs into one outbox; (3) commit
/// the store; (4) release the outbox only after the commit. If the commit throws, memory and disk disagree, so the host
/// must discard both the outbox and the node. A restart creates a new instance on the same store. A real host may send
/// requests before step 3 under the conditions in docs/adr/0036.
/// </remarks>
internal sealed class DynamoNode : INodeRoles
{
    private readonly NodeScope _scope;
    private readonly LocalReplica _localReplica;
    private readonly PeerProber _peerProber;
    private readonly ReplicaRole _replicaRole;
    private readonly Coordinator _coordinator;
    private readonly RequestRouter _router;
    private readonly HintedHandoffRole _handoff;
    private readonly AntiEntropyRole _antiEntropy;
    private readonly MembershipRole _membership;
    private readonly TransferRole _transfers;
    private readonly TombstoneReapingRole _tombstoneReaping;
    private readonly StartupMessageBuffer _startupBuffer;
    private readonly RollbackAudit _rollbackAudit;
    private readonly RejoinTracker _rejoins;
    private readonly FormerMemberFilter _formerMemberFilter;
    private readonly ReplicaRebuild _rebuild;

    /// <summary>Creates a node that has not started yet.</summary>
    /// <param name="options">The node options, which must be the same on all nodes of a cluster.</param>
    /// <param name="rings">The cluster's ring catalog, which nodes in the same host may share.</param>
    /// <param name="store">The node's store. The host commits and closes it.</param>
    /// <param name="random">A random number generator used only by this node instance.</param>
    public DynamoNode(
        NodeId self, NodeOptions options, RingFactory rings, IReplicaStore store, DeterministicRandom random)
        : this(self, options, rings, store, random, NodeEnvironment.Plain)
    {
    }

    internal DynamoNode(
        NodeId self, NodeOptions options, RingFactory rings, IReplicaStore store, DeterministicRandom random,
        NodeEnvironment environment)
    {
        _scope = new NodeScope(self, options, rings, random, environment, this);
        _localReplica = new LocalReplica(_scope, store);
        _peerProber = new PeerProber(_scope);
        var hints = new HintManager(_scope, _localReplica);
        _membership = new MembershipRole(_scope, _localReplica, hints.Policy);
        var trees = new MerkleForestManager(_scope, _localReplica, options.AntiEntropy ?? new AntiEntropyOptions());
        _rebuild = new ReplicaRebuild(_scope, store, trees, _membership);
        var responses = new ResponseRouter(_scope);
        _handoff = new HintedHandoffRole(_scope, _localReplica, hints);
        _replicaRole = new ReplicaRole(_scope, _localReplica, hints, _handoff, _rebuild);
        _coordinator = new Coordinator(_scope, _localReplica, hints, _peerProber, responses, _rebuild);
        _router = new RequestRouter(_scope, _coordinator, _peerProber, responses);
        _antiEntropy = new AntiEntropyRole(_scope, _localReplica, trees, _rebuild);
        _transfers = new TransferRole(_scope, _localReplica, _rebuild);
        _tombstoneReaping = new TombstoneReapingRole(_scope, _localReplica, DiskRegistry.Horizon);
        PeerGossip = new PeerGossipTracker(_scope);
        _rejoins = new RejoinTracker(_scope, _localReplica, _membership, AuditOldData);
        _formerMemberFilter = new FormerMemberFilter(_scope, _localReplica, hints, DiskRegistry.Horizon);
        _startupBuffer = new StartupMessageBuffer(_scope, PeerGossip, _rejoins);
        _rollbackAudit = new RollbackAudit(_scope, _localReplica, hints, DiskRegistry.Horizon, _coordinator);
    }

    /// <summary>Processes one input to completion. This is the node's only entry point for inputs.</summary>
    /// <param name="now">The current time, which must not be earlier than in the previous step.</param>
    public void Step(NodeInput input, Instant now, Outbox outbox) => Step(input, now, now, outbox);

    /// <summary>Processes one input on a host whose wall clock is separate from its monotonic clock.</summary>
    internal void Step(NodeInput input, Instant now, Instant wallTime, Outbox outbox)
    {
        _scope.BeginStep(now, outbox, wallTime);
        CoreInvariant.Assert(
            !_coordinator.IsBatchOpen || input.What is BatchedReadResponse or RequestBatch,
            "a request batch must follow batched read responses", input.What);
        var firstMessage = outbox.MessageSpan.Length;
        switch (input.What)
        {
            case ClientRequest request:
                _router.Handle(request);
                break;
            case Message message:
                _peerProber.RecordMessageFrom(input.Sender);
                _scope.RecoveryPolicy.RecordReceived(message);
                Handle(message, input.Sender);
                break;
            case NodeTimer timer:
                Handle(timer);
                break;
            case RequestBatch batch:
                _router.Handle(batch);
                break;
            case BatchedReadResponse batched:
                _peerProber.RecordMessageFrom(input.Sender);
                _coordinator.AllowBulkWrites();
                Handle(batched.Response, input.Sender);
                break;
            case NodeCommand command:
                Handle(command);
                break;
            case null: // NodeInput.Started has no content.
                Start(now, outbox);
                break;
            default:
                throw _scope.CreateUnsupportedInputException(input.What);
        }

        WithholdUnverifiedData(outbox, firstMessage);
    }

    /// <summary>Returns true if the host should pass the message as a <see cref="BatchedReadResponse"/>.</summary>
    internal bool ShouldBatch(Message message) =>
        message is Message.ReplicaGetAnswered or Message.ReplicaGetMatched
        && _coordinator.Reads.PrecedesBulkWrite(((Message.OfOperation)message).Operation);

    // The section numbers refer to the Dynamo paper.
    private void Handle(Message message, NodeId sender)
    {
        switch (message)
        {
            // A request reaches its coordinator (4.5).
            case Message.ForwardedRequest forwarded: _router.Handle(forwarded, sender); break;
            case Message.ForwardedBatch batch: _router.Handle(batch); break;
            case Message.ForwardedResponse forwarded: _router.Handle(forwarded); break;

            // The coordinator writes to the replicas (4.5), or to fallback nodes (4.6).
            case Message.ReplicaPut put: _replicaRole.Handle(put, sender); break;
            case Message.ReplicaPutAcknowledged acknowledged: _coordinator.Writes.Handle(acknowledged, sender); break;
            case Message.ReplicaPutRefused refused: _coordinator.Writes.Handle(refused, sender); break;

            // The coordinator reads from the replicas (4.5), and repairs the stale ones (5).
            case Message.ReplicaGet get: ServeRead(get, sender); break;
            case Message.ReplicaGetAnswered or Message.ReplicaGetMatched or Message.ReplicaGetRefused:
                HandleReadResponse((Message.OfOperation)message, sender);
                break;
            case Message.ReadRepair repair: _replicaRole.Handle(repair, sender); break;
            case Message.ReadRepairAcknowledged acknowledged: _coordinator.Reads.Handle(acknowledged, sender); break;

            // Hinted handoff (4.6) and anti-entropy (4.7) repair replicas in the background.
            case Message.OfHandoff handoff: HandleHandoff(handoff, sender); break;
            case Message.OfAntiEntropy antiEntropy: _antiEntropy.Handle(antiEntropy, sender); break;

            // Nodes share the membership, detect failures (4.8), and move keys after a join or leave (4.9).
            case Message.OfMembership gossip: HandleGossip(gossip, sender); break;
            case Message.Ping ping: _peerProber.Handle(ping, sender); break;
            case Message.Pong: break; // The sender was already marked reachable, so a pong needs no further handling.
            case Message.OfTransfer transfer: _transfers.Handle(transfer, sender); break;

            // Bulk puts and tombstone reaping are not in the paper.
            case Message.BulkPut bulk: _replicaRole.Handle(bulk, sender); break;
            case Message.BulkPutAnswered answered: _coordinator.BulkWrites.Handle(answered, sender); break;
            case Message.OfReaping reaping: _tombstoneReaping.Handle(reaping, sender); break;
            default: throw _scope.CreateUnsupportedInputException(message);
        }
    }

    private void Handle(NodeTimer timer)
    {
        switch (timer)
        {
            // Timers of client requests.
            case NodeTimer.OperationTimeout timeout: _coordinator.Handle(timeout); break;
            case NodeTimer.ForwardTimeout timeout: _router.Forwarder.Handle(timeout); break;
            case NodeTimer.FallbackDue due: _coordinator.Handle(due); break;
            case NodeTimer.StragglersDue due: _coordinator.Reads.Handle(due); break;

            // Timers of the paper's background work.
            case NodeTimer.OfHandoff handoff: _handoff.Handle(handoff); break;
            case NodeTimer.OfAntiEntropy antiEntropy: _antiEntropy.Handle(antiEntropy); break;
            case NodeTimer.OfMembership membership:
                _membership.Handle(membership);
                _startupBuffer.Retry();
                break;
            case NodeTimer.ProbeSuspects probe: _peerProber.Handle(probe); break;
            case NodeTimer.OfTransfer transfer: _transfers.Handle(transfer); break;
            case NodeTimer.FlushDue due: _localReplica.Buffer.Handle(due); break;

            // Hedged reads, tombstone reaping and recovery from a disk rollback are not in the paper.
            case NodeTimer.HedgeDue due: _coordinator.Reads.Handle(due); break;
            case NodeTimer.OfReaping reaping: _tombstoneReaping.Handle(reaping); break;
            case NodeTimer.AbsenceWaitEnded ended: _coordinator.Reads.Handle(ended); break;
            case NodeTimer.AuditDue due: _rollbackAudit.Handle(due); break;

            // A real node slows down the senders of recovery by delaying its responses.
            case NodeTimer.RecoveryResponsesDue: _scope.RecoveryResponder.SendWaiting(); break;
            default: throw _scope.CreateUnsupportedInputException(timer);
        }
    }

    private void Handle(NodeCommand command)
    {
        switch (command)
        {
            case NodeCommand.OfHandoff handoff: _handoff.Handle(handoff); break;
            case NodeCommand.OfAntiEntropy antiEntropy: _antiEntropy.Handle(antiEntropy); break;
            case NodeCommand.OfMembership membership: _membership.Handle(membership); break;
            case NodeCommand.OfTransfer transfer: _transfers.Handle(transfer); break;
            case NodeCommand.OfReaping reaping: _tombstoneReaping.Handle(reaping); break;
            default: throw _scope.CreateUnsupportedInputException(command);
        }
    }

    // After a restart, a peer's reads wait for its gossip, which would reveal that this disk is an old copy.
    private void ServeRead(Message.ReplicaGet get, NodeId sender)
    {
        var isHeld = _startupBuffer.TryHoldRead(get, sender);
        if (!isHeld)
        {
            _replicaRole.Handle(get, sender);
        }
    }

    // The rollback audit reads from the replicas with the same messages as a coordinator.
    private void HandleReadResponse(Message.OfOperation response, NodeId sender)
    {
        var isClientRead = !AuditPage.IsAuditOperation(response.Operation);
        var reads = _coordinator.Reads;
        switch (response)
        {
            case Message.ReplicaGetAnswered answered when isClientRead: reads.Handle(answered, sender); break;
            case Message.ReplicaGetMatched matched when isClientRead: reads.Handle(matched, sender); break;
            case Message.ReplicaGetRefused refused when isClientRead: reads.Handle(refused, sender); break;
            default: _rollbackAudit.Handle(response, sender); break;
        }
    }

    // The sender repeats a hint that is not acknowledged.
    private void HandleHandoff(Message.OfHandoff message, NodeId sender)
    {
        if (_rejoins.MayHoldUnauditedHint(message, sender))
        {
            _membership.GossipOnDemand(sender);
        }
        else
        {
            _handoff.Handle(message, sender);
        }
    }

    private void HandleGossip(Message.OfMembership gossip, NodeId sender)
    {
        if (!_membership.Accepts(gossip))
        {
            return;
        }

        // A stored view would hide the reason for an audit after a restart, so the audit must be on disk first.
        DiskRegistry.Horizon.Merge(gossip.Horizon);
        if (_rejoins.TryStartAuditIfOutdated(gossip.View))
        {
            _membership.Handle(gossip, sender);
            PeerGossip.Record(sender);
            _rejoins.Record(gossip, sender);
            _startupBuffer.IsEnabled |= _rebuild.IsActive && _rejoins.MayCopyFromRemovedNode;
            _startupBuffer.Release(sender, _replicaRole);
        }
    }

    // Data from an old copy of the disk must not reach other nodes (docs/adr/0068).
    private void WithholdUnverifiedData(Outbox outbox, int firstMessage)
    {
        WithheldRowFilter.Apply(_scope.Recovery, outbox, firstMessage);
        _formerMemberFilter.Apply(firstMessage);
        _startupBuffer.HoldOutgoing(firstMessage);
    }

    private void Start(Instant now, Outbox outbox)
    {
        _scope.StartedAt = now;
        var previousIncarnation = _localReplica.Store.Incarnation;
        _localReplica.DotGenerator.StartIncarnation();
        outbox.Trace(new TraceEvent.Started(_localReplica.DotGenerator.Incarnation, _localReplica.Statistics.Keys));
        _membership.OnStarted(previousIncarnation); // The other components need the key placement.
        _startupBuffer.IsEnabled = DiskRegistry.Current is not null && previousIncarnation > 0;
        _rollbackAudit.OnStarted();
        _handoff.OnStarted();
        _transfers.OnStarted();
        _antiEntropy.OnStarted();
        _tombstoneReaping.OnStarted();
        _replicaRole.OnStarted(DiskRegistry.Horizon.Current); // The audit and the rebuild have read their markers.
    }

    public NodeSnapshot Snapshot() => new(
        _scope.Self, _localReplica.DotGenerator.Incarnation, _coordinator.PendingCount + _router.Forwarder.PendingCount,
        [.. _scope.PeerReachability.Suspects], _localReplica.Statistics)
    {
        Placement = _scope.Placement,
        AntiEntropy = _antiEntropy.Snapshot(),
        Handoff = _handoff.Snapshot(),
        Membership = _membership.Snapshot(),
        Transfers = _transfers.Snapshot(),
        Reaping = _tombstoneReaping.UnresponsiveVoters,
        Retention = _tombstoneReaping.GetRetentionStatus(),
        CorruptRows = _localReplica.Store.CorruptRowCount,
        Audit = _rollbackAudit.GetStatus(),
        IsDiskFull = _localReplica.Store.IsFull,
        ReserveLevel = _localReplica.Store.ReserveLevel,
        BufferedRows = _localReplica.Buffer.Count,
        Admission = _scope.Admission?.Snapshot(),
        StartedAt = _scope.Clocks.ToWallTime(_scope.StartedAt),
        Clocks = _scope.UsesSystemClock ? GetClockStatus() : null,
    };

    /// <summary>The node's activity counters. Reuse the same counters after a restart to keep the totals.</summary>
    public NodeCounters Counters
    {
        get => _scope.Counters;
        init => _scope.Counters = value;
    }

    /// <summary>Read-only access to the node's store, for diagnostics only.</summary>
    public DiskReader Disk => new(_localReplica.Store);

    /// <summary>The state shared by the node's components. Exposed for tests.</summary>
    internal NodeScope Scope => _scope;

    internal DiskRegistryTracker DiskRegistry => _membership.DiskRegistry;

    internal PeerGossipTracker PeerGossip { get; }

    internal SetAsideRows SetAsideRows => _rollbackAudit.SetAside;

    internal bool IsRebuilding => _rebuild.RemainingSources.Any();

    internal long RejectedOrphanCount => _transfers.RejectedOrphanCount;

    internal MembershipView View => _membership.View;

    internal ulong MembershipDigest => _membership.View.Digest;

    /// <summary>True while a client is waiting for an operation that this node coordinates.</summary>
    internal bool IsCoordinating => _coordinator.InFlightCount > 0;

    /// <summary>
    /// The state that must be durable before requests are sent. If a batch leaves this state unchanged, the host may
    /// send the batch's requests before committing.
    /// </summary>
    internal CommitFence CommitFence => new(_localReplica.DotGenerator.Incarnation, _scope.RingEpoch);

    /// <summary>
    /// Returns the Merkle tree of the range that contains a position (Dynamo paper, section 4.7). Returns null if this
    /// node has no tree for the position or is still building its trees.
    /// </summary>
    /// <param name="levels">The number of levels to include below the root, or 0 for the root only.</param>
    public MerkleNode? MerkleTree(RingPosition position, int levels) =>
        _antiEntropy.GetTreeSnapshot(position, levels);

    /// <summary>A cheaper alternative to <see cref="Snapshot"/>, which updates every Merkle tree.</summary>
    internal MembershipSnapshot MembershipSnapshot() => _membership.Snapshot();

    bool INodeRoles.HasDataForNextRing => _transfers.HasDataForNextRing;

    bool INodeRoles.HasSentAllRanges => _transfers.HasSentAllRanges;

    bool INodeRoles.HasHandedOffOrphans => _transfers.HasHandedOffOrphans;

    bool INodeRoles.HasConfirmedRing => DiskRegistry.Current is not { ClusterId: 0 } || PeerGossip.HaveAllGossiped;

    TransferPlan? INodeRoles.TransferPlan => _transfers.Plan;

    Instant? INodeRoles.ReapedUntil => ReapWatermark.Combine(_tombstoneReaping.ReapedUntil, DiskRegistry.Current);

    bool INodeRoles.MaySkip(NodeId member) => _membership.Departures.MaySkip(member);

    void INodeRoles.RequestMembership(NodeId peer) => _membership.GossipOnDemand(peer);

    void INodeRoles.OnPeerRecovered(NodeId peer) => _handoff.OnPeerRecovered(peer);

    void INodeRoles.OnPeerRestarted(NodeId peer) => _handoff.OnPeerRestarted(peer);

    void INodeRoles.OnHintStored(Hint hint) => _handoff.OnHintStored(hint);

    void INodeRoles.OnHintReceived(Message.HintDelivery delivery, NodeId holder) =>
        _antiEntropy.OnHintReceived(delivery, holder);

    void INodeRoles.OnRolledBack()
    {
        _scope.Counters.Rollbacks += _scope.Recovery.IsAuditing ? 0 : 1;
        AuditOldData();
    }

    void INodeRoles.OnRollbackAudited() => _transfers.RestartCleanup();

    void INodeRoles.OnPlacementChanged()
    {
        _coordinator.Reads.OnPlacementChanged();
        _coordinator.Writes.OnPlacementChanged();
        _transfers.UpdatePlan();
        _antiEntropy.OnPlacementChanged();
        _rollbackAudit.OnPlacementChanged();
    }

    private void AuditOldData()
    {
        _startupBuffer.DropWaiting();
        _rollbackAudit.Restart();
        _antiEntropy.RestartRebuild();
    }

    private ClockStatus GetClockStatus()
    {
        var peers = _membership.View.Members.Select(member => member.Record)
            .Where(record => record.Id != _scope.Self && record.Phase != MemberPhase.Removed);
        return new ClockStatus(_scope.Clocks.MeasureAll(peers.Select(record => record.Id)), _scope.IsReapingSuspended);
    }
}
