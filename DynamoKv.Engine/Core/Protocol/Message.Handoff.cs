// Messages for hinted handoff (Dynamo paper, section 4.6).

namespace DynamoKv.Engine.Protocol;

public closed partial record Message
{
    public closed record OfHandoff(Key Key) : Message;

    public sealed record HintDelivery(Key Key, SiblingSet Versions) : OfHandoff(Key)
    {
        /// <summary>The number of hints for the same target that wait for the sender's window, or 0.</summary>
        internal long Backlog { get; init; }
    }

    /// <summary>Acknowledges that the target has durably stored a hint's versions.</summary>
    /// <param name="Digest">
    /// The digest of the delivered versions. The sender removes the hint only if the digest still matches.
    /// </param>
    public sealed record HintAcknowledged(Key Key, ulong Digest) : OfHandoff(Key);

    /// <summary>Rejects a hint because the target's disk is full or the hint could resurrect a deleted key.</summary>
    public sealed record HintRefused(Key Key) : OfHandoff(Key);
}
