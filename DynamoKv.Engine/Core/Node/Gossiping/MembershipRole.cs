using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.MembershipChanges;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Spreads the cluster's membership through gossip (Dynamo paper, section 4.8).</summary>
/// <remarks>
/// <para>
/// In each round, a node sends its view of the membership to a random peer. The peer merges that view with its own and
/// returns the result. In some rounds, <see cref="GossipPeerSelector"/> picks a seed node, which all nodes know, so
/// that separate rings find each other. Each node stores its view on disk, and computes the ring from it.
/// </para>
/// <para>
/// A view also carries each member's latest <see cref="MemberHeartbeat"/>, and each round runs the failure
/// detector. Only an operator adds or removes a member, so an outage never changes the ring.
/// </para>
/// </remarks>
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
    private readonly MembershipPlanner _planner;
    private long _heartbeatCounter;
    private bool _hasUnsavedView;
    private bool _hasSharedRollback;

    public MembershipRole(NodeScope scope, LocalReplica local, IHintPolicy hintPolicy)
    {
        (_scope, _localReplica) = (scope, local);
        _options = scope.Options.Gossip ?? new GossipOptions();
        _peerSelector = new GossipPeerSelector(scope, _options);
        DiskRegistry = new DiskRegistryTracker(scope, local);
        Departures = new DepartureGate(scope, local.Store, hintPolicy);
        _planner = new MembershipPlanner(scope, local, Departures, () => View, MergeView);
    }

    public MembershipView View { get; private set; } = MembershipView.Empty;

    public DiskRegistryTracker DiskRegistry { get; }

    public DepartureGate Departures { get; }

    private FailureDetector FailureDetector => _scope.FailureDetector;

    private bool HasClusterIdentity => DiskRegistry.Current is { ClusterId: not 0 };

    /// <summary>Runs one gossip round.</summary>
    public void Handle(NodeTimer.OfMembership timer)
    {
        RefreshOwnView();
        _scope.Counters.GossipRounds++;
        foreach (var peer in _peerSelector.SelectPeers(View))
        {
            SendGossip(peer);
        }

        _scope.Outbox.Schedule(_options.Every, timer);
    }

    private void SendGossip(NodeId peer)
    {
        _scope.RoundTrips.RecordRequest(peer, _scope.Now);
        _scope.Outbox.Send(peer, WithStoredFacts(new Message.Gossip(View)));
    }

    /// <summary>Returns false if gossip is disabled, or if a message is from another cluster.</summary>
    public bool Accepts(Message.OfMembership message) =>
        _scope.Options.Gossip is not null && !DiskRegistry.IsFromOtherCluster(message);

    /// <summary>Merges a peer's view. If the peer started the round, it gets the merged view in return.</summary>
    public void Handle(Message.OfMembership message, NodeId sender)
    {
        Merge(message, sender);
        FailureDetector.RecordDirectContact(sender);
        if (message is Message.Gossip)
        {
            _scope.Outbox.Send(sender, WithStoredFacts(new Message.GossipReply(View)));
        }
        else
        {
            _scope.RoundTrips.RecordResponse(sender, _scope.Now);
        }

        AnnounceRollbackOnce();
    }

    private void Merge(Message.OfMembership message, NodeId sender)
    {
        var hadIdentity = HasClusterIdentity;
        DiskRegistry.Merge(message, sender);
        _scope.Clocks.RecordPeerTime(sender, message.SenderWallTime);
        SupersedeEarlierIncarnation(message.View);
        var (own, theirs) = AgreeOnFounders(message, hadIdentity);
        var merged = own.Merge(theirs);
        Departures.Merge(message.GivenUp, merged);
        SetView(merged);
        DiskRegistry.CreateIdentityIfAgreed(View);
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
            var known = isKnown ? before.Members[oldIndex].Pulse : default;
            if (pulse.IsNewerThan(known) && record.Id != _scope.Self)
            {
                FailureDetector.RecordHeartbeat(record.Id);
                if (known.Life != 0 && pulse.Life != known.Life)
                {
                    _scope.Roles.OnPeerRestarted(record.Id);
                }
            }
        }
    }

    private void ApplyViewChange(MembershipView before)
    {
        Save();
        Departures.Merge(reported: null, View);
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
            _localReplica.Store.WriteMetadata(MembershipStorageKey, MembershipFormat.Encode(View));
            if (View.Numbers is { } quorum)
            {
                _localReplica.Store.WriteMetadata(QuorumStorageKey, QuorumFormat.Encode(quorum));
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

        var isFirstPlacement = _scope.RingEpoch == 0;
        if (!isFirstPlacement && placement.Epoch != _scope.RingEpoch)
        {
            _scope.Outbox.Trace(new TraceEvent.PlacementChanged(
                placement.Epoch,
                [.. placement.Current.Members.Select(member => member.Id)],
                [.. placement.Next?.Members.Select(member => member.Id) ?? []]));
        }

        _scope.UpdatePlacement(placement);
    }

    private void RefreshOwnView()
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
    }

    private void AdvanceHeartbeat()
    {
        var readyFor = IsReadyForChange() ? View.Digest : 0;
        _heartbeatCounter++;
        var incarnation = _localReplica.DotGenerator.Incarnation;
        View = View.With(_scope.Self, new MemberHeartbeat(incarnation, _heartbeatCounter, readyFor)
        {
            HasRestoredRows = _scope.HasRestoredRows,
        });
    }

    // A member that stays does not report readiness until it has saved the membership to disk.
    private bool IsReadyForChange() => Departures.AwaitsThisNode
        ? Departures.HasHandedOffHints() && _scope.Roles.HasSentAllRanges && _scope.Roles.HasHandedOffOrphans
        : !_hasUnsavedView && _scope.Roles.HasDataForNextRing;

    /// <summary>Handles an operator's command, such as a join or a leave (section 4.8.1).</summary>
    public void Handle(NodeCommand.OfMembership command)
    {
        if (_scope.Options.Gossip is null)
        {
            _scope.Outbox.Answer(new CommandAnswer.Refused(
                command.Number,
                "The membership cannot change because gossip is disabled in this cluster. Enable gossip first."));
            return;
        }

        _planner.Handle(command);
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

        if (Departures.CanComplete(View))
        {
            var before = View;
            View = View.Completed();
            ApplyViewChange(before);
            _scope.Outbox.Trace(new TraceEvent.ChangeCompleted(View.Epoch));
        }
    }

    /// <summary>Loads the stored membership, or the founding members if none is stored, and starts gossip.</summary>
    public void OnStarted(long previousIncarnation)
    {
        if (_scope.Options.Gossip is null)
        {
            return;
        }

        View = WithDefaultQuorum(LoadStoredView(), QuorumRecord.Founded(_scope.Options.Quorum));
        _scope.HasRestoredRows = _localReplica.Store.ReadMetadata(TransferStateStore.RestoredMetadataKey) is not null;
        _planner.OnStarted();
        Departures.OnStarted(View);
        DiskRegistry.OnStarted(View, previousIncarnation);
        UpdatePlacement(View);
        DiskRegistry.CreateIdentityIfAgreed(View);
        AdvanceHeartbeat();
        _scope.Outbox.Schedule(_peerSelector.GetInitialDelay(), new NodeTimer.GossipDue());
    }

    private MembershipView LoadStoredView()
    {
        var members = _localReplica.Store.ReadMetadata(MembershipStorageKey);
        var quorum = _localReplica.Store.ReadMetadata(QuorumStorageKey);
        var view = members is null ? CreateFoundersView() : MembershipView.Of(MembershipFormat.Decode(members));
        return quorum is null ? view : view.With(QuorumFormat.Decode(quorum));
    }

    private MembershipView CreateFoundersView() => _scope.RingCatalog.Founders is { } founders
        ? MembershipView.Of(founders.Members.Select(MemberRecord.Founder))
        : MembershipView.Empty;

    // A cluster always has quorum settings, even if the gossiping peers did not include them.
    private static MembershipView WithDefaultQuorum(MembershipView view, QuorumRecord defaultQuorum) =>
        view.Members.IsEmpty || view.Numbers is not null ? view : view.With(defaultQuorum);

    /// <summary>Gossips immediately with a peer, subject to a rate limit.</summary>
    public void GossipOnDemand(NodeId peer)
    {
        var isTooSoon =
            _lastOnDemandGossipAt.TryGetValue(peer, out var last) && _scope.Now - last < MinOnDemandGossipInterval;
        if (_scope.Options.Gossip is not null && !isTooSoon)
        {
            _lastOnDemandGossipAt[peer] = _scope.Now;
            SendGossip(peer);
        }
    }

    // The registry lets the receiver recognize another cluster, or an old copy of its own disk (docs/adr/0068).
    private Message.OfMembership WithStoredFacts(Message.OfMembership message) => message with
    {
        DiskRegistry = DiskRegistry.Current,
        Horizon = DiskRegistry.Horizon.Current,
        GivenUp = Departures.GivenUp.Members.IsEmpty ? null : Departures.GivenUp,
    };

    // The founders are fixed once a cluster has an identity. Any other list is only a node's configuration.
    private (MembershipView Own, MembershipView Theirs) AgreeOnFounders(Message.OfMembership message, bool hadIdentity)
    {
        var peerHasIdentity = message.DiskRegistry is { ClusterId: not 0 };
        return (hadIdentity, peerHasIdentity) switch
        {
            (true, false) => (View, message.View.WithFoundersOf(View)),
            (false, true) when DiskRegistry.Current is not null => (View.WithFoundersOf(message.View), message.View),
            _ => (View, message.View),
        };
    }

    // Other disks may be as old as this one. They must learn that before they respond to this node's audit.
    private void AnnounceRollbackOnce()
    {
        if (_scope.Recovery.IsAuditing && !_hasSharedRollback)
        {
            foreach (var peer in View.Members.Select(member => member.Record.Id).Where(id => id != _scope.Self))
            {
                SendGossip(peer);
            }
        }

        _hasSharedRollback = _scope.Recovery.IsAuditing;
    }

    // A node without its disk derives its incarnation from the clock, which may have been ahead at an earlier start.
    // Peers remember that start. Unless this node moves past it, they ignore its heartbeats and it may reuse dots.
    private void SupersedeEarlierIncarnation(MembershipView other)
    {
        if (!_scope.UsesSystemClock)
        {
            return;
        }

        var own = new MemberHeartbeat(_localReplica.DotGenerator.Incarnation, _heartbeatCounter, 0);
        if (other.Find(_scope.Self) is { } remembered && remembered.Pulse.IsNewerThan(own))
        {
            _localReplica.DotGenerator.StartIncarnationAfter(remembered.Pulse.Life);
            AdvanceHeartbeat();
        }
    }

    private void UpdateMemberRecords()
    {
        if (_scope.Environment.AdvertisedAddress is not { } address)
        {
            return;
        }

        var records = MemberRecordUpdates.Find(View, _scope.Self, address).ToList();
        if (records.Count > 0 && KnowsActualRing())
        {
            MergeView(View.With(records));
        }
    }

    // A new disk that has no cluster identity may hold only the configured list of founders.
    private bool KnowsActualRing() =>
        HasClusterIdentity || _localReplica.Store.ReadMetadata(ReplicaRebuild.MarkerName) is null;

    public MembershipSnapshot Snapshot() => new(
        [.. View.Members.Select(member => DescribeMember(member.Record, member.Pulse))],
        View.Epoch,
        View.Digest,
        View.IsChanging ? Departures.GetAwaitedMembers(View) : [],
        _planner.BuildPlan())
    {
        Numbers = View.Numbers,
        Wait = Departures.GetWait(View),
    };

    private MemberView DescribeMember(MemberRecord record, MemberHeartbeat pulse)
    {
        var status = record.Id == _scope.Self ? PeerStatus.Up : FailureDetector.GetStatus(record.Id);
        var lastHeartbeat = FailureDetector.GetLastHeartbeatTime(record.Id);
        return new(record, status, FailureDetector.GetPhi(record.Id), lastHeartbeat, pulse.Life, pulse.Heartbeat)
        {
            AnswerTime = _scope.RoundTrips.GetLatest(record.Id),
        };
    }
}
