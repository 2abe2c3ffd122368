namespace DynamoKv.Engine.Checking;

/// <summary>What a coordinator was told on behalf of one operation.</summary>
internal sealed class OperationTrack
{
    /// <summary>What the answers showed that its read has counted.</summary>
    public WriteSet Seen { get; } = new();

    /// <summary>
    /// The cause of the step that counted an answer last; null: none did. The write follows in that step, unless the
    /// log lacks answers, because their coordinator died before it spoke.
    /// </summary>
    public long? CountedBy { get; set; }

    /// <summary>Whose answers to a read reached it, itself included.</summary>
    public SortedSet<NodeId> Answered { get; } = [];

    /// <summary>Whether it has stored its write.</summary>
    public bool HasWritten { get; set; }
}
