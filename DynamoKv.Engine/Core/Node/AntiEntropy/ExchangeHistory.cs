using DynamoKv.Engine.Node.Exchanges;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Records cumulative anti-entropy statistics and the latest result for each peer.</summary>
internal sealed class ExchangeHistory
{
    private readonly SortedDictionary<NodeId, PeerComparison> _latestByPeer = [];

    public long CompletedCount { get; private set; }

    public long AbandonedCount { get; private set; }

    public ComparisonCounts Totals { get; private set; }

    public long FullCopyBytes { get; private set; }

    public void Add(Comparison comparison, Instant now)
    {
        CompletedCount++;
        FullCopyBytes += comparison.FullCopyBytes;
        var leftDifferences = comparison is { IsDryRun: true, Counts.Differing: > 0 };
        Add(new PeerComparison(comparison.Target, now, Failure: null, comparison.Counts)
        {
            EvenAt = leftDifferences ? _latestByPeer.GetValueOrDefault(comparison.Target)?.EvenAt : now,
            IsRepaired = comparison is { IsDryRun: false, Mode: SyncMode.Both, RejectedPulls: 0, RejectedPushes: 0 },
        });
    }

    public void AddAbandoned(NodeId peer, ComparisonCounts counts, ExchangeRefusal reason, Instant now)
    {
        AbandonedCount++;
        Add(new PeerComparison(peer, now, reason, counts) { EvenAt = _latestByPeer.GetValueOrDefault(peer)?.EvenAt });
    }

    public ImmutableArray<PeerComparison> GetLatestResults(IEnumerable<NodeId> peers) =>
        [.. peers.Select(peer => _latestByPeer.GetValueOrDefault(peer) ?? new PeerComparison(peer, null, null, default))];

    private void Add(PeerComparison result)
    {
        _latestByPeer[result.Peer] = result;
        var counts = result.Counts;
        Totals = new ComparisonCounts(
            Totals.Hashes + counts.Hashes, Totals.Bytes + counts.Bytes, Totals.Buckets + counts.Buckets,
            Totals.Missing + counts.Missing, Totals.Extra + counts.Extra, Totals.Mismatched + counts.Mismatched,
            Totals.Pulled + counts.Pulled, Totals.Pushed + counts.Pushed);
    }
}
