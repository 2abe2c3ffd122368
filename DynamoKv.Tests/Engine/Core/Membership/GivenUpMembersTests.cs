namespace DynamoKv.Tests.Membership;

/// <summary>Tests how the decisions to give up a member are merged and stored.</summary>
public sealed class GivenUpMembersTests
{
    private static readonly NodeId A = new("A");

    private static readonly MemberRecord Leaving =
        MemberRecord.Founder(new RingMember(A, 4)) with { Phase = MemberPhase.Leaving, ChangedAt = new Instant(50) };

    private static readonly MembershipView View = MembershipView.Of([Leaving]);
    private static readonly GivenUpMember Hints = new(A, 0, GivenUpData.Hints), All = new(A, 0, GivenUpData.RowsAndHints);

    [Fact]
    public void No_merge_takes_a_decision_back()
    {
        var forgotten = new GivenUpMembers([All]);

        Assert.Equal(forgotten, forgotten.Merge([], View));
        Assert.Equal(forgotten, forgotten.Merge([Hints], View));
        Assert.Equal(forgotten, new GivenUpMembers([Hints]).Merge([All], View));
    }

    [Theory]
    [InlineData(0, MemberPhase.Joined)]
    [InlineData(0, MemberPhase.Removed)]
    [InlineData(1, MemberPhase.Leaving)]
    public void A_decision_applies_only_to_the_leave_of_its_generation(int generation, MemberPhase phase)
    {
        var view = MembershipView.Of([Leaving with { Generation = generation, Phase = phase }]);

        Assert.Empty(GivenUpMembers.None.Merge([All], view).Members);
    }

    [Fact]
    public void Decisions_round_trip_as_member_records()
    {
        var decisions = new GivenUpMembers([Hints, new(new NodeId("B"), 3, GivenUpData.RowsAndHints)]);

        Assert.Equal(decisions, GivenUpMembers.Decode(decisions.Encode(), View));
        Assert.Equal(
            [("A", 0), ("B", 3)],
            MembershipFormat.Decode(decisions.Encode()).Select(record => (record.Id.Value, record.Generation)));
    }

    [Fact]
    public void An_older_release_gave_up_rows_only_if_it_stored_the_committed_record()
    {
        var staged = Leaving with { ChangedAt = new Instant(20) };

        Assert.Equal([All], GivenUpMembers.Decode(MembershipFormat.Encode([Leaving]), View).Members);
        Assert.Equal([Hints], GivenUpMembers.Decode(MembershipFormat.Encode([staged]), View).Members);
    }
}
