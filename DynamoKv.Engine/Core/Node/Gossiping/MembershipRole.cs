using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Maintains the membership through gossip and runs failure detection (Dynamo paper, section 4.8).</summary>
/// <remarks>A node outage never changes the membership.</remarks>
internal sealed class MembershipRole
{
    public const string MembershipStorageKey = "membership";

    public const string QuorumStorageKey = "quorum";

    private static readonly TimeSpan MinOnDemandGossipInterval = TimeSpan.FromMilliseconds(100);

    private readonly NodeScope _scope;
    private readonly LocalReplica _localReplica;
    private readonly GossipOptions _options;
    private readonly GossipPeerSelector _peerSelector;
    private readonly Dictionary<NodeId, Instant> _lastOnDemandGossipAt = [];
    private readonly RoundTripTimeTracker _roundTripTracker = new();
    private readonly MembershipPlanner _planner;
    private long _heartbeatCounter;
    private bool _hasUnsavedView;
    private bool _hasSharedRollback;

    public MembershipRole(NodeScope scope, LocalReplica local)
    {
        (_scope, _localReplica) = (scope, local);
        _options = scope.Options.Gossip ?? new GossipOptions();
        _peerSelector = new GossipPeerSelector(scope, _options);
        DiskRegistry = new DiskRegistryTracker(scope, local);
        _planner = new MembershipPlanner(scope, local, () => View, MergeView);
    }

    public MembershipView View { get; private set; } = MembershipView.Empty;

    public DiskRegistryTracker DiskRegistry { get; }

    private FailureDetector FailureDetector => _scope.FailureDetector;

    /// <summary>Loads the stored membership, or the founding members if none is stored, and starts gossip.</summary>
    public void OnStarted(long previousIncarnation)
    {
        if (_scope.Options.Gossip is null)
        {
            return;
        }

        View = WithDefaultQuorum(LoadStoredView(), QuorumRecord.Founded(_scope.Options.Quorum));
        _scope.HasRestoredRows = _localReplica.Store.ReadNote(TransferStateStore.RestoredMetadataKey) is not null;
        _planner.OnStarted();
        DiskRegistry.OnStarted(View, previousIncarnation);
        UpdatePlacement(View);
        DiskRegistry.CreateIdentityIfAgreed(View);
        AdvanceHeartbeat();
        _scope.Outbox.Schedule(_peerSelector.GetInitialDelay(), new NodeTimer.GossipDue());
    }

    private MembershipView LoadStoredView()
    {
        var (stored, quorum) = (_localReplica.Store.ReadNote(MembershipStorageKey), _localReplica.Store.ReadNote(QuorumStorageKey));
        var view = stored is not null ? MembershipView.Of(MembershipFormat.Decode(stored))
            : _scope.RingCatalog.Founders is { } founders ? MembershipView.Of(founders.Members.Select(MemberRecord.Founder))
            : MembershipView.Empty;
        return quorum is null ? view : view.With(QuorumFormat.Decode(quorum));
    }

    // A cluster always has quorum settings, even if the gossiping peers did not include them.
    private static MembershipView WithDefaultQuorum(MembershipView view, QuorumRecord defaultQuorum) =>
        view.Members.IsEmpty || view.Numbers is not null ? view : view.With(defaultQuorum);

    /// <summary>Returns false if the message is ignored, because gossip is disabled or it is from another cluster.</summary>
    public bool TryHandle(Message.OfMembership message, NodeId sender)
    {
        var hadIdentity = DiskRegistry.Current is { ClusterId: not 0 };
        if (_scope.Options.Gossip is null || !DiskRegistry.TryMerge(message, sender))
        {
            return false;
        }

        _scope.Clocks.RecordPeerTime(sender, message.SenderWallTime);
        SupersedeEarlierIncarnation(message.View);

        // The founders are fixed once a cluster has an identity. Any other list is only a node's configuration.
        SetView((hadIdentity, message.DiskRegistry is { ClusterId: not 0 }) switch
        {
            (true, false) => View.Merge(message.View.WithFoundersOf(View)),
            (false, true) when DiskRegistry.Current is not null => View.WithFoundersOf(message.View).Merge(message.View),
            _ => View.Merge(message.View),
        });
        DiskRegistry.CreateIdentityIfAgreed(View);
        FailureDetector.RecordDirectContact(sender);
        if (message is Message.Gossip)
        {
            _scope.Outbox.Send(sender, new Message.GossipReply(View) { DiskRegistry = DiskRegistry.Current, Horizon = DiskRegistry.Horizon.Current });
        }
        else
        {
            _roundTripTracker.RecordResponse(sender, _scope.Now);
        }

        // Other disks may be as old as this one. They must learn that before they respond to this node's audit.
        if (_scope.Recovery.IsAuditing && !_hasSharedRollback)
        {
            View.Members.Select(member => member.Record.Id).Where(peer => peer != _scope.Self).ToList().ForEach(SendGossip);
        }

        _hasSharedRollback = _scope.Recovery.IsAuditing;
        return true;
    }

    public void Handle(NodeTimer.OfMembership timer)
    {
        if (_hasUnsavedView)
        {
            Save();
        }

        AdvanceHeartbeat();
        FailureDetector.UpdateAllStatuses();
        CompleteChangeIfReady();
        DiskRegistry.CountGossipRound();
        DiskRegistry.CreateIdentityIfAgreed(View);
        UpdateMemberRecords();
        _scope.Counters.GossipRounds++;
        foreach (var partner in _peerSelector.SelectPeers(View))
        {
            SendGossip(partner);
        }

        _scope.Outbox.Schedule(_options.Every, timer);
    }

    public void Handle(NodeCommand.OfMembership command)
    {
        if (_scope.Options.Gossip is null)
        {
            _scope.Outbox.Answer(new CommandAnswer.Refused(
                command.Number, "The membership cannot change because gossip is disabled in this cluster. Enable gossip first."));
            return;
        }

        _planner.Handle(command);
    }

    public MembershipSnapshot Snapshot() => new(
        [.. View.Members.Select(member => new MemberView(
            member.Record, member.Record.Id == _scope.Self ? PeerStatus.Up : FailureDetector.GetStatus(member.Record.Id),
            FailureDetector.GetPhi(member.Record.Id), FailureDetector.GetLastHeartbeatTime(member.Record.Id),
            member.Pulse.Life, member.Pulse.Heartbeat) { AnswerTime = _roundTripTracker.GetLatest(member.Record.Id) })],
        View.Epoch,
        View.Digest,
        View.IsChanging ? View.NotReady() : [],
        _planner.BuildPlan())
    {
        Numbers = View.Numbers,
    };

    // A node without its disk derives its incarnation from the clock, which may have been ahead at an earlier start.
    // Peers remember that start. Unless this node moves past it, they ignore its heartbeats and it may reuse dots.
    private void SupersedeEarlierIncarnation(MembershipView other)
    {
        var own = new Pulse(_localReplica.DotGenerator.Incarnation, _heartbeatCounter, 0);
        if (_scope.UsesSystemClock && other.Find(_scope.Self) is { } remembered && remembered.Pulse.IsNewerThan(own))
        {
            _localReplica.DotGenerator.StartIncarnationAfter(remembered.Pulse.Life);
            AdvanceHeartbeat();
        }
    }

    // A disk that has no cluster identity and is still marked may hold the founders' list instead of the real ring.
    private void UpdateMemberRecords()
    {
        if (_scope.Environment.AdvertisedAddress is { } address
            && MemberRecordUpdates.Find(View, _scope.Self, address).ToList() is [_, ..] records
            && (DiskRegistry.Current is { ClusterId: not 0 }
                || _localReplica.Store.ReadNote(ReplicaRebuild.MarkerName) is null))
        {
            MergeView(View.With(records));
        }
    }

    /// <summary>Gossips immediately with a peer, subject to a rate limit.</summary>
    public void GossipOnDemand(NodeId peer)
    {
        if (_scope.Options.Gossip is not null
            && (!_lastOnDemandGossipAt.TryGetValue(peer, out var last) || _scope.Now - last >= MinOnDemandGossipInterval))
        {
            _lastOnDemandGossipAt[peer] = _scope.Now;
            SendGossip(peer);
        }
    }

    private void SendGossip(NodeId peer)
    {
        _roundTripTracker.RecordRequest(peer, _scope.Now);
        _scope.Outbox.Send(peer, new Message.Gossip(View) { DiskRegistry = DiskRegistry.Current, Horizon = DiskRegistry.Horizon.Current });
    }

    private void MergeView(MembershipView other) => SetView(View.Merge(other));

    private void SetView(MembershipView view)
    {
        var before = View;
        View = WithDefaultQuorum(view, QuorumRecord.Assumed(_scope.Options.Quorum));
        if (ReferenceEquals(View, before))
        {
            return;
        }

        RecordNewHeartbeats(before);
        if (View.Digest != before.Digest || View.Numbers != before.Numbers)
        {
            ApplyViewChange(before);
        }

        CompleteChangeIfReady();
    }

    // Both member lists are sorted.
    private void RecordNewHeartbeats(MembershipView before)
    {
        var oldIndex = 0;
        foreach (var (record, pulse) in View.Members)
        {
            while (oldIndex < before.Members.Length && before.Members[oldIndex].Record.Id < record.Id)
            {
                oldIndex++;
            }

            var isKnown = oldIndex < before.Members.Length && before.Members[oldIndex].Record.Id == record.Id;
            var known = isKnown ? before.Members[oldIndex++].Pulse : default;
            if (pulse.IsNewerThan(known) && record.Id != _scope.Self)
            {
                FailureDetector.RecordHeartbeat(record.Id);
            }
        }
    }

    private void ApplyViewChange(MembershipView before)
    {
        Save();
        foreach (var (record, _) in View.Members)
        {
            if (before.Find(record.Id) is not { } known || known.Record.Step != record.Step)
            {
                _scope.Outbox.Trace(new TraceEvent.MemberChanged(record.Id, record.Phase, record.Generation));
            }
        }

        if (View.Numbers is { Step: > 0 } quorum && quorum != before.Numbers)
        {
            _scope.Outbox.Trace(new TraceEvent.QuorumChanged(quorum.Current, quorum.Next));
        }

        if (!MemberRecordUpdates.HaveSameRing(before, View))
        {
            UpdatePlacement(View);
        }

        AdvanceHeartbeat();
    }

    private void Save()
    {
        try
        {
            _localReplica.Store.WriteNote(MembershipStorageKey, MembershipFormat.Encode(View));
            if (View.Numbers is { } quorum)
            {
                _localReplica.Store.WriteNote(QuorumStorageKey, QuorumFormat.Encode(quorum));
            }

            _hasUnsavedView = false;
        }
        catch (StoreFullException)
        {
            _hasUnsavedView = true; // The next gossip round retries the save.
        }
    }

    private void UpdatePlacement(MembershipView view)
    {
        if (view.Place(_scope.RingCatalog, _scope.Options.Quorum) is not { } placement)
        {
            return;
        }

        if (_scope.Placement is { } before && before.Epoch != 0 && before.Epoch != placement.Epoch)
        {
            _scope.Outbox.Trace(new TraceEvent.PlacementChanged(
                placement.Epoch,
                [.. placement.Current.Members.Select(member => member.Id)],
                [.. placement.Next?.Members.Select(member => member.Id) ?? []]));
        }

        _scope.UpdatePlacement(placement);
    }

    private void AdvanceHeartbeat()
    {
        // Do not report readiness until the membership has been saved to disk.
        var isReady = !_hasUnsavedView && _scope.Roles.HasReceivedAllRanges;
        View = View.With(_scope.Self, new Pulse(_localReplica.DotGenerator.Incarnation, ++_heartbeatCounter, isReady ? View.Digest : 0)
        {
            KnowsNumbers = true,
            HasRestoredRows = _scope.HasRestoredRows,
        });
    }

    // The first node to see that all remaining members are ready completes the change. Every other node reaches the
    // same result.
    private void CompleteChangeIfReady()
    {
        if (!View.IsChanging)
        {
            return;
        }

        if (View.Find(_scope.Self) is { } self && self.Pulse.ReadyFor != View.Digest)
        {
            AdvanceHeartbeat();
        }

        if (View.NotReady().IsEmpty)
        {
            var before = View;
            View = View.Completed();
            ApplyViewChange(before);
            _scope.Outbox.Trace(new TraceEvent.ChangeCompleted(View.Epoch));
        }
    }
}
