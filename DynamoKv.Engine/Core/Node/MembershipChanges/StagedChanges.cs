namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>The changes that one commit would apply.</summary>
/// <param name="Records">The records that the commit would write.</param>
/// <param name="Quorum">The new N, R and W, or null if they are unchanged.</param>
internal sealed record StagedChanges(ImmutableSortedDictionary<NodeId, MemberRecord> Records, Quorum? Quorum)
{
    public static StagedChanges None { get; } = new(ImmutableSortedDictionary<NodeId, MemberRecord>.Empty, null);

    public bool IsEmpty => Records.IsEmpty && Quorum is null;

    public ImmutableArray<NodeId> Joining => GetNodes(MemberPhase.Joining);

    public ImmutableArray<NodeId> Leaving => GetNodes(MemberPhase.Leaving);

    /// <summary>Returns a copy with a record, which replaces any earlier record of the same node.</summary>
    public StagedChanges With(MemberRecord record) => this with { Records = Records.SetItem(record.Id, record) };

    private ImmutableArray<NodeId> GetNodes(MemberPhase phase) =>
        [.. Records.Values.Where(record => record.Phase == phase).Select(record => record.Id)];
}
