namespace DynamoKv.Engine.Hosting;

/// <summary>A founding member of a cluster and its network address.</summary>
/// <param name="Member">The member's ring settings, which must be identical on all founders.</param>
/// <param name="Address">The server's listening address, such as http://127.0.0.1:8081.</param>
internal sealed record Founder(RingMember Member, string Address)
{
    // Older releases gave every founder the default layout. An earlier timestamp lets such a cluster keep its ring.
    internal MemberRecord ToRecord() => MemberRecord.Founder(Member) with
    {
        Address = Address,
        ChangedAt = new Instant(Member == new RingMember(Member.Id) ? 0 : -1),
    };
}
