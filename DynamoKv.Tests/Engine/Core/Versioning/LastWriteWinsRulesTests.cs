// Example-based tests of last-write-wins conflict resolution and the writes that it loses.

namespace DynamoKv.Tests.Versioning;

public sealed class LastWriteWinsRulesTests
{
    private static readonly VersionRules Rules = VersionRules.For(VersionMode.LastWriteWins);

    [Fact]
    public void Older_of_two_concurrent_writes_is_discarded()
    {
        var atA = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1), TestVersions.AtSecond(2));
        var atB = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("B", 1), TestVersions.AtSecond(1));

        Assert.Same(atA, Rules.Merge(atA, atB));
        Assert.Same(atA, Rules.Merge(atB, atA));
    }

    [Fact]
    public void Causally_later_write_is_lost_if_its_coordinator_has_a_slow_clock()
    {
        var first = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1), TestVersions.AtSecond(10));

        var second = Rules.Put(first, first.Context, TestVersions.CreateDot("B", 1), TestVersions.AtSecond(9));

        Assert.Same(first, second);
    }

    [Theory]
    [InlineData("A", 1, 1, "B", 1, 1)]
    [InlineData("A", 1, 9, "A", 2, 1)]
    [InlineData("A", 1, 1, "A", 1, 2)]
    public void Timestamp_ties_are_broken_by_node_then_incarnation_then_counter(
        string loser, long loserIncarnation, long loserCounter, string winner, long winnerIncarnation, long winnerCounter)
    {
        var lost = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot(loser, loserCounter, loserIncarnation), TestVersions.AtSecond(1));
        var won = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot(winner, winnerCounter, winnerIncarnation), TestVersions.AtSecond(1));

        Assert.Same(won, Rules.Merge(lost, won));
        Assert.Same(won, Rules.Merge(won, lost));
    }

    [Fact]
    public void Tombstones_are_ordered_by_timestamp_like_any_other_write()
    {
        var written = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1), TestVersions.AtSecond(1));
        var deleted = Rules.Delete(written, null, TestVersions.CreateDot("A", 2), TestVersions.AtSecond(2));
        var again = Rules.Put(deleted, null, TestVersions.CreateDot("A", 3), TestVersions.AtSecond(3));

        Assert.False(deleted.HasLiveValue);
        Assert.Equal(["A/1:3"], again.GetTextValues());
    }

    [Fact]
    public void Merge_reduces_existing_siblings_to_one_version()
    {
        var dotted = VersionRules.For(VersionMode.Dotted);
        var both = dotted.Merge(
            dotted.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1), TestVersions.AtSecond(1)),
            dotted.Put(SiblingSet.Empty, null, TestVersions.CreateDot("B", 1), TestVersions.AtSecond(2)));

        Assert.Equal(["B/1:1"], Rules.Merge(both, SiblingSet.Empty).GetTextValues());
    }
}
