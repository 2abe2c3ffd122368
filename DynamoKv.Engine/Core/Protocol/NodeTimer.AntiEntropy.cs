// Timers for anti-entropy (Dynamo paper, section 4.7).
namespace DynamoKv.Engine.Protocol;

internal closed partial record NodeTimer
{
    public closed record OfAntiEntropy : NodeTimer;

    /// <summary>Triggers the anti-entropy exchange with the next peer.</summary>
    public sealed record ExchangeDue : OfAntiEntropy;

    /// <summary>Continues the exchanges that follow a restart.</summary>
    internal sealed record CatchUpDue : OfAntiEntropy;

    public sealed record ExchangeTimeout(ExchangeId Exchange, int Step) : OfAntiEntropy;

    /// <summary>Resumes an anti-entropy exchange after a pause.</summary>
    public sealed record ExchangeRested(ExchangeId Exchange, int Step) : OfAntiEntropy;

    /// <summary>Responds to a peer's request after a pause. The request's own rows were merged on arrival.</summary>
    /// <param name="Merged">The number of those rows that changed a stored row.</param>
    /// <param name="Rejected">The number of those rows that did not fit on the disk.</param>
    public sealed record ExchangeResponseDue(Message.OfExchange Request, int Merged, int Rejected) : OfAntiEntropy;

    /// <summary>Continues building the Merkle trees.</summary>
    /// <param name="Build">The build number. The timer is ignored if a newer build has started.</param>
    public sealed record BuildTrees(long Build) : OfAntiEntropy;

    /// <summary>Triggers a corruption check of the next batch of rows.</summary>
    public sealed record ScrubRows : OfAntiEntropy;
}
