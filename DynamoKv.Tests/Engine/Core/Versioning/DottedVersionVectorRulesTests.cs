// Example-based tests of dotted version vectors.

namespace DynamoKv.Tests.Versioning;

public sealed class DottedVersionVectorRulesTests
{
    private static readonly VersionRules Rules = VersionRules.For(VersionMode.Dotted);

    [Fact]
    public void Second_blind_put_through_the_same_coordinator_replaces_the_first()
    {
        var first = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));
        var second = Rules.Put(first, null, TestVersions.CreateDot("A", 2));

        Assert.Equal(["A/1:2"], second.GetTextValues());
    }

    [Fact]
    public void Two_blind_puts_through_different_coordinators_become_siblings()
    {
        var atA = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));
        var atB = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("B", 1));

        Assert.Equal(["A/1:1", "B/1:1"], Rules.Merge(atB, atA).GetTextValues());
    }

    [Fact]
    public void Put_supersedes_exactly_the_versions_in_its_context()
    {
        var seen = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));
        var both = Rules.Put(seen, VectorClock.Empty, TestVersions.CreateDot("A", 2));

        Assert.Equal(["A/1:2", "A/1:3"], Rules.Put(both, seen.Context, TestVersions.CreateDot("A", 3)).GetTextValues());
    }

    [Fact]
    public void Two_interleaved_writers_with_stale_contexts_produce_only_two_siblings() =>
        Assert.Equal(2, InterleavedWriters.CountSiblingsAfter(Rules, writes: 100));

    [Fact]
    public void Write_from_an_old_incarnation_does_not_supersede_a_write_from_a_new_one()
    {
        var oldIncarnation = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 5, incarnation: 1));
        var newIncarnation = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1, incarnation: 2));

        Assert.Equal(["A/1:5", "A/2:1"], Rules.Merge(oldIncarnation, newIncarnation).GetTextValues());
    }

    [Fact]
    public void Reusing_an_incarnation_after_a_disk_loss_loses_a_write() // See riak_kv issue 679.
    {
        var first = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));
        var second = Rules.Put(first, first.Context, TestVersions.CreateDot("A", 2));
        var afterLoss = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));

        Assert.Equal(["A/1:2"], Rules.Merge(second, afterLoss).GetTextValues());
    }

    [Fact]
    public void Delete_supersedes_only_the_versions_in_its_context()
    {
        var seen = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));
        var unseen = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("B", 1));
        var deleted = Rules.Delete(seen, seen.Context, TestVersions.CreateDot("A", 2));

        var merged = Rules.Merge(deleted, unseen);

        Assert.False(deleted.HasLiveValue);
        Assert.True(merged.HasLiveValue);
        Assert.Equal((2, 1), (merged.Count, merged.LiveCount));
        Assert.Same(deleted, Rules.Merge(seen, deleted));
    }

    [Fact]
    public void Write_with_the_context_of_a_tombstone_replaces_the_tombstone()
    {
        var deleted = Rules.Delete(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));
        var written = Rules.Put(deleted, deleted.Context, TestVersions.CreateDot("B", 1));

        Assert.Equal(["B/1:1"], Rules.Merge(deleted, written).GetTextValues());
    }

    [Fact]
    public void Dotted_version_does_not_store_timestamps_from_the_context()
    {
        var timed = VectorClock.Empty.Including(TestVersions.CreateDot("B", 3), TestVersions.AtSecond(7));

        var past = Rules.Put(SiblingSet.Empty, timed, TestVersions.CreateDot("A", 1)).Siblings[0].Past;

        Assert.Equal(TestVersions.CreateClock(("B", 3)), past);
    }

    [Fact]
    public void Forged_contexts_cannot_remove_all_siblings()
    {
        var forged = TestVersions.CreateClock(("A", 100), ("B", 100));
        var atA = Rules.Put(SiblingSet.Empty, forged, TestVersions.CreateDot("A", 1));
        var atB = Rules.Put(SiblingSet.Empty, forged, TestVersions.CreateDot("B", 1));

        Assert.Equal(2, Rules.Merge(atA, atB).Count);
    }
}
