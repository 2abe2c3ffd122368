// Tests the assertion descriptions and the templates that the scenario form offers.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Web.UI.Experiments.Editing;

namespace DynamoKv.Tests.UI.Experiments.Editing;

public sealed class AssertionDescriberTests
{
    private const string ScenarioWithEveryAssertion = """
        dynamokv: 1
        name: every
        assert:
          - { id: b1, kind: no_lost_acked_writes }
          - { id: b2, kind: no_resurrection }
          - { id: b3, kind: no_false_siblings }
          - { id: b4, kind: set_complete, max_lost: 10% }
          - { id: b5, kind: converged, within: 10s }
          - { id: b6, kind: stale_reads, max: 2%, window: [12s, 27s] }
          - { id: b7, kind: fresh_probability, at: 10ms, min: 0.95 }
          - { id: b8, kind: pbs_matches, tolerance: 0.02 }
          - { id: b9, kind: availability, op: put, min: 99.9% }
          - { id: b10, kind: latency, op: get, p: 99.9, max: 300ms }
          - { id: b11, kind: session, guarantee: monotonic_reads, expect: fail }
          - { id: b12, kind: linearizable, key: "cart:alice" }
          - { id: b13, kind: regular }
          - { id: b14, kind: siblings, max: 2 }
          - { id: b15, kind: hints_drained, by: 55s }
          - { id: b16, kind: merkle_equal }
          - { id: b17, kind: durable }
          - { id: b18, kind: eventually, state: "D.has('cart:alice')", within: 20s }
          - { id: b19, kind: recovered, within: 5s, p: 95 }
          - { id: b20, kind: no_worse, window: [30s, 40s], than: [0s, 10s] }
          - { id: b21, kind: nobody_suspects, node: B, expect: fail }
        """;

    private static ImmutableArray<Assertion> AllAssertions => ScenarioReader.Require(ScenarioWithEveryAssertion).Assertions;

    [Fact]
    public void Every_assertion_kind_has_a_distinct_description()
    {
        var kinds = typeof(Assertion).GetNestedTypes().Where(type => type.IsSubclassOf(typeof(Assertion))).ToHashSet();

        Assert.Equal(kinds, AllAssertions.Select(assertion => assertion.GetType()).ToHashSet());
        Assert.Equal(AllAssertions.Length, AllAssertions.Select(AssertionDescriber.Describe).Distinct().Count());
    }

    [Theory]
    [InlineData(5, "At most 2% of reads miss an acknowledged write (from 12 s to 27 s)")]
    [InlineData(8, "At least 99.9% of puts succeed")]
    [InlineData(9, "99.9% of gets complete within 300 ms")]
    [InlineData(10, "No client reads an older version than one it has already read (expected to fail)")]
    [InlineData(17, "Node D stores key cart:alice within 20 s of the last fault")]
    [InlineData(18, "After a fault ends and the recovery time has passed, at least p percent of operations succeed within a latency limit (within: 5s, p: 95)")]
    [InlineData(20, "No other node suspects that the given node is unreachable (node: B) (expected to fail)")]
    public void The_description_of_an_assertion_includes_its_parameters(int index, string sentence) => Assert.Equal(sentence, AssertionDescriber.Describe(AllAssertions[index]));
}
