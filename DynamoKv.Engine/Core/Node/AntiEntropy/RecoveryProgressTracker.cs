using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Measures the progress of a rebuild or a catch-up, for display only.</summary>
internal sealed class RecoveryProgressTracker(NodeScope scope, MerkleForestManager trees)
{
    private readonly RateMeter _meter = new();
    private long _copiedKeys;
    private long? _estimatedKeys; // Kept between exchanges, when nothing is known about the next one.
    private Instant _lastProgressAt = scope.Now;

    public void RecordCopied(long keys, long bytes)
    {
        _copiedKeys += keys;
        _meter.Record(scope.Now, keys, bytes);
        RecordProgress();
    }

    public void RecordProgress() => _lastProgressAt = scope.Now;

    /// <param name="remainingPeers">The peers with which the node has yet to complete an exchange.</param>
    /// <param name="awaitedHints">The number of hints that their holders have announced.</param>
    public RecoveryProgress Describe(
        IReadOnlyCollection<NodeId> remainingPeers, AntiEntropyExchange? exchange, long awaitedHints)
    {
        if (awaitedHints > 0)
        {
            _estimatedKeys = _copiedKeys + awaitedHints;
        }
        else if (exchange?.EstimatedPulls is { } pulls and > 0)
        {
            // The ranges that no exchange has covered presumably lack as many keys as those of this exchange.
            var share = trees.GetShareOfUncovered(exchange.Parameters.Peer, trees.Peers.Except(remainingPeers));
            _estimatedKeys = _copiedKeys + (long)(share > 0 ? pulls / share : pulls) - exchange.CompletedPulls;
        }

        var (keysPerSecond, bytesPerSecond) = _meter.GetRates(scope.Now);
        return new RecoveryProgress(
            _copiedKeys, _estimatedKeys is { } total ? Math.Max(0, total - _copiedKeys) : null, keysPerSecond,
            bytesPerSecond, scope.Now - _lastProgressAt);
    }
}
