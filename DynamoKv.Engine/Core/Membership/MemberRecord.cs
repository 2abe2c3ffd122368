// The durable membership state of one node.

namespace DynamoKv.Engine.Membership;

/// <summary>A member's lifecycle phase. Phases only move forward; rejoining starts a new generation.</summary>
public enum MemberPhase
{
    /// <summary>The node is joining, and its keys are being transferred to it.</summary>
    Joining,

    /// <summary>The node is a full member and owns part of the ring.</summary>
    Joined,

    /// <summary>The node is leaving, and its keys are being transferred to other members.</summary>
    Leaving,

    /// <summary>The node has been removed and owns no keys.</summary>
    Removed,
}

/// <summary>One period during which a node was a member of the ring.</summary>
/// <param name="JoinedAt">The time at which the join was committed.</param>
/// <param name="LeftAt">The time at which the leave was committed, or null if the node has not been removed.</param>
public readonly record struct MembershipPeriod(Instant JoinedAt, Instant? LeftAt);

/// <summary>
/// The durable state of one member, stored by every node and spread by gossip (Dynamo paper, section 4.8.1).
/// </summary>
/// <param name="Address">The member's network address, which only the host interprets.</param>
/// <param name="Tokens">The number of tokens, which sets the member's weight.</param>
/// <param name="Rack">The member's failure domain, or null if unknown.</param>
/// <param name="Generation">The number of times the member has rejoined.</param>
/// <param name="ChangedAt">The commit time of the change that led to this phase.</param>
/// <param name="Stays">All membership periods, oldest first. Strategy 3 places tokens using this history.</param>
public sealed record MemberRecord(
    NodeId Id, string Address, int Tokens, string? Rack, int Generation, MemberPhase Phase, Instant ChangedAt, ImmutableArray<MembershipPeriod> Stays)
{
    public static MemberRecord Founder(RingMember member) =>
        new(member.Id, "", member.Tokens, member.Rack, 0, MemberPhase.Joined, Instant.Zero, [new MembershipPeriod(Instant.Zero, null)]);

    /// <summary>This record's contribution to the membership epoch. It increases with every phase change.</summary>
    public long Step => (Generation * 4L) + (long)Phase + 1;

    /// <summary>True if the member currently owns keys.</summary>
    public bool IsInCurrentRing => Phase is MemberPhase.Joined or MemberPhase.Leaving;

    /// <summary>True if the member will own keys after the pending membership change completes.</summary>
    public bool IsInNextRing => Phase is MemberPhase.Joining or MemberPhase.Joined;

    /// <summary>True if the member has been in the ring from the start, without a join.</summary>
    internal bool IsFounder => Phase == MemberPhase.Joined && Stays is [var only] && only.JoinedAt == Instant.Zero;

    public RingMember ToRingMember() => new(Id, Tokens, Rack);

    /// <summary>Returns the record as it will be after the member's pending join or leave completes.</summary>
    public MemberRecord Completed() => Phase switch
    {
        MemberPhase.Joining => this with { Phase = MemberPhase.Joined, Stays = Stays.Add(new MembershipPeriod(ChangedAt, null)) },
        MemberPhase.Leaving => this with
        {
            Phase = MemberPhase.Removed,
            Stays = Stays.SetItem(Stays.Length - 1, Stays[^1] with { LeftAt = ChangedAt }),
        },
        _ => this,
    };

    /// <summary>Returns the newer of two records for the same member, regardless of argument order.</summary>
    public static MemberRecord Later(MemberRecord left, MemberRecord right)
    {
        var order = left.Step.CompareTo(right.Step);
        order = order != 0 ? order : left.ChangedAt.CompareTo(right.ChangedAt);
        order = order != 0 ? order : left.Tokens.CompareTo(right.Tokens);
        order = order != 0 ? order : string.CompareOrdinal(left.Address, right.Address);
        order = order != 0 ? order : string.CompareOrdinal(left.Rack, right.Rack);
        order = order != 0 ? order : CompareMembershipPeriods(left.Stays, right.Stays);
        return order >= 0 ? left : right;
    }

    /// <inheritdoc/>
    public bool Equals(MemberRecord? other) =>
        other is not null && Id == other.Id && Address == other.Address && Tokens == other.Tokens && Rack == other.Rack
        && Step == other.Step && ChangedAt == other.ChangedAt && Stays.AsSpan().SequenceEqual(other.Stays.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((Id.GetHashCode() * 31) + (int)Step);

    private static int CompareMembershipPeriods(ImmutableArray<MembershipPeriod> left, ImmutableArray<MembershipPeriod> right)
    {
        for (var i = 0; i < left.Length && i < right.Length; i++)
        {
            var order = left[i].JoinedAt.CompareTo(right[i].JoinedAt);
            order = order != 0 ? order : Nullable.Compare(left[i].LeftAt, right[i].LeftAt);
            if (order != 0)
            {
                return order;
            }
        }

        return left.Length.CompareTo(right.Length);
    }
}
