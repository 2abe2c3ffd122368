// Example-based tests of plain vector clocks, including sibling explosion and truncation.

namespace DynamoKv.Tests.Versioning;

public sealed class PlainVectorClockRulesTests
{
    private static readonly VersionRules Rules = VersionRules.For(VersionMode.VectorClock);

    [Fact]
    public void Two_interleaved_writers_with_stale_contexts_cause_sibling_explosion() =>
        Assert.Equal(100, InterleavedWriters.CountSiblingsAfter(Rules, writes: 100));

    [Fact]
    public void Stale_write_becomes_a_sibling_with_an_identical_vector_clock()
    {
        var first = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1), TestVersions.AtSecond(1));
        var both = Rules.Put(first, VectorClock.Empty, TestVersions.CreateDot("A", 2), TestVersions.AtSecond(2));

        Assert.Equal(["A/1:1", "A/1:2"], both.GetTextValues());
        Assert.Equal(["[(A,2)]", "[(A,2)]"], both.Siblings.Select(version => version.Clock.ToString()));
        Assert.Same(both, Rules.Merge(first, both));
    }

    [Fact]
    public void Blind_puts_become_siblings_only_across_different_coordinators()
    {
        var first = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("A", 1));
        var atA = Rules.Put(first, null, TestVersions.CreateDot("A", 2));
        var atB = Rules.Put(SiblingSet.Empty, null, TestVersions.CreateDot("B", 1));

        Assert.Equal(["A/1:2"], atA.GetTextValues());
        Assert.Equal(["A/1:2", "B/1:1"], Rules.Merge(atA, atB).GetTextValues());
    }

    [Fact]
    public void Clock_that_reaches_ten_entries_drops_the_least_recently_updated_entry()
    {
        var written = WriteInSequence("J", "B", "C", "D", "E", "F", "G", "H", "I", "A");

        Assert.Equal("[(A,1),(B,1),(C,1),(D,1),(E,1),(F,1),(G,1),(H,1),(I,1)]", written.Siblings[0].Clock.ToString());
    }

    [Fact]
    public void Truncation_breaks_timestamp_ties_by_dropping_the_lowest_node_id()
    {
        var context = CreateNineEntryClock(seconds: 1);

        var written = Rules.Put(SiblingSet.Empty, context, TestVersions.CreateDot("A", 1), TestVersions.AtSecond(1));

        Assert.Equal("[(A,1),(C,1),(D,1),(E,1),(F,1),(G,1),(H,1),(I,1),(J,1)]", written.Context.ToString());
    }

    [Fact]
    public void Truncation_keeps_the_entry_of_the_writing_node_even_if_its_clock_is_slow()
    {
        var context = CreateNineEntryClock(seconds: 5);

        var written = Rules.Put(SiblingSet.Empty, context, TestVersions.CreateDot("A", 1), TestVersions.AtSecond(1));

        Assert.Equal(1, written.Siblings[0].Past[TestVersions.CreateActor("A")]);
    }

    [Fact]
    public void Truncation_turns_a_superseded_version_into_a_false_sibling()
    {
        var old = WriteInSequence("A");
        var written = WriteInSequence("A", "B", "C", "D", "E", "F", "G", "H", "I", "J");

        Assert.Equal(["A/1:1", "J/1:1"], Rules.Merge(old, written).GetTextValues());
        Assert.Equal(Rules.Merge(written, old).Encode(), Rules.Merge(old, written).Encode());
    }

    [Fact]
    public void Sequential_writes_leave_one_version_when_the_clock_is_not_truncated()
    {
        var untruncated = VersionRules.PlainClocks(truncateAt: 11);

        var old = WriteInSequence(untruncated, ["A"]);
        var written = WriteInSequence(untruncated, ["A", "B", "C", "D", "E", "F", "G", "H", "I", "J"]);

        Assert.Equal(["J/1:1"], untruncated.Merge(old, written).GetTextValues());
    }

    [Fact]
    public void Dotted_version_vectors_are_never_truncated() =>
        Assert.Equal(26, WriteInSequence(VersionRules.For(VersionMode.Dotted), AlphabetNodeNames).Context.Count);

    [Fact]
    public void Merge_never_truncates_vector_clocks()
    {
        var left = WriteInSequence("A", "B", "C", "D", "E", "F", "G", "H", "I");
        var right = WriteInSequence("R", "S", "T", "U", "V", "W", "X", "Y", "Z");

        Assert.Equal([9, 9], Rules.Merge(left, right).Siblings.Select(version => version.Clock.Count));
    }

    [Fact]
    public void Rejects_a_truncation_threshold_of_one() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => VersionRules.PlainClocks(truncateAt: 1));

    private static VectorClock CreateNineEntryClock(long seconds) =>
        VectorClock.Of("BCDEFGHIJ".Select(node => new ClockEntry(TestVersions.CreateActor($"{node}"), 1, TestVersions.AtSecond(seconds))));

    private static string[] AlphabetNodeNames => [.. Enumerable.Range('A', 26).Select(letter => $"{(char)letter}")];

    private static SiblingSet WriteInSequence(params string[] coordinators) => WriteInSequence(Rules, coordinators);

    // Each coordinator writes once, using the context of the previous write.
    private static SiblingSet WriteInSequence(VersionRules rules, string[] coordinators)
    {
        var held = SiblingSet.Empty;
        for (var i = 0; i < coordinators.Length; i++)
        {
            held = rules.Put(held, held.Context, TestVersions.CreateDot(coordinators[i], 1), TestVersions.AtSecond(i + 1));
        }

        return held;
    }
}
