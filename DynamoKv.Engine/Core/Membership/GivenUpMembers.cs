// The decisions by which an operator lets a membership change finish without a leaving member (docs/adr/0011).
namespace DynamoKv.Engine.Membership;

/// <summary>What an operator has given up. A later value includes the earlier one.</summary>
internal enum GivenUpData
{
    /// <summary>
    /// The operator committed the leave while the member was silent. That gives up its hints, and the rows that no
    /// other replica has. The change still waits for a range that the other replicas cannot supply.
    /// </summary>
    Hints,

    /// <summary>The operator removed the member with 'forget' or 'replace'.</summary>
    RowsAndHints,
}

/// <summary>A decision about one generation of a member. It does not apply if the node joins again.</summary>
internal readonly record struct GivenUpMember(NodeId Node, int Generation, GivenUpData Data);

/// <summary>The decisions about the members that are leaving, which gossip spreads and every member stores.</summary>
/// <remarks>
/// The decisions are not part of the view or of its digest. Each names its member's generation, and none affects a
/// plan's ID.
/// </remarks>
/// <param name="Members">At most one decision per member, sorted by node ID.</param>
internal sealed record GivenUpMembers(ImmutableArray<GivenUpMember> Members)
{
    public static GivenUpMembers None { get; } = new([]);

    /// <summary>Returns true if committing a member's leave gives up <see cref="GivenUpData.Hints"/>.</summary>
    /// <remarks>
    /// See "Removing an unreachable member" in guarantees.md. A node that never finished joining needs no consent,
    /// because every acknowledged write has a quorum without it. Later amendments rely on the decision about that node.
    /// </remarks>
    /// <param name="member">The member's record before the commit.</param>
    public static bool IsGivenUpByCommit(MemberRecord? member, bool isSilent, bool hasConsent) =>
        member?.Phase == MemberPhase.Joining || (isSilent && hasConsent);

    /// <summary>Returns the members of which at least this much is given up, sorted by node ID.</summary>
    public ImmutableArray<NodeId> Find(GivenUpData data) =>
        [.. Members.Where(member => member.Data >= data).Select(member => member.Node)];

    /// <summary>Adds decisions, and keeps only those about members that are still leaving in a view.</summary>
    /// <remarks>For one view, the order of merges does not matter, and no merge takes a decision back.</remarks>
    public GivenUpMembers Merge(IEnumerable<GivenUpMember> others, MembershipView view) => new(
    [
        .. from member in Members.Concat(others)
           where view.Find(member.Node)?.Record is { Phase: MemberPhase.Leaving } record
               && record.Generation == member.Generation
           group member by member.Node into same
           orderby same.Key
           select same.MaxBy(member => member.Data),
    ]);

    public bool Equals(GivenUpMembers? other) => other is not null && Members.SequenceEqual(other.Members);

    public override int GetHashCode() => Members.Length;

    /// <summary>Encodes the decisions as member records, whose phase says what is given up.</summary>
    public byte[] Encode() => MembershipFormat.Encode(Members.Select(member => new MemberRecord(
        member.Node, Address: "", Tokens: 0, Rack: null, member.Generation,
        member.Data == GivenUpData.RowsAndHints ? MemberPhase.Removed : MemberPhase.Leaving, Instant.Zero, [])));

    /// <param name="view">The stored view, which is needed only for the decisions of older releases.</param>
    /// <exception cref="FormatException">The bytes are not encoded member records.</exception>
    public static GivenUpMembers Decode(ReadOnlySpan<byte> bytes, MembershipView? view = null) => new(
    [
        .. from record in MembershipFormat.Decode(bytes)
           let isForgotten = record.Phase == MemberPhase.Removed || IsOlderForget(record, view)
           select new GivenUpMember(
               record.Id, record.Generation, isForgotten ? GivenUpData.RowsAndHints : GivenUpData.Hints),
    ]);

    // For 'forget', releases 0.5.0 and 0.6.0 stored the committed record. For a planned leave, they stored the staged
    // record, which has an earlier timestamp.
    private static bool IsOlderForget(MemberRecord stored, MembershipView? view) =>
        stored.Equals(view?.Find(stored.Id)?.Record);
}
