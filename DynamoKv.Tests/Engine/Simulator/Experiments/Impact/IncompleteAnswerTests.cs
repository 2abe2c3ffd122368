using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests the results that the end of a run, a slow node or a wrong clock could distort.</summary>
public sealed class IncompleteAnswerTests
{
    [Theory]
    [InlineData("[A, B]", true)]
    [InlineData("A", false)]
    public void A_write_is_lost_if_only_forgotten_nodes_hold_it(string nodes, bool isLost)
    {
        var second = isLost ? ", { id: b, at: 35s, forget: { node: B, via: C } }" : "";

        var row = Run(
            "until: 50s", "settle: 10s", "repeat: 1", Cluster("n: 2, r: 2, w: 2", "profile: production, nodes: 4"),
            Workload(keys: 30, "rate: { open: 30/s }, stop: 2s"),
            $"faults: [ {{ id: f, at: 3s, crash: {{ node: {nodes} }} }}, {{ id: a, at: 25s, forget: {{ node: A, via: C }} }}{second} ]")
            .Reports[0].Impact!;

        Assert.Equal(isLost, row[Harm.LostWrites].Value > 0);
    }

    [Theory]
    [InlineData("slow: { node: C, by: 100ms }", true)]
    [InlineData("slow: { node: C, by: 2ms }", false)]
    [InlineData("link: { to: C, delay: 100ms }", false)]
    public void A_slow_node_that_cannot_keep_up_causes_a_warning(string fault, bool warns) => Assert.Equal(
        warns,
        Run("repeat: 1", $"faults: [ {{ id: f, at: 1s, for: 2s, {fault} }} ]").Reports[0].Warnings.Contains(ModelWarnings.SlowNodeQueue));

    [Theory]
    [InlineData("5s", "fail")]
    [InlineData("1s", "pass")]
    public void Monotonic_reads_fail_if_a_client_sees_an_expired_value_return(string offset, string outcome)
    {
        var results = Run(
            "until: 4s", "repeat: 1", Cluster("n: 3, r: 2, w: 3", "nodes: 3"),
            "workload: { script: [ { id: a, at: 1s, client: ann, via: A, put: { key: k, value: v, ttl: 5s } }, "
                + "{ id: b, at: 2s, client: bob, via: C, get: { key: k } }, { id: c, at: 3s, client: bob, via: A, get: { key: k } } ] }",
            $"faults: [ {{ id: f, at: 1500ms, clock: {{ node: C, offset: {offset} }} }} ]",
            "assert: [ { id: reads, kind: session, guarantee: monotonic_reads } ]");

        Assert.Equal(outcome, results.Cells[0].Runs[0].Run.Verdicts.Single().Outcome);
    }
}
