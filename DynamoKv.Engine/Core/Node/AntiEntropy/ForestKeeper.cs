namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>
/// The trees live in memory and are built anew in each life, some rows a step. A row that is written meanwhile goes
/// into its tree at once; when the scan comes to it, it finds the same digest there, so that it counts once.
/// </summary>
internal sealed class ForestKeeper(NodeScope scope, LocalReplica local, AntiEntropyOptions options)
{
    private readonly Dictionary<NodeId, MerkleView> _views = []; // made when asked for
    private SharedRanges _shared = SharedRanges.None;
    private Key? _buildAfter;
    private Key? _scrubAfter;
    private long _build;

    public MerkleForest Forest { get; private set; } = new([], 1);

    /// <summary>Whether all rows are in the trees.</summary>
    public bool IsReady { get; private set; }

    /// <summary>Rows read since the building began.</summary>
    public long RowsRead { get; private set; }

    /// <summary>The peers that share ranges with this node, sorted.</summary>
    public IReadOnlyCollection<NodeId> Peers => _shared.ByPeer.Keys;

    /// <summary>What is shared with a peer; null: nothing.</summary>
    public MerkleView? ViewOf(NodeId peer)
    {
        if (!_views.TryGetValue(peer, out var view) && _shared.ByPeer.TryGetValue(peer, out var ranges))
        {
            _views.Add(peer, view = new MerkleView(Forest, ranges));
        }

        return view;
    }

    public void OnStarted()
    {
        local.Changed += Take;
        local.Expected += (keys, positions) => Forest.Expect(keys, positions);
        local.DigestOf = key => IsReady ? Forest.DigestOf(scope.PositionOf(key), key) : null;
        local.FoundDamaged += key => Forest.Set(scope.PositionOf(key), key, 0);
        scope.Outbox.Schedule(options.ScrubEvery, new NodeTimer.ScrubRows());
        OnPlacementChanged();
    }

    /// <summary>Other ranges need other trees; the same ranges keep theirs, whoever else has them.</summary>
    public void OnPlacementChanged()
    {
        var before = _shared.Own;
        _shared = scope.Placement is { } placement
            ? SharedRanges.Of(placement, scope.Self)
            : SharedRanges.None;
        _views.Clear();
        if (!IsReady || !before.AsSpan().SequenceEqual(_shared.Own.AsSpan()))
        {
            Build();
        }
    }

    public void On(NodeTimer.BuildTrees timer)
    {
        if (timer.Build == _build && !IsReady)
        {
            ReadRows();
        }
    }

    /// <summary>Looks at the next rows only to find out whether they can still be read.</summary>
    public void On(NodeTimer.ScrubRows timer)
    {
        var page = local.Scan(_scrubAfter, scope.Scans.Routine(options.BuildRows));
        _scrubAfter = page.Next;
        NoteDamage();
        scope.Outbox.Schedule(page.IsLast ? options.ScrubEvery : options.BuildEvery + scope.Scans.RestAfter(page.Bytes), timer);
    }

    private void Build()
    {
        Forest = new MerkleForest(_shared.Own, options.Leaves);
        (IsReady, RowsRead, _buildAfter) = (false, 0, null);
        _build++;
        if (_shared.Own.IsEmpty)
        {
            IsReady = true; // no replica of anything
            return;
        }

        scope.Outbox.Trace(new TraceEvent.TreesBuilding(_shared.Own.Length));
        ReadRows();
    }

    private void ReadRows()
    {
        var page = local.Scan(_buildAfter, scope.Scans.Page(options.BuildRows));
        foreach (var (key, versions) in page.Rows)
        {
            Forest.Set(RingPosition.OfKey(key), key, versions.Digest);
        }

        RowsRead += page.Rows.Count;
        NoteDamage();
        if (page.IsLast)
        {
            IsReady = true;
            scope.Outbox.Trace(new TraceEvent.TreesReady(_shared.Own.Length, Forest.KeyCount, RowsRead));
            return;
        }

        _buildAfter = page.Next;
        scope.Outbox.Schedule(options.BuildEvery, new NodeTimer.BuildTrees(_build));
    }

    // The store passes over damaged rows and remembers them; reading one lets the node say so and take it out of its
    // tree.
    private void NoteDamage()
    {
        foreach (var key in local.Store.DamagedKeys)
        {
            _ = local.Read(key);
        }
    }

    private void Take(Key key, SiblingSet versions) => Forest.Set(scope.PositionOf(key), key, versions.Digest);
}
