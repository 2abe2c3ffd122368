namespace DynamoKv.Engine.Membership;

/// <summary>The cluster's N, R and W, stored by every node and spread by gossip.</summary>
/// <remarks>
/// Like a join, a change has two steps: it starts, and it completes when all members are ready.
/// <para>
/// The values belong to the cluster, because a member restarted with its own N = 1 would silently hand off its copies.
/// A node's settings apply only when it founds a cluster or first opens a database that lacks the values. If two parts
/// of a cluster began with different values, the larger N wins, because an extra copy is safer than a missing one. See
/// docs/adr/0011 for how a change preserves quorums.
/// </para>
/// </remarks>
/// <param name="Current">The active settings.</param>
/// <param name="Next">The settings after the pending change, or null if no change is in progress.</param>
/// <param name="Step">
/// The version of the record. It is -1 if a new node assumed its own configuration, is 0 at cluster creation, and
/// increases when a change starts or completes.
/// </param>
/// <param name="ChangedAt">The time at which the latest change was committed.</param>
public sealed record QuorumRecord(Quorum Current, Quorum? Next, long Step, Instant ChangedAt)
{
    /// <summary>This record's contribution to the membership epoch, which is 0 for the initial settings.</summary>
    public long EpochStep => Math.Max(Step, 0);

    public bool IsChanging => Next is not null;

    public static QuorumRecord Founded(Quorum quorum) => new(quorum, null, 0, Instant.Zero);

    /// <summary>Creates a provisional record for a new node to use until it receives the cluster's settings.</summary>
    public static QuorumRecord Assumed(Quorum quorum) => new(quorum, null, -1, Instant.Zero);

    /// <summary>Returns a copy of the record with <paramref name="next"/> as its pending settings.</summary>
    public QuorumRecord Changing(Quorum next, Instant at) => new(Current, next, EpochStep + 1, at);

    /// <summary>Returns the record as it will be after the pending change completes.</summary>
    public QuorumRecord Completed() => Next is { } next ? new(next, null, Step + 1, ChangedAt) : this;

    /// <summary>
    /// Returns the newer of two records, regardless of argument order. Between independently created records, the
    /// higher replication factor wins because extra copies are safer.
    /// </summary>
    public static QuorumRecord? Later(QuorumRecord? left, QuorumRecord? right)
    {
        if (left is null || right is null)
        {
            return left ?? right;
        }

        var order = left.Step.CompareTo(right.Step);
        order = order != 0 ? order : left.ChangedAt.CompareTo(right.ChangedAt);
        order = order != 0 ? order : GetSortKey(left.Current).CompareTo(GetSortKey(right.Current));
        order = order != 0 ? order : GetSortKey(left.Next).CompareTo(GetSortKey(right.Next));
        return order >= 0 ? left : right;
    }

    private static (int, int, int, int, int) GetSortKey(Quorum? quorum) =>
        quorum is null ? default : (quorum.N, quorum.W, quorum.R, quorum.PrimariesWrite, quorum.PrimariesRead);
}
