using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Tests.Node.Rollback;

/// <summary>Tests whose orphaned rows a replica accepts at any age.</summary>
public sealed class OrphanedRowTrustTests
{
    private static readonly RingMember Founder = new(new("A"), 4), Sender = new(new("B"), 4);

    [Theory]
    [InlineData(0, MemberPhase.Joined, 0, false, true)]
    [InlineData(0, MemberPhase.Removed, 0, true, false)]
    [InlineData(1, MemberPhase.Joining, 0, true, false)]
    [InlineData(1, MemberPhase.Joined, 0, true, true)]
    [InlineData(1, MemberPhase.Leaving, 0, true, true)]
    [InlineData(1, MemberPhase.Removed, 0, true, false)]
    [InlineData(1, MemberPhase.Joined, 0, false, false)] // Nothing has checked the sender's old data.
    [InlineData(1, MemberPhase.Joined, -4, true, false)] // The sender has not learned of its rejoin.
    [InlineData(1, MemberPhase.Leaving, 1, true, false)] // The sender may have learned only of its next removal.
    public void Rejoined_member_is_trusted_only_after_its_rejoin_and_its_audit(
        int generation, MemberPhase phase, int epochLead, bool auditsRejoins, bool isTrusted)
    {
        var isInRing = phase is MemberPhase.Joined or MemberPhase.Leaving;
        var record = MemberRecord.Founder(Sender) with
        {
            Generation = generation,
            Phase = phase,
            ChangedAt = new Instant(2),
            Stays = [new MembershipPeriod(Instant.Zero, isInRing ? null : new Instant(1))],
        };
        var placement = MembershipView.Of([MemberRecord.Founder(Founder), record])
            .Place(RingFactory.With(new RingOptions()))!;

        Assert.Equal(
            isTrusted, OrphanedRowTrust.IsTrusted(Sender.Id, placement.Epoch + epochLead, placement, auditsRejoins));
    }
}
