// Timers for range transfers (Dynamo paper, section 4.9).
namespace DynamoKv.Engine.Protocol;

internal closed partial record NodeTimer
{
    public closed record OfTransfer : NodeTimer;

    /// <summary>Resends transfer offers and requests that received no response.</summary>
    public sealed record RetryTransfers : OfTransfer;

    /// <summary>Triggers the next queued transfer batch to be sent.</summary>
    public sealed record ServeTransfers : OfTransfer;

    /// <summary>Resumes the transfers to one target after a rest.</summary>
    internal sealed record BatchesMayFlow(NodeId Target) : OfTransfer;

    /// <summary>Sends the requests that a target has postponed for its clients or its rate limit.</summary>
    public sealed record TransfersRested : OfTransfer;

    /// <summary>Continues orphaned row cleanup. Only the timer with the latest number takes effect.</summary>
    public sealed record HandStraysOver(long Number) : OfTransfer;

    /// <summary>Continues a leaving member's handoff of orphaned rows. Only the latest timer takes effect.</summary>
    internal sealed record HandOffOrphans(long Number) : OfTransfer;
}
