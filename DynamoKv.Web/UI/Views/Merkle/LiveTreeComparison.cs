using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Engine.Projections.Merkle;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>
/// Compares the Merkle trees of two members of a real cluster. The list of ranges comes from the members' polled
/// status. The trees are fetched again when a reported root hash changes.
/// </summary>
/// <param name="cancellation">Canceled when the view closes.</param>
internal sealed class LiveTreeComparison(CancellationToken cancellation)
{
    private const int FetchedLevels = 10;

    private List<RangeSummary> _ranges = [];
    private RingRange? _selected;
    private (ReplicaPair Pair, RingPosition Position)? _latestRequest;
    private RangeSummary? _fetchedSummary;

    /// <summary>The comparison of the fetched trees, or null unless both members returned the same range.</summary>
    public MerkleMatch? Comparison { get; private set; }

    public Instant? FetchedAt { get; private set; }

    public bool IsFetching { get; private set; }

    /// <summary>The selected range's index in <see cref="RangeLabels"/>, or -1 if no range is selected.</summary>
    public int RangeIndex => _ranges.FindIndex(summary => summary.Range == _selected);

    /// <summary>Labels for the shared ranges that are nonempty, different, selected or in focus.</summary>
    public IEnumerable<string> RangeLabels => _ranges.Select(summary => summary.Label);

    public static ImmutableArray<TreeSummary> GetTreeSummaries(IClusterMembers cluster, NodeId node) =>
        cluster.GetNodeStatus(node)?.AntiEntropy is { Trees: { IsDefault: false } trees } ? trees : [];

    public void SelectRange(int index) => _selected = _ranges.ElementAtOrDefault(index)?.Range;

    /// <summary>Makes the next update select the default range.</summary>
    public void ResetRange() => _selected = null;

    /// <summary>Updates the list of ranges, and fetches the trees if the pair or the range has changed.</summary>
    /// <param name="focus">The position whose range is shown by default.</param>
    /// <param name="resetRange">Whether to select the default range even if a range is selected.</param>
    /// <param name="preferDiffering">Whether a range that differs takes precedence over the focus.</param>
    public Task UpdateAsync(
        IReadOnlyCluster cluster, ReplicaPair pair, RingPosition focus, bool resetRange, bool preferDiffering)
    {
        var rightTrees = GetTreeSummaries(cluster, pair.Right).ToDictionary(tree => tree.Range);
        _ranges = [.. GetTreeSummaries(cluster, pair.Left)
            .Where(left => rightTrees.ContainsKey(left.Range))
            .Select(left => new RangeSummary(left, rightTrees[left.Range]))
            .Where(summary =>
                summary.HasKeys || summary.Differs || summary.Range == _selected || summary.Range.Contains(focus))];
        if (resetRange || RangeIndex < 0)
        {
            _selected = (_ranges.Find(summary => summary.Differs && summary.Range.Contains(focus))
                ?? _ranges.Find(summary => preferDiffering && summary.Differs)
                ?? _ranges.Find(summary => summary.Range.Contains(focus)))?.Range;
        }

        var current = _ranges.ElementAtOrDefault(RangeIndex);
        var isUpToDate = _latestRequest == (pair, _selected?.End ?? focus)
            && (IsFetching || current == _fetchedSummary);
        _fetchedSummary = isUpToDate ? _fetchedSummary : current;
        return isUpToDate ? Task.CompletedTask : FetchAsync(cluster, pair, focus);
    }

    /// <summary>Fetches both trees of the selected range. Discards the result if the selection has changed.</summary>
    public async Task FetchAsync(IClusterStorage cluster, ReplicaPair pair, RingPosition focus)
    {
        var position = _selected?.End ?? focus;
        var request = (pair, position);
        (Comparison, _latestRequest, IsFetching) = (request == _latestRequest ? Comparison : null, request, true);
        try
        {
            var left = await cluster.GetMerkleTreeAsync(pair.Left, position, FetchedLevels, cancellation);
            var right = await cluster.GetMerkleTreeAsync(pair.Right, position, FetchedLevels, cancellation);
            if (request == _latestRequest)
            {
                Comparison = left is null || right is null || left.Range != right.Range ? null : MerkleMatch.Of(left, right);
                FetchedAt = Comparison is null ? null : cluster.Now;
            }
        }
        catch (OperationCanceledException)
        {
            // The user left the page.
        }
        finally
        {
            IsFetching &= request != _latestRequest;
        }
    }

    /// <summary>The Merkle tree summaries that the two members last reported for a shared range.</summary>
    private sealed record RangeSummary(TreeSummary Left, TreeSummary Right)
    {
        public RingRange Range => Left.Range;

        public bool HasKeys => Left.KeyCount + Right.KeyCount > 0;

        public bool Differs => Left.Root != Right.Root;

        public string Label => Differs
            ? TextTemplate.Format(MerkleText.RangeReportDiffers, FormatKeyCount(Left), FormatKeyCount(Right), Range.End.Value)
            : TextTemplate.Format(MerkleText.RangeReportSame, FormatKeyCount(Left), Range.End.Value);

        private static string FormatKeyCount(TreeSummary tree) => MerkleLabels.FormatKeyCount(tree.KeyCount);
    }
}
