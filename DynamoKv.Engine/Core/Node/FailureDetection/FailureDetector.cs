namespace DynamoKv.Engine.Node.FailureDetection;

/// <summary>Determines each peer's status from heartbeats and missed responses (Dynamo paper, section 4.8.3).</summary>
/// <remarks>The status is local and is never gossiped.</remarks>
internal sealed class FailureDetector(NodeScope scope, GossipOptions options)
{
    internal const double SuspectThresholdRatio = 0.5;
    internal const int RoundsUntilPresumedLost = 10;

    // A dictionary is used because every operation makes several lookups.
    private readonly Dictionary<NodeId, PeerState> _statesByPeer = [];
    private readonly List<NodeId> _sortedPeerIds = [];

    /// <summary>Records a new heartbeat from a peer, whether received directly or relayed.</summary>
    public void RecordHeartbeat(NodeId peer)
    {
        if (!_statesByPeer.TryGetValue(peer, out var state))
        {
            _statesByPeer.Add(peer, state = new PeerState(new PhiAccrual(options.Every * 2, options.Every)));
            _sortedPeerIds.Insert(~_sortedPeerIds.BinarySearch(peer), peer);
        }
        else
        {
            state.IsUnconfirmed = false;
            if (IsDown(state))
            {
                // The peer may not be marked down yet, because a node that resumes from a pause receives heartbeats
                // before it updates peer statuses.
                state.Detector.Restart();
            }
        }

        state.Detector.Heard(scope.Now);
        UpdateStatus(peer, state);
    }

    public void RecordDirectContact(NodeId peer) => _statesByPeer.GetValueOrDefault(peer)?.IsUnconfirmed = false;

    /// <summary>Reevaluates every peer's status. Polling is needed because missed heartbeats raise no event.</summary>
    public void UpdateAllStatuses()
    {
        foreach (var peer in _sortedPeerIds)
        {
            UpdateStatus(peer, _statesByPeer[peer]);
        }
    }

    public PeerStatus GetStatus(NodeId peer) =>
        _statesByPeer.TryGetValue(peer, out var state) ? GetStatus(peer, state)
        : scope.PeerReachability.IsSuspect(peer) ? PeerStatus.Suspect
        : PeerStatus.Unknown;

    public bool IsDown(NodeId peer) => _statesByPeer.TryGetValue(peer, out var state) && IsDown(state);

    /// <summary>
    /// Returns true if a peer has sent no heartbeat for ten gossip rounds. This also detects new peers that have too
    /// few heartbeats to be marked down.
    /// </summary>
    public bool IsPresumedLost(NodeId peer)
    {
        var since = _statesByPeer.TryGetValue(peer, out var state) ? state.Detector.LastHeard!.Value : scope.StartedAt;
        return (peer != scope.Self && scope.Now - since >= options.Every * RoundsUntilPresumedLost)
            || scope.Environment.IsWronglyPresumedLost?.Invoke(peer) == true;
    }

    public bool HasReceivedHeartbeat(NodeId peer) => _statesByPeer.ContainsKey(peer);

    public double GetPhi(NodeId peer) => _statesByPeer.TryGetValue(peer, out var state) ? state.Detector.Phi(scope.Now) : 0;

    /// <summary>
    /// Returns the wall time at which a peer was last known to be alive, or null if its only heartbeat was relayed or
    /// none has arrived.
    /// </summary>
    public Instant? GetLastHeartbeatTime(NodeId peer) =>
        _statesByPeer.GetValueOrDefault(peer) is { IsUnconfirmed: false, Detector.LastHeard: { } heard }
            ? scope.Clocks.ToWallTime(heard)
            : null;

    private void UpdateStatus(NodeId peer, PeerState state)
    {
        var status = GetStatus(peer, state);
        var before = state.LastStatus;
        if (status == before)
        {
            return;
        }

        state.LastStatus = status;
        var silence = scope.Now - state.Detector.LastHeard!.Value;
        scope.Outbox.Trace(new TraceEvent.PeerStatusChanged(peer, status, state.Detector.Phi(scope.Now), silence));
        if (before == PeerStatus.Down)
        {
            scope.Roles.OnPeerRecovered(peer);
        }
    }

    private PeerStatus GetStatus(NodeId peer, PeerState state) =>
        IsDown(state) ? PeerStatus.Down
        : ExceedsSilenceThreshold(state, SuspectThresholdRatio) || scope.PeerReachability.IsSuspect(peer) ? PeerStatus.Suspect
        : PeerStatus.Up;

    private bool IsDown(PeerState state) => ExceedsSilenceThreshold(state, 1);

    private bool ExceedsSilenceThreshold(PeerState state, double ratio) => options.DownAfter is { } limit
        ? scope.Now - state.Detector.LastHeard!.Value >= limit * ratio
        : state.Detector.Phi(scope.Now) >= options.PhiThreshold * ratio;

    private sealed class PeerState(PhiAccrual detector)
    {
        public PhiAccrual Detector { get; } = detector;

        public PeerStatus LastStatus { get; set; }

        /// <summary>True if the peer's only heartbeat was relayed and may be long out of date.</summary>
        public bool IsUnconfirmed { get; set; } = true;
    }
}
