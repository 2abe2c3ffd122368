// Messages for range transfers (Dynamo paper, section 4.9).

namespace DynamoKv.Engine.Protocol;

public closed partial record Message
{
    /// <summary>The base type of range transfer messages.</summary>
    /// <param name="Epoch">
    /// The sender's membership epoch. A receiver with a different epoch ignores the message.
    /// </param>
    public closed record OfTransfer(long Epoch) : Message;

    /// <summary>Offers key ranges to their new replica.</summary>
    /// <param name="Move">The digest of the <see cref="RangeMove"/>.</param>
    /// <param name="Ranges">The number of ranges.</param>
    /// <param name="Keys">The estimated number of keys.</param>
    public sealed record TransferOffer(long Epoch, ulong Move, int Ranges, long Keys) : OfTransfer(Epoch);

    /// <summary>Requests the next batch of a transfer.</summary>
    /// <param name="Move">The digest of the <see cref="RangeMove"/>.</param>
    /// <param name="InsteadOf">
    /// The unresponsive source that the recipient replaces, or null if the recipient is the source.
    /// </param>
    /// <param name="After">The key after which to resume, or null to start at the beginning.</param>
    /// <param name="Limit">The maximum number of rows.</param>
    public sealed record TransferRequest(long Epoch, ulong Move, NodeId? InsteadOf, Key? After, int Limit) : OfTransfer(Epoch);

    /// <summary>
    /// The next rows of a transfer, in key order. The batch is empty if none of the scanned rows move.
    /// </summary>
    /// <param name="After">The request's cursor, used to detect stale batches.</param>
    /// <param name="Next">The cursor for the next request.</param>
    /// <param name="IsLast">True for the final batch.</param>
    /// <param name="KeysTotal">The estimated total number of keys.</param>
    public sealed record TransferBatch(
        long Epoch, ulong Move, NodeId? InsteadOf, Key? After, ImmutableArray<TransferRow> Rows, Key? Next, bool IsLast, long KeysTotal)
        : OfTransfer(Epoch);

    /// <summary>Reports that the sender's transfers are paused, or that the sender is still rebuilding.</summary>
    public sealed record TransferPaused(long Epoch, ulong Move, NodeId? InsteadOf) : OfTransfer(Epoch)
    {
        /// <summary>True if the sender has corrupt rows, which it may never be able to repair.</summary>
        public bool HasCorruptRows { get; init; }
    }

    /// <summary>Reports that the target has received all rows of a transfer.</summary>
    public sealed record TransferFinished(long Epoch, ulong Move) : OfTransfer(Epoch);

    /// <summary>Asks a primary replica whether it holds the same versions as the sender's orphaned rows.</summary>
    public sealed record StrayCheck(long Epoch, ImmutableArray<OrphanedKey> Keys) : OfTransfer(Epoch);

    /// <summary>Lists the orphaned rows that a replica already holds and the rows that it needs.</summary>
    public sealed record StrayChecked(long Epoch, ImmutableArray<OrphanedKey> Held, ImmutableArray<Key> Wanted) : OfTransfer(Epoch);

    /// <summary>Sends orphaned rows for a primary replica to merge.</summary>
    public sealed record StrayRows(long Epoch, ImmutableArray<TransferRow> Rows) : OfTransfer(Epoch);

    /// <summary>Acknowledges the orphaned rows that a replica has merged.</summary>
    public sealed record StrayRowsMerged(long Epoch, ImmutableArray<OrphanedKey> Keys) : OfTransfer(Epoch)
    {
        /// <summary>A leaving member's rows that the replica refuses, because they may have been deleted.</summary>
        internal ImmutableArray<OrphanedKey> Rejected { get; init; } = [];
    }
}
