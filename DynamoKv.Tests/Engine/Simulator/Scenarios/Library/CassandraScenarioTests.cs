using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Tests.Scenarios.Library;

/// <summary>Tests the claims of docs/experiment/cassandra-and-scylladb.md on the scenario that it starts from.</summary>
[Slow]
public sealed class CassandraScenarioTests
{
    private const string Available = "a1", InSync = "a3", NothingLost = "a4";

    [Theory]
    [InlineData("none", VerdictOutcome.Pass)]
    [InlineData("last_read", VerdictOutcome.Fail)]
    public void Overwrites_count_as_lost_only_with_a_context(string context, VerdictOutcome expected) =>
        Assert.Equal(expected, Check(NothingLost, ("faults", "[]"), ("workload.put.context", context)));

    [Theory]
    [InlineData("async", VerdictOutcome.Pass)]
    [InlineData("off", VerdictOutcome.Pass)]
    [InlineData("sync", VerdictOutcome.Fail)]
    public void Reads_at_one_survive_a_crash_unless_repair_is_synchronous(string repair, VerdictOutcome expected) =>
        Assert.Equal(expected, Check(
            Available, ("cluster.nodes", "3"), ("cluster.quorum", "{ n: 3, r: 1, w: 3, pr: 1, pw: 3 }"),
            ("workload.keys.count", "5"), ("assert.a1.op", "get"), ("cluster.read_repair", repair)));

    [Theory]
    [InlineData("3", VerdictOutcome.Fail)]
    [InlineData("4", VerdictOutcome.Pass)]
    public void Hints_need_more_nodes_than_replicas(string nodes, VerdictOutcome expected) =>
        Assert.Equal(expected, Check(InSync, ("cluster.nodes", nodes)));

    private static VerdictOutcome Check(string assertion, params (string Path, string Value)[] changes)
    {
        var file = ScenarioLibraryFixture.LoadScenario("a-cassandra-like-cluster") with
        {
            Sweep = [.. changes.Select(change => new SweepAxis(change.Path, [YamlText.ParseValue(change.Value)]))],
        };
        var outcome = ScenarioRunner.RunToEnd(SweepCells.Of(file).Single().File, file.Seed);
        return outcome.Verdicts.Single(verdict => verdict.Id == assertion).Outcome;
    }
}
