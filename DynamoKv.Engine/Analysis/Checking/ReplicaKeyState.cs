namespace DynamoKv.Engine.Checking;

/// <summary>The current and past versions of one key on one node, according to the event log.</summary>
internal sealed class ReplicaKeyState
{
    public SiblingSet Row { get; set; } = SiblingSet.Empty;

    /// <summary>True if the row has been corrupted since its last write, even if the node has not noticed.</summary>
    public bool IsDamaged { get; set; }

    public SortedDictionary<NodeId, SiblingSet> Hints { get; } = [];

    /// <summary>All writes that the row has ever contained, including their ancestors.</summary>
    public WriteSet WritesEverInRow { get; } = new();

    /// <summary>All writes that the row or a hint has ever contained, including their ancestors.</summary>
    public WriteSet WritesEverStored { get; } = new();

    /// <summary>All writes that other nodes have ever stored in hints for this node, with their ancestors.</summary>
    public WriteSet WritesEverHinted { get; } = new();

    public void Erase()
    {
        Row = SiblingSet.Empty;
        IsDamaged = false;
        Hints.Clear();
    }
}
