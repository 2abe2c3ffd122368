using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Builds a node's in-memory Merkle trees, keeps them current, and scrubs rows for damage.</summary>
/// <remarks>
/// The trees are rebuilt incrementally after each start. A row written during the build is added immediately, and the
/// scan later finds the same digest, so the row counts once.
/// </remarks>
internal sealed class MerkleForestManager(NodeScope scope, LocalReplica local, AntiEntropyOptions options)
{
    private readonly Dictionary<NodeId, MerkleView> _viewsByPeer = [];
    private SharedRanges _sharedRanges = SharedRanges.None;
    private Key? _buildCursor;
    private Key? _scrubCursor;
    private long _buildNumber;
    private bool _hasFinishedBuild;

    public MerkleForest Forest => local.Digests.Forest;

    /// <summary>True once all rows have been added to the trees.</summary>
    public bool IsReady => local.Digests.IsReady;

    public long RowsRead { get; private set; }

    /// <summary>The peers that share ranges with this node, sorted by ID.</summary>
    public IReadOnlyCollection<NodeId> Peers => _sharedRanges.IndexesByPeer.Keys;

    /// <summary>Returns a view of the trees shared with a peer, or null if no ranges are shared.</summary>
    public MerkleView? GetView(NodeId peer)
    {
        if (!_viewsByPeer.TryGetValue(peer, out var view) && _sharedRanges.IndexesByPeer.TryGetValue(peer, out var ranges))
        {
            _viewsByPeer.Add(peer, view = new MerkleView(Forest, ranges));
        }

        return view;
    }

    /// <summary>Returns a peer's share, by size, of the ranges that none of the covered peers replicates.</summary>
    public double GetShareOfUncovered(NodeId peer, IEnumerable<NodeId> coveredPeers)
    {
        var (ranges, indexesByPeer) = _sharedRanges;
        var covered = coveredPeers.SelectMany(one => indexesByPeer[one]);
        var uncovered = Enumerable.Range(0, ranges.Length).Except(covered).ToList();
        var shared = uncovered.Intersect(indexesByPeer.GetValueOrDefault(peer, [])).Sum(index => ranges[index].Length);
        return shared == 0 ? 0 : (double)shared / uncovered.Sum(index => ranges[index].Length);
    }

    public void OnStarted()
    {
        scope.Outbox.Schedule(options.ScrubEvery, new NodeTimer.ScrubRows());
        OnPlacementChanged();
    }

    /// <summary>Rebuilds the trees if this node's ranges changed or a build was in progress.</summary>
    public void OnPlacementChanged()
    {
        var before = _sharedRanges.LocalRanges;
        _sharedRanges = scope.Placement is { } placement
            ? SharedRanges.FromPlacement(placement, scope.Self)
            : SharedRanges.None;
        _viewsByPeer.Clear();
        if (!IsReady || !before.AsSpan().SequenceEqual(_sharedRanges.LocalRanges.AsSpan()))
        {
            StartBuild();
        }
    }

    public void Handle(NodeTimer.BuildTrees timer)
    {
        if (timer.Build == _buildNumber && !IsReady)
        {
            BuildNextPage();
        }
    }

    /// <summary>Reads the next page of rows to detect damage.</summary>
    public void Handle(NodeTimer.ScrubRows timer)
    {
        var page = local.Scan(_scrubCursor, scope.ScanThrottle.GetRoutineLimits(options.BuildRows));
        _scrubCursor = page.ResumeAfter;
        ReportDamagedRows();
        scope.Outbox.Schedule(page.IsLast ? options.ScrubEvery : options.BuildEvery + scope.ScanThrottle.GetPauseAfter(page.Bytes), timer);
    }

    private void StartBuild()
    {
        local.Digests.Forest = new MerkleForest(_sharedRanges.LocalRanges, options.Leaves);
        (local.Digests.IsReady, RowsRead, _buildCursor) = (false, 0, null);
        _buildNumber++;
        if (_sharedRanges.LocalRanges.IsEmpty)
        {
            local.Digests.IsReady = true; // This node replicates no ranges.
            return;
        }

        scope.Outbox.Trace(new TraceEvent.TreesBuilding(_sharedRanges.LocalRanges.Length));
        BuildNextPage();
    }

    private void BuildNextPage()
    {
        var page = local.Scan(_buildCursor, scope.ScanThrottle.GetPageLimits(options.BuildRows));
        foreach (var (key, versions) in page.Rows)
        {
            Forest.Set(RingPosition.OfKey(key), key, versions.Digest);
        }

        RowsRead += page.Rows.Count;
        ReportDamagedRows();
        if (page.IsLast)
        {
            (local.Digests.IsReady, _hasFinishedBuild) = (true, true);
            scope.Outbox.Trace(new TraceEvent.TreesReady(_sharedRanges.LocalRanges.Length, Forest.KeyCount, RowsRead));
            return;
        }

        _buildCursor = page.ResumeAfter;
        var pause = scope.RecoveryPolicy.GetBuildPause(isFirstBuild: !_hasFinishedBuild, options);
        scope.Outbox.Schedule(pause, new NodeTimer.BuildTrees(_buildNumber));
    }

    // Scans skip damaged rows, so read each one directly to report the damage and remove the row from its tree.
    private void ReportDamagedRows()
    {
        foreach (var key in local.Store.DamagedKeys)
        {
            _ = local.Read(key);
        }
    }
}
