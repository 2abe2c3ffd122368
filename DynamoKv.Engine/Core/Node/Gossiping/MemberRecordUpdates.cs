namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Updates to the records of a real cluster's members that move no data (docs/adr/0068).</summary>
/// <remarks>Of two records in the same phase, the later one wins, so each update advances the timestamp.</remarks>
internal static class MemberRecordUpdates
{
    /// <summary>
    /// Returns this node's record if its address has changed, and the founders' initial records, which must win
    /// against the list of a founder that has lost its disk.
    /// </summary>
    public static IEnumerable<MemberRecord> Find(MembershipView view, NodeId self, string address)
    {
        foreach (var (record, _) in view.Members)
        {
            var hasMoved = record.Id == self && address.Length > 0 && record.Address != address;
            if (record.Phase == MemberPhase.Joined
                && (hasMoved || (record.ChangedAt <= Instant.Zero && record.Address.Length > 0)))
            {
                yield return record with
                {
                    Address = hasMoved ? address : record.Address,
                    ChangedAt = new Instant(Math.Max(record.ChangedAt.Microseconds, hasMoved ? 1 : 0) + 1),
                };
            }
        }
    }

    /// <summary>Returns true if two views differ only by such updates.</summary>
    public static bool HaveSameRing(MembershipView left, MembershipView right) => left.Numbers == right.Numbers
        && left.Members.Select(WithoutUpdates).SequenceEqual(right.Members.Select(WithoutUpdates));

    private static MemberRecord WithoutUpdates(MemberState member) => member.Record.Phase == MemberPhase.Joined
        ? member.Record with { Address = "", ChangedAt = Instant.Zero }
        : member.Record;
}
