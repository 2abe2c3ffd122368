namespace DynamoKv.Engine.Ring;

/// <summary>
/// A join or leave. All nodes sort changes by time, then by node ID, with joins before leaves. <c>At</c> is the commit
/// time in microseconds, or 0 for an initial member.
/// </summary>
public readonly record struct RingChange(long At, RingMember Member, bool IsJoin) : IComparable<RingChange>
{
    public int CompareTo(RingChange other)
    {
        var order = At.CompareTo(other.At);
        order = order != 0 ? order : Member.Id.CompareTo(other.Member.Id);
        return order != 0 ? order : other.IsJoin.CompareTo(IsJoin);
    }
}
