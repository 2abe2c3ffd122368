using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Tracks and paces the exchanges that fetch the writes that a node missed while it was stopped.</summary>
/// <remarks>
/// One completed exchange per peer is enough. The trees need not be equal afterward, so new writes cannot prevent the
/// end. A pass tries each remaining peer once, and passes back off to leave time for the routine exchanges.
/// </remarks>
/// <param name="isNewDisk">True if no node has run on this disk before.</param>
internal sealed class StartupCatchUp(NodeScope scope, MerkleForestManager trees, bool isNewDisk)
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(10);

    private readonly SortedSet<NodeId> _remainingPeers = [];
    private readonly HashSet<NodeId> _triedInPass = [];
    private TimeSpan _backoff;
    private Instant? _nextPassAt;
    private bool _isUnfinished;
    private bool _isCheckScheduled;

    /// <inheritdoc cref="Exchanges.AntiEntropySnapshot.CatchingUpWith"/>
    public ImmutableArray<NodeId>? RemainingPeers => IsEnabled ? _remainingPeers.ToImmutableArray() : null;

    public bool IsUnfinished => _remainingPeers.Count > 0;

    private bool IsEnabled => scope.Environment.Profile.Has(ProtocolFeatures.StartupAntiEntropy);

    public void OnStarted()
    {
        var isLeftToRebuild = isNewDisk && scope.RebuildsReplicas;
        _isUnfinished = IsEnabled && !isLeftToRebuild;
        RestartIfUnfinished();

        // The peers learn of the restart at once, so that their hints arrive before an exchange copies the same rows.
        foreach (var peer in _remainingPeers)
        {
            scope.Roles.RequestMembership(peer);
        }
    }

    /// <summary>Forgets the completed exchanges, because the node's ranges or its stored rows have changed.</summary>
    public void RestartIfUnfinished()
    {
        _remainingPeers.Clear();
        _triedInPass.Clear();
        (_backoff, _nextPassAt) = (CheckInterval, null);

        // A joining node waits for its transfers first, which bring it all its ranges.
        if (_isUnfinished && scope.Placement?.Current is { } ring && ring.HasMember(scope.Self))
        {
            _remainingPeers.UnionWith(trees.Peers.Where(ring.HasMember));
            _isUnfinished = _remainingPeers.Count > 0;
            ScheduleCheck();
        }
    }

    /// <summary>Records that this node has all the data that a peer held when their exchange started.</summary>
    public void MarkSynchronized(NodeId peer)
    {
        if (_remainingPeers.Remove(peer))
        {
            _isUnfinished = _remainingPeers.Count > 0;
        }
    }

    public void OnCheckDue()
    {
        _isCheckScheduled = false;
        ScheduleCheck();
    }

    /// <summary>Returns the peer with which to start an exchange now, or null if there is none.</summary>
    public NodeId? TakeNextPeer()
    {
        if (_remainingPeers.Count == 0 || scope.Now < _nextPassAt)
        {
            return null;
        }

        // Start after this node in ID order, so that nodes that restart together pick different peers.
        if (_remainingPeers.Where(CanTry).OrderBy(peer => peer < scope.Self).ToList() is not [var next, ..])
        {
            EndPass();
            return null;
        }

        if (!scope.TryAdmitBackgroundWork(BackgroundWorkKind.AntiEntropy))
        {
            return null;
        }

        _triedInPass.Add(next);
        return next;
    }

    // A wrong presumption only postpones the peer, which the catch-up still waits for.
    private bool CanTry(NodeId peer) => !_triedInPass.Contains(peer)
        && scope.IsReachable(peer) && !scope.IsPeerDisconnecting(peer) && !scope.IsPresumedLost(peer);

    private void EndPass()
    {
        if (_triedInPass.Overlaps(_remainingPeers))
        {
            _nextPassAt = scope.Now + _backoff;
            _backoff = _backoff * 2 < MaxBackoff ? _backoff * 2 : MaxBackoff;
        }

        _triedInPass.Clear();
    }

    private void ScheduleCheck()
    {
        if (_remainingPeers.Count > 0 && !_isCheckScheduled)
        {
            _isCheckScheduled = true;
            scope.Outbox.Schedule(CheckInterval, new NodeTimer.CatchUpDue());
        }
    }
}
