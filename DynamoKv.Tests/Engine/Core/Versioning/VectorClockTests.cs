// Checks vector clocks against a simple dictionary-based reference implementation.
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class VectorClockTests
{
    private static readonly Gen<(VectorClock Left, VectorClock Right)> ClockPairGenerator = Gen.Select(TestVersions.SmallClockGenerator, TestVersions.SmallClockGenerator);

    [Fact]
    public void CompareTo_matches_the_reference_implementation() =>
        ClockPairGenerator.ForAll(
            pair => Assert.Equal(
                ReferenceVectorClock.FromClock(pair.Left).CompareTo(ReferenceVectorClock.FromClock(pair.Right)), pair.Left.CompareTo(pair.Right)),
            iter: PropertyIterations.Default);

    [Fact]
    public void Merge_matches_the_reference_implementation() =>
        ClockPairGenerator.ForAll(
            pair => Assert.Equal(
                ReferenceVectorClock.FromClock(pair.Left).Merge(ReferenceVectorClock.FromClock(pair.Right)).ToVectorClock(), pair.Left.Merge(pair.Right)),
            iter: PropertyIterations.Default);

    [Fact]
    public void Counter_operations_match_the_reference_implementation() =>
        Gen.Select(TestVersions.SmallClockGenerator, TestVersions.ActorGenerator, Gen.Long[1, 4]).ForAll(
            (clock, actor, counter) =>
            {
                var reference = ReferenceVectorClock.FromClock(clock);
                var dot = new Dot(actor, counter);
                Assert.Equal(reference.GetCounter(actor), clock[actor]);
                Assert.Equal(reference.GetCounter(actor) >= counter, clock.Covers(dot));
                var alone = ReferenceVectorClock.FromClock(VectorClock.Empty.Including(dot));
                Assert.Equal(reference.Merge(alone).ToVectorClock(), clock.Including(dot));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Merge_is_commutative_associative_and_idempotent_for_timestamped_clocks() =>
        Gen.Select(TestVersions.ClockGenerator, TestVersions.ClockGenerator, TestVersions.ClockGenerator).ForAll(
            (a, b, c) =>
            {
                Assert.Equal(a.Merge(b), b.Merge(a));
                Assert.Equal(a.Merge(b).Merge(c), a.Merge(b.Merge(c)));
                Assert.Same(a, a.Merge(a));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Merge_returns_the_least_upper_bound_of_both_clocks() =>
        ClockPairGenerator.ForAll(
            pair =>
            {
                var merged = pair.Left.Merge(pair.Right);
                Assert.True(merged.Covers(pair.Left) && merged.Covers(pair.Right));
                Assert.All(merged.Entries, entry => Assert.Equal(
                    entry.Counter, Math.Max(pair.Left[entry.Actor], pair.Right[entry.Actor])));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Merge_returns_the_existing_instance_when_one_clock_dominates() =>
        ClockPairGenerator.ForAll(
            pair =>
            {
                var greater = pair.Left.Merge(pair.Right);
                Assert.Same(greater, greater.Merge(pair.Left));
                Assert.True(greater.Equals(pair.Right) || ReferenceEquals(greater, pair.Right.Merge(greater)));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void CompareTo_ignores_timestamps() =>
        TestVersions.ClockGenerator.ForAll(
            clock =>
            {
                var withoutTimestamps = VectorClock.Of(clock.Entries.Select(entry => entry with { UpdatedAt = default }));
                Assert.Equal(ClockRelation.Equal, clock.CompareTo(withoutTimestamps));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Canonical_order_is_total_and_consistent_with_equality() =>
        Gen.Select(TestVersions.ClockGenerator, TestVersions.ClockGenerator, TestVersions.ClockGenerator).ForAll(
            (a, b, c) =>
            {
                VectorClock[] sorted = [a, b, c];
                Array.Sort(sorted, VectorClock.CompareCanonically);
                Assert.True(VectorClock.CompareCanonically(sorted[0], sorted[2]) <= 0);
                Assert.Equal(a.Equals(b), VectorClock.CompareCanonically(a, b) == 0);
                Assert.Equal(
                    Math.Sign(VectorClock.CompareCanonically(a, b)),
                    -Math.Sign(VectorClock.CompareCanonically(b, a)));
            },
            iter: PropertyIterations.Default);

    [Fact]
    public void Equal_clocks_have_equal_hash_codes() =>
        TestVersions.ClockGenerator.ForAll(
            clock => Assert.Equal(clock.GetHashCode(), VectorClock.Of(clock.Entries.Reverse()).GetHashCode()),
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Clock_label_shows_incarnation_numbers_only_for_older_incarnations()
    {
        var clock = VectorClock.Of(
            [new(TestVersions.CreateActor("B", 7), 2), new(TestVersions.CreateActor("A", 2), 5), new(TestVersions.CreateActor("A", 1), 9)]);

        Assert.Equal([("A/1", 9), ("A", 5), ("B", 2)], clock.Labelled());
        Assert.Equal("[(A/1,9),(A,5),(B,2)]", clock.ToString());
        Assert.Equal("[]", VectorClock.Empty.ToString());
    }

    [Fact]
    public void Rejects_a_clock_with_a_duplicate_actor() =>
        Assert.Throws<ArgumentException>(() =>
            VectorClock.Of([new(TestVersions.CreateActor("A"), 1), new(TestVersions.CreateActor("A"), 2)]));

    [Theory]
    [InlineData(1, 0)]
    [InlineData(1, -1)]
    [InlineData(-1, 1)]
    public void Rejects_a_negative_incarnation_or_a_non_positive_counter(long incarnation, long counter) =>
        Assert.Throws<ArgumentException>(() => VectorClock.Of([new(TestVersions.CreateActor("A", incarnation), counter)]));

    [Fact]
    public void Rejects_an_actor_without_a_node_id() =>
        Assert.Throws<ArgumentException>(() => VectorClock.Of([new(default, 1)]));
}
