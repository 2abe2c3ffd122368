using System.IO.Hashing;

namespace DynamoKv.Engine.Membership;

/// <summary>One node's immutable view of the cluster membership (Dynamo paper, section 4.8.1).</summary>
/// <remarks>
/// Merging is commutative, associative and idempotent, so gossip may deliver views repeatedly and in any order. A
/// member's later phase always wins, so an old message cannot bring back a removed member.
/// </remarks>
public sealed class MembershipView
{
    private ulong? _digest;

    private MembershipView(ImmutableArray<MemberState> members, QuorumRecord? numbers, ulong? digest) =>
        (Members, Numbers, _digest) = (members, numbers, digest);

    public static MembershipView Empty { get; } = new([], null, null);

    /// <summary>All current and former members, sorted by node ID.</summary>
    public ImmutableArray<MemberState> Members { get; }

    /// <summary>The cluster's quorum settings (N, R and W), or null if they are unknown.</summary>
    public QuorumRecord? Numbers { get; }

    /// <summary>A counter that increases whenever a member or the quorum settings change.</summary>
    public long Epoch
    {
        get
        {
            var epoch = Numbers?.EpochStep ?? 0;
            foreach (var member in Members)
            {
                epoch += member.Record.Step;
            }

            return epoch;
        }
    }

    /// <summary>
    /// The XxHash64 of the member records, excluding heartbeats. The quorum settings are included only once they have
    /// been changed. Members compare digests, so every supported release must compute the same one.
    /// </summary>
    public ulong Digest => _digest ??= ComputeDigest();

    /// <summary>True while a member is joining or leaving, or the quorum settings are changing.</summary>
    public bool IsChanging
    {
        get
        {
            if (Numbers is { IsChanging: true })
            {
                return true;
            }

            foreach (var member in Members)
            {
                if (member.Record.Phase is MemberPhase.Joining or MemberPhase.Leaving)
                {
                    return true;
                }
            }

            return false;
        }
    }

    public static MembershipView Of(IEnumerable<MemberRecord> records) =>
        new([.. records.OrderBy(record => record.Id).Select(record => new MemberState(record, default))], null, null);

    internal static MembershipView FromSortedMembers(ImmutableArray<MemberState> members) => new(members, null, null);

    /// <summary>Returns the state of a member, or null if the node is unknown.</summary>
    public MemberState? Find(NodeId node)
    {
        var index = IndexOf(node);
        return index >= 0 ? Members[index] : null;
    }

    public MembershipView With(MemberRecord record)
    {
        var index = IndexOf(record.Id);
        return new(
            index >= 0
                ? Members.SetItem(index, Members[index] with { Record = record })
                : Members.Insert(~index, new MemberState(record, default)),
            Numbers,
            null);
    }

    /// <summary>Returns a copy of the view with the given quorum settings, which are null if unknown.</summary>
    public MembershipView With(QuorumRecord? numbers) => new(Members, numbers, null);

    public MembershipView With(IEnumerable<MemberRecord> records) =>
        records.Aggregate(this, (before, record) => before.With(record));

    /// <summary>Returns a copy with a member's heartbeat replaced, or this view if the node is unknown.</summary>
    public MembershipView With(NodeId node, MemberHeartbeat pulse)
    {
        var index = IndexOf(node);
        return index < 0 ? this : new(Members.SetItem(index, Members[index] with { Pulse = pulse }), Numbers, _digest);
    }

    /// <summary>Merges two views. Returns this instance if the other view contains nothing newer.</summary>
    public MembershipView Merge(MembershipView other)
    {
        var merged = ImmutableArray.CreateBuilder<MemberState>(Math.Max(Members.Length, other.Members.Length));
        var numbers = QuorumRecord.Later(Numbers, other.Numbers);
        var recordsChanged = numbers != Numbers;
        var (i, j, isNewer) = (0, 0, recordsChanged);
        while (i < Members.Length || j < other.Members.Length)
        {
            var order = i == Members.Length ? 1 : j == other.Members.Length ? -1 : Members[i].Record.Id.CompareTo(other.Members[j].Record.Id);
            if (order < 0)
            {
                merged.Add(Members[i++]);
                continue;
            }

            var theirs = other.Members[j++];
            var both = order > 0 ? theirs : MergeMemberStates(Members[i], theirs);
            recordsChanged |= order > 0 || !both.Record.Equals(Members[i].Record);
            isNewer |= recordsChanged || both.Pulse != Members[i].Pulse;
            i += order > 0 ? 0 : 1;
            merged.Add(both);
        }

        return isNewer ? new(merged.DrainToImmutable(), numbers, recordsChanged ? null : _digest) : this;
    }

    /// <summary>
    /// Replaces everything that came from a list of founders with the records of an established cluster, and drops the
    /// founders that the cluster does not know. Heartbeats and committed changes remain.
    /// </summary>
    internal MembershipView WithFoundersOf(MembershipView established) => new(
        [
            .. from member in Members
               let record = member.Record.IsFounder ? established.Find(member.Record.Id)?.Record : member.Record
               where record is not null
               select new MemberState(record, member.Pulse),
        ],
        Numbers is { Step: > 0 } ? Numbers : established.Numbers,
        null);

    /// <summary>Returns the view as it will be after the pending change completes.</summary>
    public MembershipView Completed() =>
        new([.. Members.Select(member => member with { Record = member.Record.Completed() })], Numbers?.Completed(), null);

    /// <summary>Returns the members that are not yet ready for the pending change, sorted by node ID.</summary>
    public ImmutableArray<NodeId> NotReady() =>
        [.. Members.Where(member => member.Record.IsInNextRing && member.Pulse.ReadyFor != Digest).Select(member => member.Record.Id)];

    /// <summary>Computes the key placement for this view. Returns null if the view has no members yet.</summary>
    public Placement? Place(RingFactory rings) => Place(rings, Quorum.Default);

    /// <summary>Computes the key placement for this view. Returns null if the view has no members yet.</summary>
    /// <param name="quorum">The N, R and W to use if the view has no quorum settings.</param>
    public Placement? Place(RingFactory rings, Quorum quorum)
    {
        var current = rings.Of(GetRingChanges(isNext: false));
        return current is null ? null : new Placement(current, IsChanging ? rings.Of(GetRingChanges(isNext: true)) : null, Epoch)
        {
            Quorum = Numbers?.Current ?? quorum,
            NextQuorum = Numbers?.Next ?? Numbers?.Current ?? quorum,
            RejoinedMembers = [.. Members.Where(member => member.Record.Generation > 0).Select(member => member.Record.Id)],
            Former = [.. Members.Where(member => member.Record.Phase == MemberPhase.Removed).Select(member => member.Record.Id)],
        };
    }

    // Returns all joins and leaves in an order that is the same on every node.
    private ImmutableArray<RingChange> GetRingChanges(bool isNext)
    {
        var changes = new List<RingChange>();
        foreach (var (record, _) in Members)
        {
            foreach (var stay in record.Stays)
            {
                changes.Add(new RingChange(stay.JoinedAt.Microseconds, record.ToRingMember(), IsJoin: true));
                if (stay.LeftAt is { } left)
                {
                    changes.Add(new RingChange(left.Microseconds, record.ToRingMember(), IsJoin: false));
                }
            }

            if (isNext && record.Phase is MemberPhase.Joining or MemberPhase.Leaving)
            {
                changes.Add(new RingChange(record.ChangedAt.Microseconds, record.ToRingMember(), record.Phase == MemberPhase.Joining));
            }
        }

        return [.. changes.Order()];
    }

    private ulong ComputeDigest()
    {
        var hash = new XxHash64();
        hash.Append(MembershipFormat.Encode(this));
        if (Numbers is { Step: > 0 })
        {
            hash.Append(QuorumFormat.Encode(Numbers));
        }

        return hash.GetCurrentHashAsUInt64();
    }

    private static MemberState MergeMemberStates(MemberState left, MemberState right) => new(
        left.Record.Equals(right.Record) ? left.Record : MemberRecord.Later(left.Record, right.Record), MemberHeartbeat.Newer(left.Pulse, right.Pulse));

    private int IndexOf(NodeId node)
    {
        var (low, high) = (0, Members.Length - 1);
        while (low <= high)
        {
            var middle = (low + high) / 2;
            var order = Members[middle].Record.Id.CompareTo(node);
            if (order == 0)
            {
                return middle;
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return ~low;
    }
}
