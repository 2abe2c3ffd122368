// Administrative commands for anti-entropy (Dynamo paper, section 4.7).
namespace DynamoKv.Engine.Protocol;

public closed partial record NodeCommand
{
    public closed record OfAntiEntropy(long Number) : NodeCommand(Number);

    /// <summary>
    /// Runs an anti-entropy exchange with another node. The response is <see cref="CommandAnswer.Compared"/>.
    /// </summary>
    /// <param name="IsDryRun">True to compare without changing data.</param>
    /// <param name="Mode">The direction in which versions are copied.</param>
    public sealed record ExchangeWith(long Number, NodeId Target, bool IsDryRun = false, SyncMode Mode = SyncMode.Both)
        : OfAntiEntropy(Number);

    /// <summary>Compares this node's data with another node's, like a dry run of <see cref="ExchangeWith"/>.</summary>
    public sealed record Compare(long Number, NodeId Target) : OfAntiEntropy(Number);

    /// <summary>Pauses automatic (not manual) exchanges until they are resumed or the node restarts.</summary>
    public sealed record PauseAntiEntropy(long Number) : OfAntiEntropy(Number);

    public sealed record ResumeAntiEntropy(long Number) : OfAntiEntropy(Number);
}

public closed partial record CommandAnswer
{
    /// <summary>The result of a manual anti-entropy exchange.</summary>
    public sealed record Compared(long Number, Comparison Comparison) : CommandAnswer(Number);
}
