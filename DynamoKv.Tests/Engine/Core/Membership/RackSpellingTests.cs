namespace DynamoKv.Tests.Membership;

/// <summary>Tests that a join cannot introduce a second spelling of a rack.</summary>
public sealed class RackSpellingTests
{
    [Theory]
    [InlineData("east,west", "East", true)]
    [InlineData("east,west", "east ", true)]
    [InlineData("row 1,row 2", "ROW1", true)]
    [InlineData("east,west", "north,North", true)]
    [InlineData("east,west", "east", false)]
    [InlineData("east,west", "east-2", false)]
    [InlineData("east,East", "east", false)]
    public void Only_a_new_spelling_of_another_rack_is_refused(string members, string joining, bool isRefused)
    {
        var view = MembershipView.Of(Create("member", members));
        var staged = Create("new", joining).Select(record => record with { Phase = MemberPhase.Joining, Stays = [] });

        var problem = MembershipRules.Problem(view, [.. staged], new RingOptions(), replicas: 2);

        Assert.Equal(isRefused ? true : null, problem?.Contains("only in case or spaces", StringComparison.Ordinal));
    }

    private static IEnumerable<MemberRecord> Create(string prefix, string racks) => racks.Split(',')
        .Select((rack, index) => MemberRecord.Founder(new RingMember(new NodeId($"{prefix}-{index}"), 8, rack)));
}
