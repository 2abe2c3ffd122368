// Checks the versioning rules against an exact record of the happens-before relation.
namespace DynamoKv.Tests.Versioning;

public sealed class HappensBeforeTests
{
    [Fact]
    public void Dotted_versions_keep_exactly_the_concurrent_writes() =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var history = CausalHistoryModel.FromSteps(VersionMode.Dotted, steps);
                for (var replica = 0; replica < CausalHistoryModel.ReplicaCount; replica++)
                {
                    Assert.Equal(history.GetConcurrentWrites(history.SeenWrites[replica]), GetDots(history.ReplicaVersions[replica]));
                }

                Assert.Equal(history.GetConcurrentWrites([.. history.CausalPastByDot.Keys]), GetDots(history.MergeAllReplicas()));
            },
            iter: PropertyIterations.Histories);

    [Fact]
    public void Context_includes_exactly_the_writes_that_the_replica_has_seen() =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var history = CausalHistoryModel.FromSteps(VersionMode.Dotted, steps);
                for (var replica = 0; replica < CausalHistoryModel.ReplicaCount; replica++)
                {
                    var context = history.ReplicaVersions[replica].Context;
                    Assert.Equal(history.SeenWrites[replica].Order(), history.CausalPastByDot.Keys.Where(context.Covers).Order());
                }
            },
            iter: PropertyIterations.Histories);

    [Fact]
    public void Dotted_version_vectors_have_no_timestamps() =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps => Assert.All(
                CausalHistoryModel.FromSteps(VersionMode.Dotted, steps).ReplicaVersions,
                set => Assert.All(set.Context.Entries, entry => Assert.Equal(default, entry.UpdatedAt))),
            iter: PropertyIterations.Expensive);

    [Fact]
    public void Plain_vector_clocks_lose_no_concurrent_writes() => AssertNoConcurrentWriteIsLost(VersionRules.For(VersionMode.VectorClock));

    [Fact]
    public void Truncated_vector_clocks_lose_no_concurrent_writes() =>
        AssertNoConcurrentWriteIsLost(VersionRules.PlainClocks(truncateAt: 3));

    [Fact]
    public void Last_write_wins_converges_to_the_most_recent_write() =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var history = CausalHistoryModel.FromSteps(VersionMode.LastWriteWins, steps);
                var newest = history.CausalPastByDot.Keys.TakeLast(1);
                Assert.Equal(newest, GetDots(history.MergeAllReplicas()));
            },
            iter: PropertyIterations.Histories);

    private static void AssertNoConcurrentWriteIsLost(VersionRules rules) =>
        CausalHistoryModel.StepsGenerator.ForAll(
            steps =>
            {
                var history = CausalHistoryModel.FromSteps(rules, steps);
                for (var replica = 0; replica < CausalHistoryModel.ReplicaCount; replica++)
                {
                    var expected = history.GetConcurrentWrites(history.SeenWrites[replica]).ToHashSet();
                    Assert.Subset(GetDots(history.ReplicaVersions[replica]).ToHashSet(), expected);
                }
            },
            iter: PropertyIterations.Histories);

    private static IEnumerable<Dot> GetDots(SiblingSet set) => set.Siblings.Select(sibling => sibling.Dot);
}
