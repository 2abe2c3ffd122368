namespace DynamoKv.Engine.Node;

/// <summary>The state of one write: what is stored, and who has stored it.</summary>
internal sealed class PendingWrite(CoordinatedOperation operation, Tally tally, MadeVersion made)
{
    public CoordinatedOperation Operation { get; } = operation;

    public MadeVersion Made { get; } = made;

    public Tally Tally { get; } = tally;

    /// <summary>The client has its answer.</summary>
    public bool IsSettled { get; set; }

    /// <summary>It was sent again after that, and its replicas have only the rest of its time: silence tells nothing of them.</summary>
    public bool IsResent { get; init; }
}
