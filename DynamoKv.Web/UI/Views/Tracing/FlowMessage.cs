namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>A message in the space-time diagram, as known at the displayed time.</summary>
/// <param name="Number">The message number in the run. A duplicate has its own number.</param>
/// <param name="Type">The message type as the log names it, such as "replica put".</param>
/// <param name="SentEvent">The send event, or 0 if the message was sent before the window.</param>
public sealed record FlowMessage(
    long Number, NodeId Sender, NodeId Receiver, string Type, MessageStyle Style, long SentEvent, Instant SentAt)
{
    /// <summary>The scheduled delivery time, or null if no delivery is scheduled.</summary>
    public Instant? ArrivesAt { get; init; }

    public FlowMessageState State { get; init; }

    /// <summary>The reason the message was dropped, or null if it was not dropped.</summary>
    public DropReason? DropReason { get; init; }

    /// <summary>The event that delivered or dropped the message, or 0 while the message is in flight.</summary>
    public long EndEvent { get; init; }

    public Instant? EndAt { get; init; }

    /// <summary>The number of the original message, or null if this message is not a duplicate.</summary>
    public long? OriginalNumber { get; init; }

    /// <summary>The response's position in the quorum, such as "2/2", or null if it did not count.</summary>
    public string? QuorumPosition { get; init; }

    public OperationId? Operation { get; init; }

    /// <summary>The number of operations that this message represents.</summary>
    public int GroupSize { get; init; } = 1;

    public FlowRelation Relation { get; init; }

    /// <summary>True for gossip, probes and Merkle tree comparisons, which are hidden by default.</summary>
    public bool IsBackground => Style is MessageStyle.Background or MessageStyle.Ping;
}
