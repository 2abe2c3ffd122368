// Tests the algebraic laws of merging in every version mode.
using CsCheck;

namespace DynamoKv.Tests.Versioning;

public sealed class MergeLawTests
{
    public static TheoryData<VersionMode> Modes => [.. Enum.GetValues<VersionMode>()];

    /// <summary>
    /// The modes whose merge laws hold for arbitrary versions, even versions that no real history can produce.
    /// </summary>
    public static TheoryData<VersionMode> ModesForArbitraryVersions => [VersionMode.VectorClock, VersionMode.LastWriteWins];

    [Theory]
    [MemberData(nameof(Modes))]
    public void Merge_is_commutative_associative_and_idempotent_for_generated_histories(VersionMode mode) =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var held = CausalHistoryModel.FromSteps(mode, steps).ReplicaVersions;
                AssertMergeLaws(VersionRules.For(mode), held[0], held[1], held[2]);
            },
            iter: PropertyIterations.Histories);

    [Theory]
    [MemberData(nameof(ModesForArbitraryVersions))]
    public void Merge_is_commutative_associative_and_idempotent_for_arbitrary_versions(VersionMode mode)
    {
        var rules = VersionRules.For(mode);
        var sets = TestVersions.SiblingGenerator.Array[0, 4].Select(siblings =>
            siblings.Aggregate(SiblingSet.Empty, (set, sibling) => rules.Merge(set, SiblingSet.Of([sibling]))));
        Gen.Select(sets, sets, sets).ForAll((a, b, c) => AssertMergeLaws(rules, a, b, c), iter: PropertyIterations.Default);
    }

    [Fact]
    public void Dotted_merge_is_commutative_and_idempotent_for_arbitrary_versions() =>
        Gen.Select(TestVersions.SiblingGenerator, TestVersions.SiblingGenerator).ForAll(
            (left, right) =>
            {
                var rules = VersionRules.For(VersionMode.Dotted);
                var (a, b) = (SiblingSet.Of([left]), SiblingSet.Of([right]));
                Assert.Equal(rules.Merge(a, b), rules.Merge(b, a));
                Assert.Equal(a, rules.Merge(a, SiblingSet.Of([left])));
                Assert.False(rules.Merge(a, b).IsEmpty);
            },
            iter: PropertyIterations.Default);

    [Theory]
    [MemberData(nameof(Modes))]
    public void Merging_a_new_write_gives_the_replica_the_same_versions_as_the_coordinator(VersionMode mode) =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var rules = mode == VersionMode.VectorClock
                    ? VersionRules.PlainClocks(int.MaxValue)
                    : VersionRules.For(mode);
                var held = CausalHistoryModel.FromSteps(rules, steps).ReplicaVersions[0];
                foreach (var context in new[] { null, VectorClock.Empty })
                {
                    var written = rules.Put(held, context, TestVersions.CreateDot("Z", 1), TestVersions.AtSecond(1_000_000));
                    Assert.Same(written, rules.Merge(held, written));
                    Assert.Same(written, rules.Merge(written, held));
                }
            },
            iter: PropertyIterations.Histories);

    [Theory]
    [MemberData(nameof(Modes))]
    public void Merge_returns_the_same_instance_when_one_input_already_equals_the_result(VersionMode mode) =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var rules = VersionRules.For(mode);
                var held = CausalHistoryModel.FromSteps(mode, steps).ReplicaVersions;
                var merged = rules.Merge(held[0], held[1]);
                Assert.Same(merged, rules.Merge(merged, held[1]));
                Assert.Same(merged, rules.Merge(held[0], merged));
                Assert.Same(merged, rules.Merge(merged, SiblingSet.Decode(merged.Encode())));
            },
            iter: PropertyIterations.Histories);

    [Theory]
    [MemberData(nameof(Modes))]
    public void No_sibling_supersedes_another_sibling_in_the_same_set(VersionMode mode) =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var rules = VersionRules.For(mode);
                foreach (var set in CausalHistoryModel.FromSteps(mode, steps).ReplicaVersions)
                {
                    var singles = set.Siblings.Select(sibling => SiblingSet.Of([sibling]));
                    Assert.Equal(set, singles.Aggregate(SiblingSet.Empty, rules.Merge));
                }
            },
            iter: PropertyIterations.Histories);

    [Theory]
    [MemberData(nameof(Modes))]
    public void Sibling_sets_from_generated_histories_round_trip_through_encoding(VersionMode mode) =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps => Assert.All(
                CausalHistoryModel.FromSteps(mode, steps).ReplicaVersions, set => Assert.Equal(set, SiblingSet.Decode(set.Encode()))),
            iter: PropertyIterations.Histories);

    private static void AssertMergeLaws(VersionRules rules, SiblingSet a, SiblingSet b, SiblingSet c)
    {
        Assert.Equal(rules.Merge(a, b), rules.Merge(b, a));
        Assert.Equal(rules.Merge(rules.Merge(a, b), c), rules.Merge(a, rules.Merge(b, c)));
        Assert.Same(a, rules.Merge(a, a));
        Assert.Equal(a, rules.Merge(a, SiblingSet.Of(a.Siblings)));
        Assert.Same(a, rules.Merge(a, SiblingSet.Empty));
        Assert.Equal(a, rules.Merge(SiblingSet.Empty, a));
    }
}
