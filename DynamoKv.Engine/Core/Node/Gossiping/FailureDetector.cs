namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>
/// What this node thinks of its peers, by the arrivals of their heartbeats and by the answers that they missed. Local:
/// it is told to nobody (Dynamo 4.8.3).
/// </summary>
internal sealed class FailureDetector(NodeScope scope, GossipOptions options)
{
    private const double SuspectShare = 0.5;
    private const int RoundsToListen = 10;

    private readonly Dictionary<NodeId, Watched> _peers = []; // asked several times for each operation
    private readonly List<NodeId> _inOrder = [];

    /// <summary>A peer that counted as down was heard again; null: nobody waits for it.</summary>
    public Action<NodeId>? Returned { get; set; }

    /// <summary>A fresh heartbeat of a peer has come, by whatever way.</summary>
    public void Heard(NodeId peer)
    {
        if (!_peers.TryGetValue(peer, out var watched))
        {
            _peers.Add(peer, watched = new Watched(new PhiAccrual(options.Every * 2, options.Every)));
            _inOrder.Insert(~_inOrder.BinarySearch(peer), peer);
        }
        else
        {
            watched.IsHearsay = false;
            if (IsDown(watched))
            {
                // Not only who is known as down: a node that stood still itself hears its peers before it looks at them.
                watched.Detector.Restart();
            }
        }

        watched.Detector.Heard(scope.Now);
        Compare(peer, watched);
    }

    /// <summary>A peer has spoken itself.</summary>
    public void Met(NodeId peer) => _peers.GetValueOrDefault(peer)?.IsHearsay = false;

    /// <summary>Looks at everybody: a silence makes no noise of its own.</summary>
    public void Look()
    {
        foreach (var peer in _inOrder)
        {
            Compare(peer, _peers[peer]);
        }
    }

    public PeerStatus StatusOf(NodeId peer) =>
        _peers.TryGetValue(peer, out var watched) ? StatusOf(peer, watched)
        : scope.Peers.IsSuspect(peer) ? PeerStatus.Suspect
        : PeerStatus.Unknown;

    public bool IsDown(NodeId peer) => _peers.TryGetValue(peer, out var watched) && IsDown(watched);

    /// <summary>
    /// Whether a peer was not heard for ten rounds, if ever: whoever just came may not count as down by then, because
    /// nobody knows yet how regular it is.
    /// </summary>
    public bool IsSilent(NodeId peer)
    {
        var since = _peers.TryGetValue(peer, out var watched) ? watched.Detector.LastHeard!.Value : scope.LifeBegan;
        return peer != scope.Self && scope.Now - since >= options.Every * RoundsToListen;
    }

    public bool WasHeard(NodeId peer) => _peers.ContainsKey(peer);

    public double PhiOf(NodeId peer) => _peers.TryGetValue(peer, out var watched) ? watched.Detector.Phi(scope.Now) : 0;

    /// <summary>When a peer was last known to be alive; null: never, for hearsay is of unknown age.</summary>
    public Instant? LastHeardOf(NodeId peer) => _peers.GetValueOrDefault(peer) is { IsHearsay: false } watched ? watched.Detector.LastHeard : null;

    private void Compare(NodeId peer, Watched watched)
    {
        var status = StatusOf(peer, watched);
        var before = watched.Known;
        if (status == before)
        {
            return;
        }

        watched.Known = status;
        var silence = scope.Now - watched.Detector.LastHeard!.Value;
        scope.Outbox.Trace(new TraceEvent.PeerStatusChanged(peer, status, watched.Detector.Phi(scope.Now), silence));
        if (before == PeerStatus.Down)
        {
            Returned?.Invoke(peer);
        }
    }

    private PeerStatus StatusOf(NodeId peer, Watched watched) =>
        IsDown(watched) ? PeerStatus.Down
        : IsSilentFor(watched, SuspectShare) || scope.Peers.IsSuspect(peer) ? PeerStatus.Suspect
        : PeerStatus.Up;

    private bool IsDown(Watched watched) => IsSilentFor(watched, 1);

    private bool IsSilentFor(Watched watched, double share) => options.DownAfter is { } limit
        ? scope.Now - watched.Detector.LastHeard!.Value >= limit * share
        : watched.Detector.Phi(scope.Now) >= options.PhiThreshold * share;

    private sealed class Watched(PhiAccrual detector)
    {
        public PhiAccrual Detector { get; } = detector;

        public PeerStatus Known { get; set; }

        /// <summary>Only one heartbeat has come, and by way of others: it may be the last of a peer that is long dead.</summary>
        public bool IsHearsay { get; set; } = true;
    }
}
