using DynamoKv.Engine.Projections.Merkle;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>
/// Compares the Merkle trees of two simulated replicas, one shared range at a time. The trees are built from the rows
/// in a cluster snapshot.
/// </summary>
internal sealed class SimulatedTreeComparison
{
    private const int MaxComparedTreeNodes = 2_048;
    private const int DefaultLeafCount = 4_096;

    /// <summary>This many leaves of both trees take about as much memory as one shape.</summary>
    private const int LeavesPerPart = 4;

    private SharedResults _shared;
    private ReplicaPair _pair;
    private ClusterSnapshot? _snapshot;
    private object? _comparedInputs;
    private ImmutableArray<Key> _differingKeys = [];
    private (IClusterLog Log, long Cursor, bool ShowsPresent, ReplicaPair Pair)? _exchangeCacheKey;

    /// <summary>The comparison of all ranges that the two replicas share, or null before the first update.</summary>
    public ReplicaComparison? AllRangesComparison { get; private set; }

    /// <summary>The comparison of the selected range, or null if the replicas share no range.</summary>
    public MerkleMatch? RangeComparison { get; private set; }

    public int RangeIndex { get; private set; }

    public SharedRange? SelectedRange => AllRangesComparison is { Ranges.Length: > 0 } ? AllRangesComparison.Ranges[RangeIndex] : null;

    /// <summary>The nonempty ranges and the selected range. Ranges that differ come first.</summary>
    public ImmutableArray<(int Index, string Label)> RangeOptions { get; private set; } = [];

    /// <summary>
    /// The anti-entropy exchange that ends at the paused cursor, if any. The view then compares the trees from before
    /// the exchange, because the repaired trees are equal. A stage always shows the current trees.
    /// </summary>
    public CompletedExchange? Exchange { get; private set; }

    /// <summary>The number of keys that differ between the replicas outside the selected range.</summary>
    public int DifferingKeysElsewhere => (AllRangesComparison?.DifferingKeys - SelectedRange?.DifferingKeys) ?? 0;

    /// <summary>
    /// Compares two replicas at the cursor. Keeps the selected range unless the replicas changed. A stage has no range
    /// selector, so there an equal range gives way to a range that differs.
    /// </summary>
    public void Update(ViewContext context, ReplicaPair pair, bool resetRange)
    {
        var (session, showsPresent) = (context.Session, context.State.IsPlaying || context.IsOnStage);
        _shared = context.Shared;
        var isNewRun = _exchangeCacheKey?.Log != session;
        if (_exchangeCacheKey != (session, context.Cursor, showsPresent, pair))
        {
            _exchangeCacheKey = (session, context.Cursor, showsPresent, pair);
            Exchange = showsPresent ? null : CompletedExchange.FindEndingAt(session, context.Cursor, pair);
        }

        var isNewSubject = resetRange || pair != _pair || (isNewRun && context.IsOnStage);
        (_pair, _snapshot) = (pair, Exchange?.StartSnapshot ?? context.Snapshot);
        object inputs = (GetRows(pair.Left), GetRows(pair.Right), session.PlacementAt(context.Cursor));
        if (!isNewSubject && inputs.Equals(_comparedInputs))
        {
            return;
        }

        _comparedInputs = inputs;
        var shownRange = SelectedRange?.Range;
        AllRangesComparison = _shared.Get(
            (inputs, pair),
            () => ReplicaComparison.Of(
                _snapshot, session.PlacementAt(context.Cursor), pair.Left, pair.Right,
                context.Options.Quorum.N, context.Options.AntiEntropy?.Leaves ?? DefaultLeafCount),
            all => (all.Leaves / LeavesPerPart) + all.FullCopyKeys);
        if (isNewSubject || RangeIndex >= AllRangesComparison.Ranges.Length || SelectedRange?.Range != shownRange)
        {
            RangeIndex = ChooseDefaultRange(AllRangesComparison, context.Key);
        }

        if (context is { IsOnStage: true, IsCompact: false } && SelectedRange is { DifferingKeys: 0 }
            && DifferingKeysElsewhere > 0)
        {
            RangeIndex = ChooseDefaultRange(AllRangesComparison, selected: null);
        }

        SelectRange(RangeIndex);
        Key[] keys = [.. GetKeys(pair.Left).Union(GetKeys(pair.Right))];
        _differingKeys = [.. keys.Where(key => GetRow(pair.Left, key)?.Digest != GetRow(pair.Right, key)?.Digest)];
        RangeOptions = BuildRangeOptions(AllRangesComparison, keys);
    }

    public void SelectRange(int index)
    {
        RangeIndex = index;
        RangeComparison = AllRangesComparison is { Ranges.IsEmpty: false } all
            ? _shared.Get((all, index), () => Descend(all, index), match => match.Cells.Length) : null;
    }

    private static MerkleMatch Descend(ReplicaComparison replicas, int range)
    {
        // Followers share the trees, which compute their hashes on demand.
        lock (replicas)
        {
            return replicas.DescentOf(range, MaxComparedTreeNodes);
        }
    }

    /// <summary>Chooses the selected key's range, the most different range, or the fullest range.</summary>
    private static int ChooseDefaultRange(ReplicaComparison replicas, Key? selected)
    {
        if (selected is { } key && replicas.IndexOf(RingPosition.OfKey(key)) is >= 0 and var index)
        {
            return index;
        }

        return replicas.Ranges.Index()
            .OrderByDescending(range => (range.Item.DifferingKeys, range.Item.LeftKeys))
            .FirstOrDefault().Index;
    }

    private ImmutableArray<(int Index, string Label)> BuildRangeOptions(ReplicaComparison replicas, Key[] keys)
    {
        var differing = _differingKeys.ToHashSet();
        var keysByRange = keys.ToLookup(key => replicas.IndexOf(RingPosition.OfKey(key)));
        return [.. replicas.Ranges.Index()
            .Where(range => range.Item.LeftKeys + range.Item.RightKeys > 0 || range.Index == RangeIndex)
            .OrderBy(range => range.Item.DifferingKeys == 0)
            .Select(range => (range.Index, MerkleLabels.FormatRangeSummary(
                [.. keysByRange[range.Index]], [.. keysByRange[range.Index].Where(differing.Contains)])))];
    }

    private ImmutableSortedDictionary<Key, SiblingSet>? GetRows(NodeId node) =>
        _snapshot?.Nodes.GetValueOrDefault(node)?.Rows;

    private IEnumerable<Key> GetKeys(NodeId node) => GetRows(node)?.Keys ?? [];

    private SiblingSet? GetRow(NodeId node, Key key) =>
        GetRows(node)?.GetValueOrDefault(key);
}
