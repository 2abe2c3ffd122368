// Trace events for range transfers (Dynamo paper, section 4.9).
namespace DynamoKv.Engine.Protocol;

public closed partial record TraceEvent
{
    public closed record OfTransfer : TraceEvent;

    /// <summary>The node offered ranges to their new replica. Repeated offers are not reported.</summary>
    /// <param name="Keys">The estimated number of keys.</param>
    /// <param name="Reason">The cause of the transfer, such as "F is joining".</param>
    public sealed record TransferOffered(NodeId Target, int Ranges, long Keys, string Reason) : OfTransfer;

    /// <summary>The node requested the first batch of an incoming transfer.</summary>
    public sealed record TransferStarted(NodeId Source, int Ranges, string Reason) : OfTransfer;

    /// <summary>The node resumed an incoming transfer from its checkpoint.</summary>
    /// <param name="KeysDone">The number of keys received earlier.</param>
    public sealed record TransferResumed(NodeId Source, long KeysDone) : OfTransfer;

    /// <summary>The node stored a batch of transferred rows.</summary>
    /// <param name="KeysTotal">The estimated total number of keys.</param>
    public sealed record TransferBatchStored(NodeId Source, int Keys, long KeysDone, long KeysTotal) : OfTransfer;

    public sealed record TransferCompleted(NodeId Source, long KeysDone, string Reason) : OfTransfer;

    /// <summary>A transfer's source appears to be down, so the node asks the other replicas instead.</summary>
    public sealed record TransferSourceReplaced(NodeId Source, ImmutableArray<NodeId> Others) : OfTransfer;

    /// <summary>The node removed orphaned rows after all their replicas confirmed them.</summary>
    public sealed record StraysHandedOver(int Keys, long StraysLeft) : OfTransfer;

    public sealed record TransfersSwitched(bool IsPaused) : OfTransfer;
}
