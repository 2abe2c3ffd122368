namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>The changes that operators have staged on this node. They are stored on disk, and not gossiped.</summary>
internal sealed class StagedChanges(IReplicaStore store)
{
    private const string RecordsStorageKey = "plan";
    private const string QuorumStorageKey = "plan.quorum";

    /// <summary>The records that a commit would write.</summary>
    public SortedDictionary<NodeId, MemberRecord> Records { get; } = [];

    /// <summary>The new N, R and W, or null if they are unchanged.</summary>
    public Quorum? Quorum { get; set; }

    public bool IsEmpty => Records.Count == 0 && Quorum is null;

    public ImmutableArray<NodeId> Joining => GetNodes(MemberPhase.Joining);

    public ImmutableArray<NodeId> Leaving => GetNodes(MemberPhase.Leaving);

    public void Add(MemberRecord record) => Records[record.Id] = record;

    public void Load()
    {
        foreach (var record in store.ReadNote(RecordsStorageKey) is { } stored ? MembershipFormat.Decode(stored) : [])
        {
            Add(record);
        }

        Quorum = store.ReadNote(QuorumStorageKey) is { } bytes ? QuorumFormat.Decode(bytes).Current : null;
    }

    /// <exception cref="StoreFullException">The disk is full.</exception>
    public void Save()
    {
        // Assigning a null array would store an empty record instead of deleting the plan.
        ReadOnlyMemory<byte>? records = null, quorum = null;
        if (Records.Count > 0)
        {
            records = MembershipFormat.Encode(Records.Values);
        }

        if (Quorum is not null)
        {
            quorum = QuorumFormat.Encode(QuorumRecord.Founded(Quorum));
        }

        store.WriteNote(RecordsStorageKey, records);
        store.WriteNote(QuorumStorageKey, quorum);
    }

    private ImmutableArray<NodeId> GetNodes(MemberPhase phase) =>
        [.. Records.Values.Where(record => record.Phase == phase).Select(record => record.Id)];
}
