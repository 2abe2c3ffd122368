// Trace events for anti-entropy (Dynamo paper, section 4.7).
namespace DynamoKv.Engine.Protocol;

public closed partial record TraceEvent
{
    public closed record OfAntiEntropy : TraceEvent;

    /// <summary>The node started building its Merkle trees.</summary>
    /// <param name="Ranges">The number of ranges that the node replicates.</param>
    public sealed record TreesBuilding(int Ranges) : OfAntiEntropy;

    /// <summary>The node finished building its Merkle trees.</summary>
    /// <param name="Rows">The number of rows scanned, including rows outside the node's ranges.</param>
    public sealed record TreesReady(int Ranges, long Keys, long Rows) : OfAntiEntropy;

    /// <summary>The node started an anti-entropy exchange with a peer.</summary>
    /// <param name="Ranges">The number of shared ranges.</param>
    /// <param name="Keys">The number of local keys in those ranges.</param>
    public sealed record ExchangeStarted(ExchangeId Exchange, NodeId Peer, int Ranges, long Keys, bool IsByHand, bool IsDryRun)
        : OfAntiEntropy;

    public sealed record BucketsDiffer(ExchangeId Exchange, NodeId Peer, int Buckets, long Hashes) : OfAntiEntropy;

    /// <summary>A key differs. Only the first <see cref="Comparison.MaxKeys"/> keys are reported.</summary>
    public sealed record KeyDiffers(ExchangeId Exchange, NodeId Peer, Key Key, KeyDifference Difference) : OfAntiEntropy;

    public sealed record ExchangeEnded(
        ExchangeId Exchange, NodeId Peer, bool IsDryRun, ComparisonCounts Counts, long FullCopyKeys, long FullCopyBytes)
        : OfAntiEntropy;

    /// <summary>An anti-entropy exchange was abandoned. Versions that were already merged are kept.</summary>
    public sealed record ExchangeAbandoned(ExchangeId Exchange, NodeId Peer, ExchangeRefusal Reason, ComparisonCounts Counts)
        : OfAntiEntropy;

    public sealed record AntiEntropyPaused : OfAntiEntropy;

    public sealed record AntiEntropyResumed : OfAntiEntropy;
}
